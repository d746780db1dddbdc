#!/usr/bin/env bash
# Checks the alerting rules, and the metrics of a running cluster, with Prometheus' promtool.
#
#   tests/compatibility/prometheus/run.sh
#
# Needs promtool (Debian: apt install prometheus) and openssl.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=tests/compatibility/members.sh
. "$here/../members.sh"

# Names that existing dashboards rely on. Nothing else may be wrong with them.
fixed_names='^(etcd_[a-z_]+|storage_keys_total) .*("_total" suffix|use base unit)'
fixed_names+='|^(http_request_duration|raft_(election|replication)_latency|raft_snapshot_merge_duration)_ms .*abbreviated'
fixed_names+='|^raft_snapshot_delta_cumulative_mb .*abbreviated'

# check DESCRIPTION COMMAND...
check() {
  if "${@:2}" >"$work_dir/output" 2>&1; then ok "$1"; else fail "$1: $(cat "$work_dir/output")"; fi
}

# has_no_complaints ID
has_no_complaints() {
  request "$1" /metrics
  grep -q '^balsa_build_info' <<<"$response" &&
    ! { promtool check metrics <<<"$response" 2>&1 || true; } | grep -Ev "$fixed_names"
}

begin
step 'Alerting rules'
check 'they are valid' promtool check rules "$here/../../../deploy/monitoring/alerts.yaml"
check 'they fire when they should' promtool test rules "$here/alerts_test.yaml"

# With TLS, backups and snapshot merges, because some metrics exist only then.
make_certificate
scheme=https
export CURL_CA_BUNDLE=$work_dir/ca.pem
start_three --set "tls.cert_file=$work_dir/member.pem" --set "tls.key_file=$work_dir/member-key.pem" \
  --set "backup.url=$work_dir/backups" --set internal.extensive_metrics=true \
  --set snapshot.entries_max=2 --set snapshot.max_delta_chain=1
for key in a b c d e f g h; do request "$leader" "/kv/$key" --data value; done
request "$leader" /readyz
await 'the leader has merged snapshots' responds "$leader" /metrics 200 raft_snapshot_merge_duration_ms_count

step 'Metrics'
for id in 1 2 3; do
  check "promtool has no complaints about member $id" has_no_complaints "$id"
done
