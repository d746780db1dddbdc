# Disk space of one member over an hour of updates to hot and cold keys
#
# Values have 10 KB. Nine of ten updates go to a hundredth of the keys, so every file keeps a few cold values.
# Each minute, it prints the size of the data directory and the logical size of data and history, and then compacts.

option systems balsa 'systems to measure: balsa, etcd'
option mib 1024 'size of the live data'
option minutes 60 'length of the run'
option rate 500 'updates per second'
etcd_option

main() {
  local system quota=$((64 << 30))
  size=1 port=24040
  build_balsa
  build_benchmarks
  [[ ${opt[systems]} != *etcd* ]] || build_etcd
  for system in $(items systems); do
    echo "== $system"
    case $system in
      balsa) start_balsa "$port" -Xmx512m "limits.store_bytes_max=$quota" ;;
      etcd) start_etcd "$port" --quota-backend-bytes "$quota" ;;
      *) usage_error "unknown system '$system'" ;;
    esac
    await_ready "127.0.0.1:$port"
    java_benchmark service.LargeStore "$system=127.0.0.1:$port@${members[0]}" $(((opt[mib] << 20) / 10000)) \
      soak "${opt[minutes]}" "${opt[rate]}" "$data"
    stop_clusters
  done
}
