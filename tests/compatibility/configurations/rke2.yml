name: server-933c287a
data-dir: {dir}/data
heartbeat-interval: 500
election-timeout: 5000
snapshot-count: 10000
listen-client-urls: https://127.0.0.1:2379,https://127.0.1.1:2379
listen-client-http-urls: https://127.0.0.1:2382
listen-metrics-urls: http://127.0.0.1:2381
listen-peer-urls: https://127.0.0.1:2380,https://127.0.1.1:2380
advertise-client-urls: https://127.0.1.1:2379
initial-advertise-peer-urls: https://127.0.1.1:2380
initial-cluster: server-933c287a=https://127.0.1.1:2380
initial-cluster-state: new
experimental-initial-corrupt-check: true
experimental-watch-progress-notify-interval: 5000000000
logger: zap
log-outputs:
- stderr
socket-options:
  reuse-address: true
  reuse-port: true
client-transport-security:
  cert-file: {pki}/member.crt
  key-file: {pki}/member.key
  trusted-ca-file: {pki}/ca.crt
  client-cert-auth: true
peer-transport-security:
  cert-file: {pki}/member.crt
  key-file: {pki}/member.key
  trusted-ca-file: {pki}/ca.crt
  client-cert-auth: true
