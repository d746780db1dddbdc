#!/usr/bin/env bash
# What a large store costs, beside etcd: one member of each, one after the other.
#
#   recovery   from kill -9 and a new start to the first linearizable read, after the puts that fill the store
#              with MIB of data, none of which is in a snapshot
#   start      the same from a snapshot, STARTS times
#   puts       with 64 clients, and a snapshot after each 50,000; the slowest one shows any pause
#   snapshots  how long Balsa's took
#   gets       with 64 clients
#   backup     `snapshot save`
#
#   benchmarks/storage.sh [balsa] [balsa-rocksdb] [etcd] [etcd-current]
#
# MIB (1024), STARTS (5) and SECONDS_EACH (20) come from the environment. Values have 1,000 bytes. Everything it
# starts it ends, and its data goes with it.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"

keys=$((${MIB:-1024} * 1024))
size=1
port=24100
client=127.0.0.1:$port
load=(--keys "$keys" --value-bytes 1000 --endpoints "$client")
never=1000000000

millis() { printf '%s' "$((${EPOCHREALTIME/[.,]/} / 1000))"; }

# start PROGRAM SNAPSHOT_ENTRIES
start() {
  local engine=memory
  [ "$1" != balsa-rocksdb ] || engine=rocksdb
  case $1 in
    balsa*)
      log_level=info start_balsa "$tree/balsa" "$port" "storage.engine=$engine" "snapshot.entries_max=$2" \
        snapshot.bytes_max=0
      ;;
    *) start_etcd "$(etcd_program "$1")" "$port" --quota-backend-bytes $((8 << 30)) --snapshot-count "$2" ;;
  esac
  await_group "$client" 300
}

restart() {
  local from
  kill -KILL "${members[0]}"
  wait "${members[0]}" 2>/dev/null || true
  members=()
  from=$(millis)
  start "$@"
  printf ' %s ms' $(($(millis) - from))
}

measure() {
  local from
  printf '\n== %s, %s keys\n' "$1" "$keys"
  start "$1" "$never"
  "$tree/balsa" bench get "${load[@]}" --clients 512 --requests 1 --warmup 0s --timeout 60s >/dev/null
  printf recovery
  restart "$1" 50000
  until [[ $1 = etcd* ]] || grep -q 'took a snapshot' "$data"/*.log; do
    kill -0 "${members[0]}"
    sleep 0.2
  done
  sleep 2 # It deletes its log.
  printf '\n%s\nstart' "$(grep -ho 'took a snapshot.*' "$data"/*.log || true)"
  for _ in $(seq "${STARTS:-5}"); do restart "$1" 50000; done
  echo
  cost 'puts, just started' "${members[0]}" put "${load[@]}" --duration 10s
  cost puts "${members[0]}" put "${load[@]}" --duration "${SECONDS_EACH:-20}s"
  cost gets "${members[0]}" get "${load[@]}" --duration 10s --no-fill
  grep -ho 'took a snapshot.*\|merged the newest.*' "$data"/*.log || true
  from=$(millis)
  ETCDCTL_API=3 etcdctl --endpoints "$client" snapshot save "$data/backup" >/dev/null 2>&1
  echo "backup $(($(millis) - from)) ms"
  rm "$data/backup"
  printf 'start with the history of these puts'
  restart "$1" 50000
  echo
  end_groups
}

install_rocksdb
[ $# -gt 0 ] || set -- balsa balsa-rocksdb etcd
for program in "$@"; do
  measure "$program"
done
