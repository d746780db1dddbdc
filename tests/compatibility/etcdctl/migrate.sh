#!/usr/bin/env bash
# Migrates from a three-member etcd with authentication to an empty Balsa, while 64 clients write without a pause. A member
# of each cluster is killed, and `balsa migrate` is interrupted and resumed. Both must then have the same keys, history and
# leases.
#
#   tests/compatibility/etcdctl/migrate.sh
#
# Needs etcd and etcdctl (Debian: apt install etcd-server etcd-client).
set -euo pipefail

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
export ETCDCTL_API=3

ctl() {
  etcdctl --user root:secret --dial-timeout 30s --command-timeout 30s --endpoints "$1" "${@:2}" 2>>"$work_dir/etcdctl.log"
}

old() { ctl "$survivors" "$@" >/dev/null; }

# Everything that must be the same on both sides.
content() {
  ctl "$1" get --prefix '' -w json | sed -E 's/"header":\{[^}]*\},//'
  ctl "$1" lease list | sort # It is in the order of expiry, which a migration does not keep.
  ctl "$1" endpoint hashkv -w json | grep -oE '"(revision|hash|compact_revision)":-?[0-9]+'
}

start_etcd() {
  local id cluster='' clients=() peers=()
  for id in 0 1 2; do
    take_port
    clients+=("$host:$port")
    take_port
    peers+=("http://$host:$port")
    cluster+=${cluster:+,}e$id=${peers[id]}
  done
  for id in 0 1 2; do
    etcd --name "e$id" --data-dir "$work_dir/etcd-$id" --log-level error --bcrypt-cost 4 \
      --election-timeout 3000 --initial-cluster "$cluster" \
      --listen-client-urls "http://${clients[id]}" --advertise-client-urls "http://${clients[id]}" \
      --listen-peer-urls "${peers[id]}" --initial-advertise-peer-urls "${peers[id]}" >"$work_dir/etcd-$id.log" 2>&1 9>&- &
    others+=($!)
  done
  survivors=${clients[1]},${clients[2]}
  etcd_urls=${clients[0]},$survivors
  await 'etcd serves' curl -sf -o "$work_dir/health" "http://${clients[1]}/health"
  old user add root:secret
  old role add root
  old user grant-role root root
  old auth enable
}

# Transactions, deletions and leases, until etcd rejects them.
write_until_rejected() {
  local number=0 lease
  until grep -q 'corrupt cluster' "$work_dir/etcdctl.log"; do
    number=$((number + 1))
    printf '\nput both/a %s\nput both/b %s\n\n\n' "$number" "$number" | old txn || continue
    old del both/a || continue
    lease=$(ctl "$survivors" lease grant 600 | cut -d ' ' -f 2) || continue
    old put --lease="$lease" "leased/$number" x || continue
    [ $((number % 2)) = 0 ] || old lease revoke "$lease" || continue
  done
}

# Replaces the calling subshell, so that signals reach the command.
migrate() {
  ETCDCTL_USER=root:secret exec "$balsa" migrate --from "$etcd_urls" -e "$(client 1),$(client 2),$(client 3)" \
    --temp-dir "$work_dir" --max-pause 30s "$@" 9>&-
}

revision() { ctl "$1" get x -w json | sed -E 's/.*"revision":([0-9]+).*/\1/'; }
has_reached() { [ "$(revision "$1")" -ge "$2" ]; }

begin
others=()
trap 'result=$?; kill -9 "${others[@]}" 2>/dev/null || true; finish "$result"' EXIT
start_three

step 'Write to etcd, and compact it'
start_etcd
write_until_rejected 9>&- &
writer=$!
others+=("$writer")
"$balsa" bench put --clients 64 --keys 1000 --warmup 0s --duration 1h --timeout 60s --user root:secret -e "$survivors" \
  >"$work_dir/bench.log" 2>&1 9>&- &
load=$!
others+=("$load")
await 'etcd has 3,000 revisions' has_reached "$survivors" 3000
old compact 2000

step 'Copy it, and kill the member that is in use on each side'
migrate >"$work_dir/first.log" 2>&1 &
copying=$!
others+=("$copying")
await 'Balsa has caught up' grep -q 'has caught up' "$work_dir/first.log"
kill -9 "${others[0]}"
kill_member 1
await 'the copy goes on' has_reached "$(client 2)" $(($(revision "$survivors") + 1000))

step 'Interrupt, resume and switch'
kill "$copying"
wait "$copying" || true
cat "$work_dir/first.log"
migrate --switch >"$work_dir/second.log" 2>&1 &
switching=$!
others+=("$switching")
await 'it has switched' grep -q 'keeping the leases alive' "$work_dir/second.log"
cat "$work_dir/second.log"
kill "$load" "$switching"
wait "$writer" "$switching" || true

step 'Compare'
if old put late x; then fail 'etcd accepts puts'; else ok 'etcd now rejects puts'; fi
if grep -q 'checksums match' "$work_dir/second.log"; then ok 'it compared checksums'; else fail 'it compared no checksums'; fi
old alarm disarm # So that it serves reads again.
content "${survivors%,*}" >"$work_dir/there"
content "$(client 3)" >"$work_dir/here"
if diff "$work_dir/there" "$work_dir/here" >"$work_dir/diff.log"; then
  ok "Balsa has what etcd has, up to revision $(revision "$(client 3)")"
else
  fail 'the contents differ'
fi
if ctl "$(client 2)" put mine x >/dev/null; then ok 'Balsa accepts writes'; else fail 'Balsa rejects writes'; fi
