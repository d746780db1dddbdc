#!/usr/bin/env bash
# Runs every etcdctl command against three members and against etcd. The output must be identical, including the
# checksum of `etcdctl endpoint hashkv`.
#
#   tests/compatibility/etcdctl/commands.sh
#
# Needs etcd and etcdctl (Debian: apt install etcd-server etcd-client); ETCD overrides the path of etcd. Takes about two
# minutes, of which `etcdctl check perf` takes one. It omits the user, role and member commands, and `migrate` and
# `completion`, which contact no server.
set -muo pipefail # With job control, processes in the background receive SIGINT.

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
export ETCDCTL_API=3

ctl() { etcdctl --endpoints "$url" "$@"; }
# Prints a command and its output, without the fields that differ between clusters.
record() {
  printf '== %s\n' "$*"
  ctl "$@" 2>&1 | sed -E -e 's/"(cluster_id|member_id|raft_term)":[0-9]+,?//g' -e "s/$url/SERVER/g" \
    -e 's/^\{"level":"warn".*"error":/{"error":/'
  printf 'exit code %s\n' "${PIPESTATUS[0]}"
}
typed() { printf "$1" | record "${@:2}"; }
# Waits until a file contains a text.
until_in() { local _; for _ in $(seq 300); do grep -q -- "$2" "$1" 2>/dev/null && return; sleep 0.1; done; echo "no $2 in $1"; }

keys() {
  record put a 1
  record put a 2 --prev-kv
  record put b 'with blanks'
  record put c 3
  record put c --ignore-value
  record get a
  record get --prefix '' -w json
  record get a z --keys-only --sort-by MODIFY --order DESCEND
  record get a --rev 2 --print-value-only
  record get --from-key b --limit 1
  record get --prefix '' --limit 2 -w fields | sed -E '/"(ClusterID|MemberID|RaftTerm)"/d'
  typed 'value("a") = "2"\n\nput a 3\nput d 4\nget b\n\nget a\n\n' txn
  typed 'mod("a") = "1"\n\nput a 4\n\ndel d\n\n' txn
  typed 'value("a") = "3"\n\nput f 5\ndel b\nput e 5\n\n\n' txn
  record del c --prev-kv
  record del none
  record endpoint hashkv
  record endpoint hashkv --rev 5
  record endpoint hashkv -w json
  record endpoint hashkv --rev 99
  record compaction 7
  record compaction 9 --physical
  record compaction 3
  record get a --rev 3
  record endpoint hashkv
}

leases() {
  local lease id=1234
  lease=$(ctl lease grant 600 | cut -d ' ' -f 2)
  id=$lease
  {
    record put --lease="$lease" l1 x
    record put --lease="$lease" l0 y
    record lease list
    record lease keep-alive --once "$lease"
    # etcd lists the keys of a lease in any order.
    record lease timetolive --keys "$lease" | sed -E 's/remaining\([0-9]+s\)/remaining/; s/l1 l0/l0 l1/'
    record lease revoke "$lease"
    record lease revoke "$lease"
    record lease timetolive "$lease"
  } | sed "s/$id/LEASE/g"
  record get --prefix l
}

watches() {
  local watch revision
  revision=$(ctl get none -w json | sed -E 's/.*"revision":([0-9]+).*/\1/')
  etcdctl --endpoints "$url" watch --prefix w --rev $((revision + 1)) --prev-kv >"$out/watch" 2>&1 &
  watch=$!
  ctl put w1 1 >/dev/null
  ctl del w1 >/dev/null
  until_in "$out/watch" DELETE
  kill "$watch"; wait "$watch" 2>/dev/null
  cat "$out/watch"
}

locks() {
  local elected
  record lock mine -- echo locked
  etcdctl --endpoints "$url" elect e me >"$out/elect" 2>&1 &
  elected=$!
  until_in "$out/elect" me
  kill -INT "$elected"; wait "$elected"; echo "exit code $?"
  sed 's/^e.*/KEY/' "$out/elect"
}

