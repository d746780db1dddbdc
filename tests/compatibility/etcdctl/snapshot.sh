#!/usr/bin/env bash
# Moves data from Balsa to etcd and back: etcdctl saves a snapshot of Balsa, etcd serves it, etcdctl saves one there, and
# Balsa serves that, restored by either tool. Each time the keys, their history, leases and watches must be the same.
#
#   tests/compatibility/etcdctl/snapshot.sh
#
# Needs etcd and etcdctl (Debian: apt install etcd-server etcd-client).
set -euo pipefail

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
export ETCDCTL_API=3

ctl() {
  etcdctl --endpoints "$url" "$@" 2>>"$work_dir/etcdctl.log"
}

# Everything that must be the same everywhere.
content() {
  ctl get --prefix '' -w json | sed -E 's/"header":\{[^}]*\},//'
  ctl get --prefix '' --rev 9 -w json | sed -E 's/"header":\{[^}]*\},//'
  ctl get k1 --rev 7
  ctl lease list
  timeout 3 etcdctl --endpoints "$url" watch --prefix '' --rev 8 || true
}

fill() {
  local number lease
  for number in 1 2 3 4 5 6; do ctl put "k$number" "v$number"; done
  ctl put k1 again
  ctl del k2
  printf '\nput t1 x\nput t2 y\ndel k3\n\n\n' | ctl txn
  lease=$(ctl lease grant 6000 | cut -d ' ' -f 2)
  ctl put --lease="$lease" leased x
  head -c 200000 /dev/zero | tr '\0' z | ctl put large
  ctl compact 7
}

compare() {
  content >"$work_dir/$1"
  if diff "$work_dir/balsa" "$work_dir/$1"; then
    ok "$2, $(wc -l <"$work_dir/$1") lines"
  else
    fail "$2"
  fi
}

begin
start_three
url=$(client 1)
step 'Save a snapshot of Balsa'
fill >/dev/null
content >"$work_dir/balsa"
ctl snapshot save "$work_dir/of-balsa"
ctl snapshot status "$work_dir/of-balsa"

step 'Serve it with etcd'
ctl snapshot restore "$work_dir/of-balsa" --data-dir "$work_dir/etcd"
take_port
url=$host:$port
take_port
etcd --data-dir "$work_dir/etcd" --log-level error --listen-client-urls "http://$url" \
  --advertise-client-urls "http://$url" --listen-peer-urls "http://$host:$port" \
  >"$work_dir/etcd.log" 2>&1 9>&- &
etcd=$!
trap 'result=$?; kill "$etcd"; finish "$result"' EXIT
await 'etcd serves' curl -sf -o "$work_dir/health" "http://$url/health"
compare etcd-content 'etcd has what Balsa had'
ctl snapshot save "$work_dir/of-etcd"

step 'Serve that with Balsa'
"$balsa" restore "$work_dir/of-etcd" --keep-revisions --data-dir "$work_dir/again" \
  --listen-addr "$host:0" --set cluster.name=again 9>&-
take_port
url=$host:$port
"$balsa" serve --exit-on-stdin-eof --data-dir "$work_dir/again" --listen-addr "$host:0" --http-port "$port" \
  --set cluster.name=again <"$work_dir/lifeline" >"$work_dir/again.log" 2>&1 9>&- &
await 'Balsa serves' curl -sf -o "$work_dir/health" "http://$url/health"
compare again-content 'Balsa has what etcd had'

step 'Serve it from the directory that etcdctl restores'
ctl snapshot restore "$work_dir/of-etcd" --data-dir "$work_dir/restored"
take_port
url=$host:$port
take_port
"$balsa" etcd --data-dir "$work_dir/restored" --listen-client-urls "http://$url" \
  --advertise-client-urls "http://$url" --listen-peer-urls "http://$host:$port" >"$work_dir/restored.log" 2>&1 9>&- &
pids[4]=$!
await 'Balsa serves' curl -sf -o "$work_dir/health" "http://$url/health"
# The snapshot descends from one of Balsa, so this is a restore, which drops the history.
if [ "$(ctl get --prefix '' -w json | sed -E 's/"header":\{[^}]*\},//')" = "$(head -n 1 "$work_dir/balsa")" ]; then
  ok 'Balsa has the keys that etcd had'
else
  fail 'Balsa has the keys that etcd had'
fi

step 'Reject the directory that etcd has run on'
kill -STOP "$etcd"
checksums() { find "$work_dir/etcd" -type f -exec cksum {} + | sort; }
before=$(checksums)
if ! message=$(timeout "$deadline_seconds" "$balsa" etcd --data-dir "$work_dir/etcd" 2>&1 9>&-) &&
  [[ $message = *'etcdctl snapshot save'* && $(checksums) = "$before" ]]; then
  ok 'it is untouched, and the error says how to migrate it'
else
  fail "the directory was changed, or the error is: $message"
fi
kill -CONT "$etcd"
