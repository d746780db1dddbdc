# scripts/site.sh copies the pages into docs_dir and runs MkDocs.
site_name: Balsa
docs_dir: ../target/site-pages
use_directory_urls: false

theme:
  name: material
  font: false
  features: [navigation.tabs, navigation.indexes, search.highlight]
  palette:
    primary: brown

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true

nav:
  - Home: README.md
  - Use:
      - docs/use/README.md
      - docs/use/usage-guide.md
      - docs/use/usage-guide.zh.md
      - docs/use/command-line.md
      - docs/use/undo.md
      - docs/use/api.md
      - docs/use/console.md
      - docs/use/client.md
      - Recipes:
          - docs/use/recipes/README.md
          - docs/use/recipes/lock.md
          - docs/use/recipes/read-write-lock.md
          - docs/use/recipes/semaphore.md
          - docs/use/recipes/election.md
          - docs/use/recipes/discovery.md
          - docs/use/recipes/configuration.md
          - docs/use/recipes/cache.md
          - docs/use/recipes/barrier.md
          - docs/use/recipes/counter.md
          - docs/use/recipes/lease.md
      - docs/use/spring-boot.md
      - docs/use/spring-integration.md
      - docs/use/shedlock.md
      - docs/use/vertx.md
      - docs/use/micrometer.md
      - docs/use/quarkus.md
      - docs/use/junit.md
      - docs/use/from-etcd.md
      - docs/use/from-zookeeper.md
      - docs/use/from-consul.md
      - docs/use/compatibility.md
  - Operate:
      - docs/operate/README.md
      - docs/operate/deploy.md
      - docs/operate/helm.md
      - docs/operate/from-bitnami.md
      - docs/operate/kubernetes.md
      - docs/operate/configuration.md
      - docs/operate/autopilot.md
      - docs/operate/etcd-flags.md
      - docs/operate/limits.md
      - docs/operate/security.md
      - docs/operate/operations.md
      - Diagnostics: operate/debug.md
      - docs/operate/metrics.md
      - docs/operate/tracing.md
      - docs/operate/performance.md
      - docs/operate/rocksdb.md
  - Embed:
      - docs/embed/README.md
      - docs/embed/guide.md
      - docs/embed/many-groups.md
      - docs/embed/member.md
  - Internals:
      - docs/internals/README.md
      - ARCHITECTURE.md
      - docs/internals/testing.md
      - docs/internals/simulation.md
      - docs/internals/formats.md
      - docs/internals/log-format.md
      - docs/internals/shared-log.md
      - docs/internals/snapshot-format.md
      - docs/internals/storage-engine.md
      - docs/internals/peer-tcp.md
      - docs/internals/peer-http.md
      - docs/internals/lease-reads.md
      - docs/internals/quiescence.md
      - docs/internals/divergence.md
      - docs/internals/performance.md
      - docs/decisions/README.md
  - Javadoc: javadoc/index.html
  - Project:
      - CHANGELOG.md
      - docs/versioning.md
      - CONTRIBUTING.md
      - SECURITY.md
