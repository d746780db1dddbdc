# Catch-up of a lagging member: snapshot deltas compared with a full snapshot
#
# The member misses some puts while the others compact their logs. It restarts once with its snapshot, so that it
# receives only deltas, and once without. Values are 1,000 bytes.

option mib 200 'size of the store'
option puts 12000 'puts that the member misses'

# measure TITLE [DIRECTORY TO DELETE]
measure() {
  local start
  stop_member 2 TERM
  [ $# = 1 ] || rm -r "$2"
  bench put "${load[@]}" --requests "${opt[puts]}" --warmup 0s --timeout 60s >/dev/null
  sleep 2 # Let the others take their snapshots.
  start=$(millis)
  restart_member 2
  await_ready "$lagging"
  http "http://$lagging/metrics" |
    awk -v title="$1" -v millis=$(($(millis) - start)) '/^etcd_network_peer_received_bytes_total/ { bytes += $2 }
      END { printf "%-14s %6.1f MB received, caught up %d ms after starting\n", title, bytes / 1e6, millis }'
}

main() {
  lagging=127.0.0.1:$((port + 4))
  load=(--keys $((opt[mib] * 1024)) --value-bytes 1000 --clients 256 --endpoints "$(size=2 endpoints "$port")")
  build_balsa
  start_balsa "$port" snapshot.entries_max=5000 snapshot.max_delta_chain=100 \
    internal.log_retention_entries=0 internal.log_retention_bytes=0
  await_ready "$(endpoints "$port")"
  fill "${load[@]}"
  await_ready "$lagging"
  sleep 2
  measure deltas
  measure 'full snapshot' "$data/$port-3/snapshots"
}
