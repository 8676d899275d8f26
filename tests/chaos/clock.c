/* Preloaded into the programs of a pod: the wall clock is off by the seconds in the file OFFSET. The monotonic clock stays as it is.
 *
 * All nodes of the breakable cluster share one kernel, so its own clock cannot be set for one of them.
 * PostgreSQL keeps the true time: Patroni compares the server's note of its start with what the kernel says.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static const int64_t none;
static const volatile int64_t *offset = &none;
static int (*true_clock)(clockid_t, struct timespec *);

__attribute__((constructor)) static void map_offset(void) {
  if (strcmp(program_invocation_short_name, "postgres") == 0) return;
  int file = open(OFFSET, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (file < 0) return;
  void *mapped = ftruncate(file, sizeof none) ? MAP_FAILED : mmap(NULL, sizeof none, PROT_READ, MAP_SHARED, file, 0);
  if (mapped != MAP_FAILED) offset = mapped;
  close(file);
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  if (!true_clock) true_clock = dlsym(RTLD_NEXT, "clock_gettime");
  int failed = true_clock(clock, now);
  if (!failed && clock == CLOCK_REALTIME) now->tv_sec += *offset;
  return failed;
}

time_t time(time_t *also) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (also) *also = now.tv_sec;
  return now.tv_sec;
}
