# Recovery, startup, snapshots and backup of a large store, compared with etcd
#
# One member of each system, one after the other, with values of 1,000 bytes. Needs etcdctl. It measures:
#
#   recovery   from kill -9 to the first linearizable read, with all data in the log and none in a snapshot
#   start      the same from a snapshot
#   puts       with 64 clients and a snapshot every 50,000 entries; the maximum latency shows any pause
#   gets       with 64 clients
#   backup     `etcdctl snapshot save`

option systems balsa,etcd 'systems to measure'
option mib 1024 'size of the store'
option starts 5 'starts from a snapshot'
option seconds 20 'length of the put measurement'
etcd_option

# start SYSTEM SNAPSHOT_ENTRIES
start() {
  local snapshots=("snapshot.entries_max=$2" snapshot.bytes_max=0)
  case $1 in
    balsa) log_level=info start_balsa "$port" "${snapshots[@]}" ;;
    etcd) start_etcd "$port" --quota-backend-bytes $((8 << 30)) --snapshot-count "$2" ;;
    *) usage_error "unknown system '$1'" ;;
  esac
  await_ready "$client" 300
}

# restart SYSTEM
restart() {
  local began
  stop_member 0 KILL
  members=()
  began=$(millis)
  start "$1" "$snapshot_entries"
  printf ' %s ms' $(($(millis) - began))
}

# measure SYSTEM
measure() {
  local began load=(--keys "$keys" --value-bytes 1000 --endpoints "$client")
  printf '\n== %s, %s keys\n' "$1" "$keys"
  start "$1" 1000000000
  fill "${load[@]}" --clients 512
  printf recovery
  restart "$1"
  until [ "$1" = etcd ] || grep -q 'took a snapshot' "$data"/*.log; do
    check_members
    sleep 0.2
  done
  sleep 2 # Let it compact its log.
  printf '\n%s\nstart' "$(grep -ho 'took a snapshot.*' "$data"/*.log || true)"
  for _ in $(seq "${opt[starts]}"); do restart "$1"; done
  echo
  truncate -s 0 "$data"/*.log
  cost 'puts, cold' "${members[0]}" put "${load[@]}" --duration 10s
  cost puts "${members[0]}" put "${load[@]}" --duration "${opt[seconds]}s"
  cost gets "${members[0]}" get "${load[@]}" --duration 10s --no-fill
  grep -ho 'took a snapshot.*\|merged the newest.*' "$data"/*.log || true
  began=$(millis)
  etcdctl --endpoints "$client" snapshot save "$data/backup" >/dev/null 2>&1 || fail 'the backup failed'
  echo "backup $(($(millis) - began)) ms"
  rm "$data/backup"
  printf 'start with the history of these puts'
  restart "$1"
  echo
  stop_clusters
}

main() {
  local system
  size=1 client=127.0.0.1:$port keys=$((opt[mib] * 1024))
  # The first restart must trigger a snapshot, even in a small store.
  snapshot_entries=$((keys < 50000 ? keys : 50000))
  require etcdctl
  build_balsa
  [[ ${opt[systems]} != *etcd* ]] || build_etcd
  for system in $(items systems); do measure "$system"; done
}
