#!/usr/bin/env bash
# What a member needs to catch up when the others have purged their logs: once with its snapshot, so that
# it gets the deltas after it, and once without, so that it gets everything.
#
#   benchmarks/catch-up.sh
#
# MIB (200) of data and the PUTS (12000) that it misses come from the environment. Values have 1,000 bytes.
# Everything it starts it ends, and its data goes with it.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"

port=24800
others=127.0.0.1:$port,127.0.0.1:$((port + 2))
lagging=127.0.0.1:$((port + 4))
load=(--keys $((${MIB:-200} * 1024)) --value-bytes 1000 --clients 256 --warmup 0s --timeout 60s --endpoints "$others")

millis() { printf '%s' "$((${EPOCHREALTIME/[.,]/} / 1000))"; }

# measure TITLE [FOLDER TO DELETE]
measure() {
  local command from
  mapfile -d '' command <"/proc/${members[2]}/cmdline"
  kill -TERM "${members[2]}"
  wait "${members[2]}" || true
  [ $# = 1 ] || rm -r "$2"
  "$tree/balsa" bench put "${load[@]}" --requests "${PUTS:-12000}" >/dev/null
  sleep 2 # The others take their snapshots.
  from=$(millis)
  "${command[@]}" >>"$data/lagging.log" 2>&1 </dev/null &
  members[2]=$!
  await_group "$lagging"
  curl --silent --noproxy '*' "http://$lagging/metrics" |
    awk -v title="$1" -v millis=$(($(millis) - from)) '$1 == "etcd_network_peer_received_bytes_total" {
      printf "%-12s %6.1f MB received, up to date %d ms after its start\n", title, $2 / 1e6, millis }'
}

"$tree/balsa" --version >/dev/null
start_balsa "$tree/balsa" "$port" snapshot.entries_max=5000 snapshot.max_delta_chain=100 \
  raft.log_retention_entries=0 raft.log_retention_bytes=0
await_group "$others,$lagging"
"$tree/balsa" bench get "${load[@]}" --requests 1 >/dev/null
await_group "$lagging"
sleep 2
measure deltas
measure everything "$data/$port-3/snapshots"
