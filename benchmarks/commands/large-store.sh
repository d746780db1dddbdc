# One member with forty times more data than heap, compared with etcd
#
# One system after the other, with random values of 10 KB. Needs three times the store's size on disk. It measures:
#
#   fill        each key is written once
#   history     as many updates of random keys, which double the store
#   heap        the live heap after a garbage collection, and its growth in these two steps
#   watched     updates under five watchers with prev_kv, while a client lists in pages
#   start       from the start of the process to the first linearizable read, after SIGTERM and after kill -9
#   usual       updates alone
#   compacted   the same right after a compaction of the whole history, while it is cleaned up

option systems balsa,etcd 'systems to measure'
option mib 10240 'size of the live data; the history is as large'
option heap 512m "Balsa's maximum heap"
option seconds 30 'length of each measurement'
etcd_option

# load SYSTEM ARGUMENT...
load() { java_benchmark service.LargeStore "$1=$client@${members[0]}" "$keys" "${@:2}"; }

restart() {
  local began
  stop_member 0 "$1"
  began=$(millis)
  restart_member 0
  await_ready "$client" 900
  printf 'start        %d ms after SIG%s\n' $(($(millis) - began)) "$1"
}

footprint() {
  printf 'footprint    %d MiB on disk, %d MiB of private memory\n' \
    "$(du -sm "$data" 2>/dev/null | cut -f 1)" "$(memory_mib Anonymous "${members[0]}")"
}

measure() {
  local quota=$((4 * opt[mib] << 20))
  printf '\n== %s, %s keys; %s\n' "$1" "$keys" "$(machine)"
  case $1 in
    balsa) start_balsa "$port" "-Xmx${opt[heap]}" "limits.store_bytes_max=$quota" ;;
    etcd) start_etcd "$port" --quota-backend-bytes "$quota" --enable-pprof ;;
    *) usage_error "unknown system '$1'" ;;
  esac
  await_ready "$client"
  load "$1" fill
  footprint
  restart TERM
  load "$1" watch "${opt[seconds]}"
  restart KILL
  load "$1" compact "${opt[seconds]}"
  footprint
  stop_clusters
}

main() {
  local system
  size=1 client=127.0.0.1:$port keys=$(((opt[mib] << 20) / 10000))
  build_balsa
  build_benchmarks
  [[ ${opt[systems]} != *etcd* ]] || build_etcd
  [ -z "${etcd:-}" ] || etcd_version
  for system in $(items systems); do measure "$system"; done
}

figures() {
  awk -v OFS='|' '
    $1 == "==" { server = $2 == "balsa," ? "Balsa" : "etcd" }
    $1 == "footprint" && !seen[server]++ { print "private memory after the store is filled, MiB", server, $6 }
    $1 == "heap" { print "heap per key, beyond the key itself, bytes", server, $4; print "heap per old version, bytes", server, $13 }
    $1 == "start" { print "startup after " $5 ", s", server, $2 / 1000 }
    $1 == "watched" { print "keys listed per second, during updates under five watchers", server, $(NF - 2) }'
}
