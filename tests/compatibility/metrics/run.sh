#!/usr/bin/env bash
# Runs one workload on three etcd members and then on three Balsa members, with the same flags, and compares their metrics.
#
#   tests/compatibility/metrics/run.sh
#
# Needs etcd 3.7 (or its path in ETCD), etcdctl and python3. compare.py says what is compared.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../../.." && pwd -P)
# shellcheck source=scripts/cluster.sh
. "$root/scripts/cluster.sh"

# Starts a member of the current server: start_member ID
start_member() {
  local cluster
  cluster="m1=http://$(peer 1),m2=http://$(peer 2),m3=http://$(peer 3)"
  "${command[@]}" --name "m$1" --data-dir "$work_dir/$server-$1" --initial-cluster "$cluster" \
    --listen-client-urls "http://$(client "$1")" --advertise-client-urls "http://$(client "$1")" \
    --listen-peer-urls "http://$(peer "$1")" --initial-advertise-peer-urls "http://$(peer "$1")" \
    --heartbeat-interval 200 --election-timeout 2000 --snapshot-count 50 --snapshot-catchup-entries 1 \
    --metrics extensive >>"$work_dir/$server-$1.log" 2>&1 9>&- &
  pids[$1]=$!
}

# Runs etcdctl against member 1.
ctl() {
  etcdctl --endpoints "$(client 1)" --command-timeout 20s "$@" 9>&-
}

# Saves the metrics of all running members: scrape STAGE
scrape() {
  local id
  for id in "${!pids[@]}"; do
    request "$id" /metrics
    printf '%s\n' "$response" >"$work_dir/$server-$1-$id.prom"
  done
}

# A condition for await: shows ID SERIES VALUE
shows() {
  responds "$1" /metrics 200 $'\n'"$2 $3"$'\n'
}

# A condition for await: all_show SERIES VALUE
all_show() {
  local id
  for id in "${!pids[@]}"; do
    shows "$id" "$@" || return 1
  done
}

# Sets `lease` to a new lease: grant TTL
grant() {
  lease=$(ctl lease grant "$1" | cut -d ' ' -f 2)
}

use_keys() {
  local key
  for key in a b c a; do ctl put "k/$key" "value of $key"; done
  ctl put k/b again --prev-kv
  ctl get k/a
  ctl get k/ --prefix --consistency s
  ctl get missing
  ctl del k/c
  ctl del missing --prev-kv
  ctl txn <<<$'version("k/a") = "2"\n\nput k/d 1\n\nget k/a\n'
  ctl txn <<<$'version("k/a") = "9"\n\nput k/d 2\n\nput k/e 1\ndel k/d\n'
  ctl txn <<<$'version("k/a") = "2"\n\nget k/a\nget k/b\n\n'
  request 1 /v3/kv/put --data '{"key":"ay9m","value":"MQ=="}'
}

use_leases() {
  grant 64
  ctl put k/g 1 --lease "$lease"
  ctl put k/h 1 --lease "$lease"
  ctl lease keep-alive --once "$lease"
  ctl lease revoke "$lease"
  ctl lease revoke "$lease" 2>&1 || true
  grant 3
}

use_the_rest() {
  ctl compact 5 --physical
  ctl user add ann:word
  ctl endpoint hashkv
  ctl defrag
  ctl snapshot save "$work_dir/$server.db" 2>&1
}

# Everything between the two scrapes is counted alike by both servers.
run_workload() {
  scrape before
  etcdctl --endpoints "$(client 1)" watch k/ --prefix >/dev/null 2>&1 9>&- &
  local watch=$!
  await 'the watch has started' shows 1 etcd_debugging_mvcc_watcher_total 1
  {
    use_keys
    use_leases
    use_the_rest
  } >>"$work_dir/$server-etcdctl.log"
  await 'one lease is revoked and one has expired' all_show etcd_debugging_lease_revoked_total 2
  await 'the watch has all events' shows 1 etcd_debugging_mvcc_events_total 14
  scrape after
  kill "$watch"
  wait "$watch" 2>/dev/null || true
}

# etcd exports some families only once something has happened.
lose_a_member() {
  local i lost=3
  shows 3 etcd_server_is_leader 0 || lost=2
  kill_member "$lost"
  for ((i = 0; i < 120; i++)); do request 1 /v3/kv/put --data '{"key":"bg==","value":"MQ=="}'; done
  scrape degraded
  start_member "$lost"
  await 'it has received a snapshot' shows "$lost" 'etcd_network_snapshot_receive_success\{[^}]*\}' 1
  await 'it is ready' responds "$lost" /readyz 200 ok
  scrape recovered
}

# measure NAME COMMAND...
measure() {
  local id
  server=$1
  shift
  command=("$@")
  step "Three members of $server"
  for id in 1 2 3; do start_member "$id"; done
  for id in 1 2 3; do await "member $id is healthy" responds "$id" /health 200 true; done
  run_workload
  lose_a_member
  stop_all
  pids=()
}

begin
measure etcd "${ETCD:-etcd}"
measure balsa "$balsa" etcd
step 'Compare'
if python3 "$here/compare.py" "$work_dir" "$root/docs/operate/metrics.md"; then
  ok 'the metrics agree'
else
  fail 'the metrics differ'
fi
