# The documentation site: `make docs` builds it into build/site, `make docs-serve` shows it.
site_name: sos-constructs
site_description: cdk8s constructs in Python for PostgreSQL that fails over by itself, configuration and secrets
docs_dir: docs
site_dir: build/site
use_directory_urls: false # so that the pages also open from a folder, without a server
strict: true
validation:
  nav: {omitted_files: warn, not_found: warn, absolute_links: warn}
  links: {not_found: warn, anchors: warn, absolute_links: warn, unrecognized_links: warn}
hooks: [tools/site/hooks.py] # pages made from the code, pages that the table below lacks, links to files outside docs/
theme:
  name: material
  font: false # the reader's own fonts: nothing is loaded from elsewhere
  features: [navigation.tabs, navigation.sections, navigation.top, navigation.footer, navigation.indexes, search.highlight, search.suggest, content.code.copy, toc.follow]
  icon: {logo: material/database-check}
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: indigo, accent: indigo, toggle: {icon: material/weather-night, name: Dark}}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: indigo, accent: indigo, toggle: {icon: material/weather-sunny, name: Light}}
extra: {generator: false}
extra_css: [site.css]
plugins:
  - search
markdown_extensions:
  - admonition
  - attr_list
  - md_in_html
  - tables
  - toc: {permalink: true}
  - pymdownx.details
  - pymdownx.highlight: {anchor_linenums: false}
  - pymdownx.superfences
  - pymdownx.tabbed: {alternate_style: true}
nav:
  - Home: index.md
  - Start:
      - start/index.md
      - start/kind.md
      - start/minikube.md
      - start/redis.md
  - How-to:
      - how-to/index.md
      - how-to/own-database.md
      - how-to/service-access.md
      - how-to/restricted.md
      - how-to/namespace.md
      - how-to/production.md
      - how-to/backup.md
      - how-to/standby-cluster.md
      - how-to/migrate.md
      - how-to/dump.md
      - how-to/troubleshooting.md
      - how-to/upgrade.md
      - how-to/uninstall.md
      - how-to/laptop.md
      - how-to/expose.md
      - how-to/managed-clusters.md
      - how-to/openshift.md
      - how-to/pooler.md
      - how-to/redis.md
      - how-to/external-secrets.md
      - how-to/rotation.md
      - how-to/config-library.md
      - how-to/reviewing.md
      - how-to/runbook.md
  - Reference:
      - reference/index.md
      - HaPostgres: reference/ha-postgres.md
      - reference/ha-postgres-options.md
      - HaRedis: reference/ha-redis.md
      - reference/ha-redis-options.md
      - Configuration keys: reference/configuration.md
      - reference/sos-config-options.md
      - Secret keys: reference/secrets.md
      - reference/sos-secrets-options.md
      - reference/sos-namespace-options.md
      - reference/objects.md
      - Metrics and alerts: reference/monitoring.md
      - Metrics and alerts of Redis: reference/redis-monitoring.md
      - reference/logs.md
      - reference/sosctl.md
      - "sosctl diff: consequences": reference/consequences.md
      - "sosctl config: examples": reference/config-cli.md
      - JSON of sosctl: reference/json.md
      - reference/other-names.md
  - Explanation:
      - explanation/index.md
      - explanation/failover.md
      - explanation/backup.md
      - explanation/fast-failover.md
      - explanation/redis-failover.md
      - explanation/agent.md
      - upstream/patroni.md
      - explanation/why-no-operator.md
      - explanation/architecture.md
      - explanation/deviations.md
      - explanation/chaos.md
      - explanation/benchmarks.md
