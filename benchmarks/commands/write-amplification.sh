# Bytes written to disk per put, compared with etcd
#
# One member of each system, including snapshots, merges and compactions. Every minute, 64 clients put values of 256
# bytes among 100,000 keys. Both systems retain 100,000 revisions. Linux may count a whole large page for each small
# write to the page cache, so also look at the increase in later minutes.

option minutes 60 'length of the run'
option puts 10000 'puts per minute'
etcd_option

# per_put PID PORT
per_put() {
  local revision
  revision=$(http --data '{"key":"YQ=="}' "http://127.0.0.1:$2/v3/kv/range" | sed 's/.*"revision":"\([0-9]*\)".*/\1/')
  awk -v puts=$((revision - 1)) '$1 == "write_bytes:" { printf "%d B/put over %d puts", $2 / puts, puts }' "/proc/$1/io"
}

main() {
  local minute client
  size=1
  build_balsa
  build_etcd
  start_etcd "$port" --auto-compaction-mode revision --auto-compaction-retention 100000
  start_balsa "$second_port" history.retention_revisions=100000
  await_ready "127.0.0.1:$port,127.0.0.1:$second_port"
  etcd_version
  SECONDS=0
  for minute in $(seq "${opt[minutes]}"); do
    # Every run uses the same keys, so vary their length to get ten sets.
    for client in "$port" "$second_port"; do
      bench put --requests "${opt[puts]}" --warmup 0s --key-bytes $((16 + minute % 10)) \
        --endpoints "127.0.0.1:$client" >/dev/null
    done
    sleep $((60 * minute > SECONDS ? 60 * minute - SECONDS : 0))
    echo "minute $minute: etcd $(per_put "${members[0]}" "$port"), Balsa $(per_put "${members[1]}" "$second_port")"
  done
}

figures() {
  awk -v OFS='|' -v half=$((opt[minutes] / 2)) '
    function report(server, per_put, puts) {
      print "whole run", server, per_put
      print "second half", server, (per_put * puts - early_bytes[server]) / (puts - early_puts[server])
    }
    $2 == half ":" { early_puts["etcd"] = $7; early_bytes["etcd"] = $4 * $7; early_puts["Balsa"] = $13; early_bytes["Balsa"] = $10 * $13 }
    END { report("Balsa", $10, $13); report("etcd", $4, $7) }'
}
