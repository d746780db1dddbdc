name: 'default'
data-dir:
wal-dir:
snapshot-count: 10000
max-snapshots: 5
max-wals: 5
quota-backend-bytes: 0
auto-compaction-mode: periodic
auto-compaction-retention: "1"
heartbeat-interval: 100
election-timeout: 1000

listen-client-urls: http://localhost:2379
listen-peer-urls: http://localhost:2380
advertise-client-urls: http://localhost:2379
initial-advertise-peer-urls: http://localhost:2380
cors:

initial-cluster:
initial-cluster-state: 'new'
initial-cluster-token: 'etcd-cluster'
force-new-cluster: false
strict-reconfig-check: false
discovery:
discovery-fallback: 'proxy'
discovery-proxy:
discovery-srv:

# Versions before 3.6 have enable-v2 as well.
enable-v2: true
proxy: 'off'
proxy-dial-timeout: 1000
proxy-failure-wait: 5000
proxy-read-timeout: 0
proxy-refresh-interval: 30000
proxy-write-timeout: 5000

client-transport-security:
  auto-tls: false
  cert-file:
  client-cert-auth: false
  key-file:
  trusted-ca-file:
peer-transport-security:
  allowed-cn:
  allowed-hostname:
  auto-tls: false
  cert-file:
  client-cert-auth: false
  key-file:
  trusted-ca-file:
self-signed-cert-validity: 1
cipher-suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]
tls-min-version: 'TLS1.2'
tls-max-version: 'TLS1.3'

enable-pprof: true
logger: zap
log-level: debug
log-outputs: [stderr]