# Mirrors keys to another prefix as they are written.
mirror() {
  local copying
  etcdctl --endpoints "$url" make-mirror --prefix m --dest-prefix copy "$url" >"$out/mirror" 2>&1 &
  copying=$!
  ctl put m1 1 >/dev/null
  for _ in $(seq 300); do [ "$(ctl get copy1 --print-value-only)" = 1 ] && break; sleep 0.1; done
  kill "$copying"; wait "$copying" 2>/dev/null
  record get copy1
}

maintenance() {
  record endpoint health | sed -E 's/took = .*/took/'
  record alarm list
  record alarm disarm
  record defrag
  record snapshot save "$out/snapshot" | sed -E -e '/^\{/d' -e "s|$out||"
  record snapshot status "$out/snapshot" -w json | sed -E -e 's/"(hash|totalKey|totalSize)":[0-9]+,?//g' -e "s|$out||"
  ctl snapshot restore "$out/snapshot" --data-dir "$out/restored" >/dev/null 2>&1
  echo "restored: $?"
}

scenario() {
  url=$1 out=$work_dir/$2
  mkdir "$out"
  for part in keys leases watches locks mirror maintenance; do "$part" >"$out/$part.txt" 2>&1; done
}

compare() {
  local part
  for part in keys leases watches locks mirror maintenance; do
    if diff "$work_dir/etcd/$part.txt" "$work_dir/balsa/$part.txt"; then
      ok "$part: identical, $(wc -l <"$work_dir/etcd/$part.txt") lines"
    else
      fail "$part"
    fi
  done
}

works() {
  local what=$1 wanted=$2
  shift 2
  local printed
  printed=$(ctl "$@" 2>&1)
  if grep -qE -- "$wanted" <<<"$printed"; then ok "$what"; else fail "$what: $printed"; fi
}

fill() {
  local number
  for number in $(seq 40); do
    head -c 1000000 /dev/zero | tr '\0' x | ctl put "fill/$number" >/dev/null 2>"$work_dir/full" || return
  done
}

begin
start_three --set limits.store_bytes_max=30000000
step 'Start etcd'
take_port; etcd_url=$host:$port; take_port
"${ETCD:-etcd}" --data-dir "$work_dir/etcd-data" --log-level error --listen-client-urls "http://$etcd_url" \
  --advertise-client-urls "http://$etcd_url" --listen-peer-urls "http://$host:$port" >"$work_dir/etcd.log" 2>&1 9>&- &
etcd=$!
trap 'result=$?; kill "$etcd"; finish "$result"' EXIT
await 'etcd serves' curl -sf -o "$work_dir/health" "http://$etcd_url/health"

step 'The same commands for both'
scenario "$etcd_url" etcd
scenario "$(client 2)" balsa
compare

step 'Cluster commands'
all=$(client 1),$(client 2),$(client 3)
url=$all
works 'all members are healthy' "$(client 3) is healthy" endpoint health
works 'one of them leads' 'true, false' endpoint status
works 'the members are listed' "started, .*http://$(client 3)" member list
hashes=$(ctl endpoint hashkv | cut -d ' ' -f 2 | sort -u)
[ "$(wc -l <<<"$hashes")" = 1 ] && ok "all have the hash $hashes" || fail "hashes differ: $hashes"
agree_on_a_leader
next=$((leader % 3 + 1))
works 'another member leads' 'Leadership transferred' move-leader "$next"
await 'they follow it' agree_on_a_leader
works 'the version is reported' '3\.' version

step 'A full store'
fill
grep -q 'database space exceeded' "$work_dir/full" && ok 'puts are rejected' || fail 'puts are still accepted'
works 'there is an alarm' 'alarm:NOSPACE' alarm list
works 'the status shows the alarm' 'alarm:NOSPACE' endpoint status -w json
works 'the alarm can be disarmed' 'alarm:NOSPACE' alarm disarm
fill
works 'the alarm is back' 'alarm:NOSPACE' alarm list
ctl compaction --physical "$(ctl del --prefix fill/ -w json | sed -E 's/.*"revision":([0-9]+).*/\1/')" >/dev/null
[ -z "$(ctl alarm list)" ] && ok 'deleting and compacting keys clears the alarm' || fail 'the alarm stays'
works 'puts are accepted again' OK put a b

step 'Long-running checks'
url=$(client 1)
works 'the performance is checked' 'Throughput is' check perf --load s
works 'the memory is checked' 'memory used' check datascale --load s
