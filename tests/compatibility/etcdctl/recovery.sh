#!/usr/bin/env bash
# Follows etcd's runbooks for disaster recovery with `balsa etcd`: restores three members from a snapshot, twice on the same
# paths, and then rebuilds the cluster from one member with --force-new-cluster.
#
#   tests/compatibility/etcdctl/recovery.sh
#
# Needs etcdctl. Restores with etcdutl if that is on the PATH; etcdctl can do it up to 3.5.
set -euo pipefail

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
export ETCDCTL_API=3
restorer=$(command -v etcdutl || command -v etcdctl)

# ctl MEMBER ARGUMENT...
ctl() {
  etcdctl --endpoints "$host:${client_ports[$1]}" "${@:2}" 2>>"$work_dir/etcdctl.log"
}

peer_url() {
  echo "http://$host:${peer_ports[$1]}"
}

# launch MEMBER FLAG...: only the flags that say where things are. Member 3 has its log on a disk of its own.
launch() {
  local url=http://$host:${client_ports[$1]} wal=
  [ "$1" != 3 ] || wal=$work_dir/wal-3
  "$balsa" etcd --name "m$1" --data-dir "$work_dir/data-$1" --wal-dir "$wal" --listen-peer-urls "$(peer_url "$1")" \
    --listen-client-urls "$url" --advertise-client-urls "$url" "${@:2}" >>"$work_dir/member-$1.log" 2>&1 9>&- &
  pids[$1]=$!
}

# halt MEMBER...
halt() {
  local id
  for id in "$@"; do
    kill -9 "${pids[$id]}"
    wait "${pids[$id]}" 2>/dev/null || true
    unset "pids[$id]"
  done
}

# restore MEMBER FLAG...: replaces the subdirectory `member`, as runbooks do where the data directory is a mount point.
restore() {
  local wal=
  [ "$1" != 3 ] || wal=$work_dir/wal-3
  rm -rf "$work_dir/restored" "$work_dir/data-$1/member" "$wal"
  "$restorer" snapshot restore "$work_dir/saved.db" --data-dir "$work_dir/restored" --wal-dir "$wal" --name "m$1" \
    --initial-cluster "$all" --initial-advertise-peer-urls "$(peer_url "$1")" "${@:2}" >>"$work_dir/etcdctl.log" 2>&1
  mkdir -p "$work_dir/data-$1/lost+found"
  mv "$work_dir/restored/member" "$work_dir/data-$1"
}

# reads MEMBER VALUE
reads() {
  [ "$(ctl "$1" get key --print-value-only)" = "$2" ]
}

# lists MEMBER NAMES: the started voters.
lists() {
  [ "$(ctl "$1" member list | awk -F ', ' '$2 == "started" && $6 == "false" { print $3 }' | sort | xargs)" = "$2" ]
}

revision() {
  ctl "$1" get key -w fields | sed -n 's/^"Revision" : //p'
}

begin
all="m1=$(peer_url 1),m2=$(peer_url 2),m3=$(peer_url 3)"

step 'Start one member on a new volume, and save a snapshot'
mkdir -p "$work_dir/data-1/lost+found"
launch 1
await 'it takes a write' ctl 1 put key saved
ctl 1 snapshot save "$work_dir/saved.db"
halt 1

step 'Restore three members, and start them without --initial-… flags'
for id in 1 2 3; do
  restore "$id"
  launch "$id"
done
await 'they are the restored members' lists 3 'm1 m2 m3'
await 'they have the data' reads 2 saved
await 'they take a write' ctl 3 put key later
halt 2 3
launch 2 --initial-cluster 'm2=http://stale:2380' --initial-cluster-state existing
launch 3
await 'a restart imports nothing' reads 3 later

step 'Restore them again on the same paths'
bump=()
[[ $restorer != *etcdutl ]] || bump=(--bump-revision 1000 --mark-compacted)
seen=$(revision 1)
halt 1 2 3
for id in 1 2 3; do
  restore "$id" ${bump[@]+"${bump[@]}"}
  launch "$id" --initial-cluster "$all" --initial-advertise-peer-urls "$(peer_url "$id")"
done
await 'they have the data of the snapshot' reads 1 saved
if [ "${#bump[@]}" -gt 0 ]; then
  await 'the revision has not gone back' test "$(revision 1)" -gt "$seen"
  if ctl 1 get key --rev 2; then fail 'the history is readable'; else ok 'the history is compacted'; fi
fi

step 'Force a new cluster of member 2'
await 'it takes a write' ctl 2 put key kept
halt 1 2 3
force=(--force-new-cluster --initial-cluster "$all" --initial-advertise-peer-urls "$(peer_url 2)")
launch 2 "${force[@]}"
await 'it has its data' reads 2 kept
await 'it is alone' lists 2 m2

step 'Let the old members come back'
for id in 1 3; do
  launch "$id"
  old=${pids[$id]}
  unset "pids[$id]"
  await "member $id stops, because it is superseded" grep -q 'fatal error: this member is superseded' "$work_dir/member-$id.log"
  wait "$old" || true
done
await 'the new cluster has not noticed' reads 2 kept

step 'Add a member, and restart with the flag left on'
rm -rf "$work_dir/data-1/member"
ctl 2 member add m1 --peer-urls "$(peer_url 1)"
launch 1 --initial-cluster "m1=$(peer_url 1),m2=$(peer_url 2)" --initial-cluster-state existing \
  --initial-advertise-peer-urls "$(peer_url 1)"
await 'it has joined' lists 2 'm1 m2'
halt 2
launch 2 "${force[@]}"
await 'both take a write' ctl 2 put key together
await 'they are still one cluster' reads 1 together
