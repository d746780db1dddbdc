#!/usr/bin/env bash
# Moves from a running etcd to Balsa while somebody writes: a snapshot, three members that begin with it, `balsa migrate`,
# which is interrupted and continued, and the switch. Then both must have the same keys, history and leases.
#
#   tests/compatibility/etcdctl/migrate.sh
#
# Needs etcd and etcdctl (Debian: apt install etcd-server etcd-client).
set -euo pipefail

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
export ETCDCTL_API=3

ctl() {
  etcdctl --endpoints "$1" "${@:2}" 2>>"$folder/etcdctl.log"
}

# Everything that must be the same on both sides.
content() {
  ctl "$1" get --prefix '' -w json | sed -E 's/"header":\{[^}]*\},//'
  ctl "$1" lease list
  timeout 3 etcdctl --endpoints "$1" watch --prefix '' --rev "$first" || true
}

start_etcd() {
  take_port
  etcd_url=$host:$port
  take_port
  etcd --data-dir "$folder/etcd" --log-level error --listen-client-urls "http://$etcd_url" \
    --advertise-client-urls "http://$etcd_url" --listen-peer-urls "http://$host:$port" \
    >"$folder/etcd.log" 2>&1 9>&- &
  etcd=$!
  others=("$etcd")
  trap 'result=$?; kill "${others[@]}" 2>/dev/null || true; finish "$result"' EXIT
  await 'etcd serves' curl -sf -o "$folder/health" "http://$etcd_url/health"
}

# Writes until etcd refuses it, and leaves the number of the last put that was answered.
write_on() {
  local number=0 lease
  while ctl "$etcd_url" put "counter/$((number % 7))" "$number" >/dev/null; do
    echo "$number" >"$folder/last"
    number=$((number + 1))
    sleep 0.1
    case $((number % 10)) in
      3) printf '\nput pair/a %s\nput pair/b %s\n\n\n' "$number" "$number" | ctl "$etcd_url" txn >/dev/null ;;
      5) ctl "$etcd_url" del pair/a >/dev/null ;;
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
    "$balsa" snapshot restore "$folder/snapshot" --skip-revisions 0 --lease-grace 1h --data-dir "$folder/data-$id" --node-id "$id" \
      --listen-addr "$host:${peer_ports[$id]}" --set cluster.name=new --set "cluster.peers=$peers" 9>&-
    "$balsa" serve --exit-on-stdin-eof --data-dir "$folder/data-$id" --node-id "$id" \
      --listen-addr "$host:${peer_ports[$id]}" --http-port "${client_ports[$id]}" --set cluster.name=new \
      --set "cluster.peers=$peers" <"$folder/lifeline" >"$folder/member-$id.log" 2>&1 9>&- &
    pids[id]=$!
  done
  await 'Balsa serves the snapshot' curl -sf -o "$folder/health" "http://$(client 1)/health"
}

# For a subshell, which it replaces: a signal for that must reach the command.
migrate() {
  exec "$balsa" migrate --from "$etcd_url" -e "$(client 1),$(client 2),$(client 3)" "$@" 9>&-
}

begin
step 'Write to etcd, and take a snapshot meanwhile'
start_etcd
write_on &
writer=$!
others+=("$writer")
sleep 2
ctl "$etcd_url" snapshot save "$folder/snapshot" >/dev/null
first=$(ctl "$etcd_url" get x -w json | sed -E 's/.*"revision":([0-9]+).*/\1/')

step 'Begin with it'
restore_three

step 'Copy what etcd writes, stop in the middle, and go on'
migrate >"$folder/first.txt" 2>&1 &
copying=$!
others+=("$copying")
await 'Balsa has caught up' grep -q 'has caught up' "$folder/first.txt"
write_many
kill "$copying"
wait "$copying" || true
migrate --switch | tee "$folder/second.txt"
wait "$writer" || true

step 'Compare'
if ctl "$etcd_url" put late x >/dev/null; then wrong 'etcd takes puts'; else ok 'etcd now rejects puts'; fi
last=$(cat "$folder/last")
if [ "$(ctl "$(client 2)" get "counter/$((last % 7))" --print-value-only)" = "$last" ]; then
  ok "the last answered put is there, number $last"
else
  wrong "put $last is lost"
fi
content "$etcd_url" >"$folder/there"
content "$(client 3)" >"$folder/here"
if diff "$folder/there" "$folder/here" >"$folder/diff.log"; then
  ok "Balsa has what etcd has, $(wc -l <"$folder/here") lines"
else
  wrong 'Balsa has something else'
fi
if ctl "$(client 1)" put mine x >/dev/null; then ok 'Balsa takes writes'; else wrong 'Balsa takes no writes'; fi
