#!/bin/sh
# member.sh server|sentinel|ready|stop|stay: a member without an agent. It believes the first Sentinel that answers.
inner=$(cat /credentials/redis-replication-password)
server() { valkey-cli -s /run/sos/server/socket --no-auth-warning --user agent -a "$inner" "$@"; }
sentinel() { timeout 2 valkey-cli -h "$1" -p 26379 --tls --insecure --no-auth-warning -a "$inner" sentinel "$2" redis; }

named() {
  for number in 0 1 2; do
    sentinel "redis-$number.redis-headless" get-master-addr-by-name | grep -m1 '^[0-9]*\.' && return
  done
  [ "$(uname -n)" = redis-0 ] && [ ! -e /data/appendonlydir ] && echo "$POD_IP"
}

start() {
  cat - "/opt/scripts/$1.conf" >"/run/sos/$1/conf" <<END
port 0
tls-cert-file /certificates/tls.crt
tls-key-file /certificates/tls.key
tls-ca-cert-file /certificates/ca.crt
tls-auth-clients no
tls-replication yes
unixsocket /run/sos/$1/socket
$2
END
  exec "valkey-$1" "/run/sos/$1/conf"
}

mkdir -p /run/sos/server /run/sos/sentinel
case $1 in
server)
  until primary=$(named); do sleep 1; done
  echo "$primary" >/run/sos/primary
  start server "tls-port 6379
    dir /data
    user default on ~* &* +@all $(for file in /credentials/redis-password*; do printf '>%s ' "$(cat "$file")"; done)
    user agent on ~* &* +@all >$inner
    primaryuser agent
    primaryauth $inner
    $([ "$primary" = "$POD_IP" ] || echo "replicaof $primary 6379")"
  ;;
sentinel)
  until server ping; do sleep 1; done
  start sentinel "tls-port 26379
    requirepass $inner
    sentinel myid $(uname -n | sha1sum | cut -c-40)
    sentinel monitor redis $(cat /run/sos/primary) 6379 2
    sentinel auth-user redis agent
    sentinel auth-pass redis $inner"
  ;;
ready)
  server info replication | grep -q 'role:master\|master_link_status:up' && sentinel 127.0.0.1 replicas | grep -q runid
  ;;
stop)
  [ "$(server role | head -1)" = master ] || exit 0
  [ -z "$PAUSES" ] || server client pause 22000 write
  for _ in $(seq 100); do
    [ "$(sentinel 127.0.0.1 get-master-addr-by-name | head -1)" = "$POD_IP" ] || break
    [ "$said" = OK ] || said=$(sentinel 127.0.0.1 failover)
    sleep 0.2
  done
  ;;
stay)
  while server ping; do sleep 1; done
  sleep 3 # the other Sentinels must hear of the failover
  ;;
esac
