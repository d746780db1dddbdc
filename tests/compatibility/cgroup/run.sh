#!/usr/bin/env bash
# Checks that members stay within a memory limit. Three members run in a cgroup each, with peer TLS as in the Helm chart.
# They are filled up to NOSPACE. Then they check passwords, serve large reads and a backup, and one restarts after a
# crash. The kernel must kill none of them, and none may run out of heap.
#
#   run.sh [MIB ...]    the limits (default: 256 1024)
#
# Needs root, etcdctl and openssl. scripts/cluster.sh lists the environment variables.
set -euo pipefail
: "${DEADLINE_SECONDS:=900}"
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
# shellcheck disable=SC2034 # cluster.sh reads it.
poll_seconds=1

if [ -d /sys/fs/cgroup/memory ]; then
  parent=/sys/fs/cgroup/memory$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)
  limit_file=memory.limit_in_bytes swap_file=memory.swappiness events_file=memory.oom_control
else
  parent=/sys/fs/cgroup
  limit_file=memory.max swap_file=memory.swap.max events_file=memory.events
fi
[ -w "$parent" ] || usage 'This script needs root, to create cgroups'

cgroup() {
  echo "$parent/balsa-$$-$1"
}

clean_up() {
  local result=$? id
  stop_all
  for id in 1 2 3; do
    rmdir "$(cgroup "$id")" 2>/dev/null || true
  done
  finish "$result"
}

start_limited() {
  local balsa=$work_dir/limited
  CGROUP=$(cgroup "$1") start_one "$1" \
    --set "peer_tls.cert_file=$work_dir/member.pem" --set "peer_tls.key_file=$work_dir/member-key.pem" \
    --set "peer_tls.trusted_ca_file=$work_dir/ca.pem"
}

ctl() {
  etcdctl --endpoints "$(client "$1")" --user root:secret --dial-timeout 60s --command-timeout 240s "${@:2}"
}

# load [OPTION OF balsa bench...]
load() {
  "$balsa" bench put --warmup 0s --timeout 60s --endpoints "$(client 1),$(client 2),$(client 3)" \
    "$@" >>"$work_dir/bench.txt" 2>&1 9>&- || true
}

# Each call writes new keys, because they are one byte longer.
fill() {
  load --clients 256 --duration 40s --keys 100000000 --key-bytes $((key_bytes++))
  responds 1 /health 503 NOSPACE
}

read_all() {
  ctl "$1" get '' --prefix --write-out protobuf >/dev/null 2>>"$work_dir/reads.log"
}

is_ready() {
  responds "$1" '/ready?status' 200 ''
}

# Records the memory that the kernel cannot reclaim, five times per second.
sample() {
  local id key value
  while sleep 0.2; do
    for id in 1 2 3; do
      while read -r key value; do
        case $key in rss | anon) echo $((value >> 20)) ;; esac
      done <"$parent/balsa-$$-$id/memory.stat"
    done
  done >"$work_dir/samples.txt"
}

check_limit() {
  local id readers=() reader
  step "Three members with $1 MiB each"
  for id in 1 2 3; do
    mkdir -p "$(cgroup "$id")"
    echo $(($1 << 20)) >"$(cgroup "$id")/$limit_file"
    echo 0 >"$(cgroup "$id")/$swap_file"
    start_limited "$id"
  done
  sample 9>&- &
  pids[4]=$!
  for id in 1 2 3; do
    await "member $id is ready" is_ready "$id"
  done
  # A full index has no room for users.
  auth_request user/add '{"name":"root","password":"secret"}'
  auth_request user/grant '{"user":"root","role":"root"}'
  load --clients 8 --requests 300 --keys 100 --value-bytes 1000000
  # Longer keys fill a large heap in less time.
  key_bytes=$(($1 * $1 / 1024))
  await 'keys fill the index up to NOSPACE' fill
  load --clients 64 --requests 500 --value-bytes 1000000

  auth_request enable '{}'
  for id in 1 1 2 2 3 3; do
    read_all "$id" &
    readers+=($!)
  done
  for reader in "${readers[@]}"; do
    # A member may refuse a response that it has no memory for.
    wait "$reader" || true
  done
  await 'a full member saves a backup' ctl 2 snapshot save "$work_dir/backup.db" 2>>"$work_dir/reads.log"
  kill_member 3
  start_limited 3
  await 'a full member restarts after a crash' is_ready 3
  for id in 1 2 3; do
    await "member $id serves all keys in one response" read_all "$id"
    if grep -qx 'oom_kill 0' "$(cgroup "$id")/$events_file"; then
      ok "the kernel has not killed member $id"
    else
      fail "the kernel has killed member $id"
    fi
  done
  printf '   %s keys; at most %s of %s MiB were anonymous memory\n' \
    "$(ctl 1 get '' --prefix --limit 1 --keys-only --write-out fields | sed -n 's/"Count" : //p')" \
    "$(sort -n "$work_dir/samples.txt" | tail -n 1)" "$1"
  stop_three
}

begin
trap clean_up EXIT
make_certificate
# shellcheck disable=SC2016 # The variables are those of the generated script.
printf '#!/bin/sh\necho $$ >"$CGROUP/cgroup.procs" && exec %q "$@"\n' "$balsa" >"$work_dir/limited"
chmod +x "$work_dir/limited"
[ $# -gt 0 ] || set -- 256 1024
for limit in "$@"; do
  check_limit "$limit"
done
