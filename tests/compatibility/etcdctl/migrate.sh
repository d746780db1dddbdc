#!/usr/bin/env bash
# Migrates from a running etcd to Balsa while a client writes: take a snapshot, restore three members from it, run,
# interrupt and resume `balsa migrate`, and switch over. Both must then have the same keys, history and leases.
#
#   tests/compatibility/etcdctl/migrate.sh
#
# Needs etcd and etcdctl (Debian: apt install etcd-server etcd-client).
set -euo pipefail

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
export ETCDCTL_API=3

ctl() {
  etcdctl --endpoints "$1" "${@:2}" 2>>"$work_dir/etcdctl.log"
}

# Everything that must be the same on both sides.
content() {
  ctl "$1" get --prefix '' -w json | sed -E 's/"header":\{[^}]*\},//'
  ctl "$1" lease list | sort # It is in the order of expiry, which a migration does not keep.
  timeout 3 etcdctl --endpoints "$1" watch --prefix '' --rev "$first" || true
}

start_etcd() {
  take_port
  etcd_url=$host:$port
  take_port
  etcd --data-dir "$work_dir/etcd" --log-level error --listen-client-urls "http://$etcd_url" \
    --advertise-client-urls "http://$etcd_url" --listen-peer-urls "http://$host:$port" \
    >"$work_dir/etcd.log" 2>&1 9>&- &
  etcd=$!
  others=("$etcd")
  trap 'result=$?; kill "${others[@]}" 2>/dev/null || true; finish "$result"' EXIT
  await 'etcd serves' curl -sf -o "$work_dir/health" "http://$etcd_url/health"
}

# Writes until etcd rejects a put, and records the number of the last acknowledged one.
write_until_rejected() {
  local number=0 lease
  while ctl "$etcd_url" put "counter/$((number % 7))" "$number" >/dev/null; do
    echo "$number" >"$work_dir/last"
    number=$((number + 1))
    sleep 0.1
    case $((number % 10)) in
      3) printf '\nput both/a %s\nput both/b %s\n\n\n' "$number" "$number" | ctl "$etcd_url" txn >/dev/null ;;
      5) ctl "$etcd_url" del both/a >/dev/null ;;
      7)
        lease=$(ctl "$etcd_url" lease grant 600 | cut -d ' ' -f 2)
        ctl "$etcd_url" put --lease="$lease" "leased/$number" x >/dev/null
        [ $((number % 20)) -ne 7 ] || ctl "$etcd_url" lease revoke "$lease" >/dev/null
        ;;
    esac
  done
}

# More changes in one revision than a transaction may have.
write_many() {
  local number lease
  lease=$(ctl "$etcd_url" lease grant 600 | cut -d ' ' -f 2)
  for number in $(seq 100 164); do
    printf '\nput many/%s-1 x\nput many/%s-2 x\nput many/%s-3 x --lease=%s\nput many/%s-4 x --lease=%s\n\n\n' \
      "$number" "$number" "$number" "$lease" "$number" "$lease" | ctl "$etcd_url" txn >/dev/null
  done
  ctl "$etcd_url" lease revoke "$lease" >/dev/null
  ctl "$etcd_url" del --prefix many/ >/dev/null
}

restore_three() {
  local id other peers
  for id in 1 2 3; do
    peers=
    for other in 1 2 3; do
      [ "$other" = "$id" ] || peers+=${peers:+,}$other=$host:${peer_ports[$other]}
    done
    "$balsa" snapshot restore "$work_dir/snapshot" --keep-revisions --lease-grace 1h --data-dir "$work_dir/data-$id" --node-id "$id" \
      --listen-addr "$host:${peer_ports[$id]}" --set cluster.name=new --set "cluster.peers=$peers" 9>&-
    "$balsa" serve --exit-on-stdin-eof --data-dir "$work_dir/data-$id" --node-id "$id" \
      --listen-addr "$host:${peer_ports[$id]}" --http-port "${client_ports[$id]}" --set cluster.name=new \
      --set "cluster.peers=$peers" <"$work_dir/lifeline" >"$work_dir/member-$id.log" 2>&1 9>&- &
    pids[id]=$!
  done
  await 'Balsa serves the snapshot' curl -sf -o "$work_dir/health" "http://$(client 1)/health"
}

# Replaces the calling subshell, so that signals reach the command.
migrate() {
  exec "$balsa" migrate --from "$etcd_url" -e "$(client 1),$(client 2),$(client 3)" "$@" 9>&-
}

begin
step 'Write to etcd, and take a snapshot meanwhile'
start_etcd
write_until_rejected &
writer=$!
others+=("$writer")
sleep 2
ctl "$etcd_url" snapshot save "$work_dir/snapshot" >/dev/null
first=$(ctl "$etcd_url" get x -w json | sed -E 's/.*"revision":([0-9]+).*/\1/')

step 'Restore three members from it'
restore_three

step 'Replicate from etcd, interrupt, and resume'
migrate >"$work_dir/first.txt" 2>&1 &
copying=$!
others+=("$copying")
await 'Balsa has caught up' grep -q 'has caught up' "$work_dir/first.txt"
write_many
kill "$copying"
wait "$copying" || true
migrate --switch | tee "$work_dir/second.txt"
wait "$writer" || true

step 'Compare'
if ctl "$etcd_url" put late x >/dev/null; then fail 'etcd accepts puts'; else ok 'etcd now rejects puts'; fi
last=$(cat "$work_dir/last")
if [ "$(ctl "$(client 2)" get "counter/$((last % 7))" --print-value-only)" = "$last" ]; then
  ok "the last acknowledged put is present, number $last"
else
  fail "put $last is lost"
fi
content "$etcd_url" >"$work_dir/there"
content "$(client 3)" >"$work_dir/here"
if diff "$work_dir/there" "$work_dir/here" >"$work_dir/diff.log"; then
  ok "Balsa has what etcd has, $(wc -l <"$work_dir/here") lines"
else
  fail 'the contents differ'
fi
if ctl "$(client 1)" put mine x >/dev/null; then ok 'Balsa accepts writes'; else fail 'Balsa rejects writes'; fi
