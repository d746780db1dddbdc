#!/usr/bin/env bash
# Runs `etcdctl lock` and `etcdctl elect` against two servers, in the same queues as clients of the lock and election
# services. Shows where the servers differ.
#
#   tests/compatibility/etcdctl/lock.sh ETCD_URL BALSA_URL      such as http://127.0.0.1:12379 http://127.0.0.1:2379
#
# Both must be empty. Lease ids are not compared.
set -muo pipefail # With job control, processes in the background receive SIGINT.
[ $# = 2 ] || { sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 2; }
export ETCDCTL_API=3
work=${KEEP_IN:-$(mktemp -d)}
[ -n "${KEEP_IN:-}" ] || trap 'rm -rf "$work"' EXIT

# Waits until a command succeeds, half a minute at most.
await() { for _ in $(seq 300); do "$@" >/dev/null 2>&1 && return; sleep 0.1; done; echo "timed out: $*" >&2; return 1; }

ctl() { etcdctl --endpoints "$url" "$@"; }
keys() { ctl get --prefix "$1/" --keys-only | grep -c .; }
has_keys() { [ "$(keys "$1")" -eq "$2" ]; }
base64() { printf %s "$1" | command base64; }
# call PATH FIELD VALUE...: a request to a service, whose values are in Base64.
call() {
  local path=$1 body; shift
  body=$(while [ $# -gt 0 ]; do printf '"%s":"%s",' "$1" "$(base64 "$2")"; shift 2; done)
  curl -sS -m 60 "$url/v3/$path" -d "{${body%,}}"
}
field() { sed -E "s/.*\"$1\":\"([^\"]*)\".*/\1/" | command base64 -d; }

locks() {
  ctl lock a -- sh -c 'exit 7'; echo "exit code $?"
  ctl lock a -- sh -c 'echo "$ETCD_LOCK_KEY" | cut -d/ -f1; [ "$ETCD_LOCK_REV" -gt 1 ] && echo has a revision'
  # Three clients: etcdctl holds the lock, a client of the lock service waits, and then another etcdctl.
  ctl lock a -- sh -c "echo first has it; while [ ! -e '$out/go' ]; do sleep 0.1; done" & await has_keys a 1
  { call lock/lock name a | field key >"$out/key"; echo second has it; } & await has_keys a 2
  ctl lock a -- echo third has it & await has_keys a 3
  touch "$out/go"; await test -s "$out/key"
  sleep 0.5; keys a
  call lock/unlock key "$(cat "$out/key")" >/dev/null
  wait
  keys a
}

elections() {
  etcdctl --endpoints "$url" elect e one >"$out/one" & local one=$!
  await grep -q one "$out/one"
  etcdctl --endpoints "$url" elect -l e >"$out/seen" & local seen=$!
  await grep -q one "$out/seen"
  { call election/campaign name e value two >/dev/null; echo two leads; } >"$out/two" & local two=$!
  await has_keys e 2
  call election/leader name e | field value; echo
  kill -INT "$one"; wait "$one"; echo "exit code $?"; wait "$two"; cat "$out/two"
  await grep -q two "$out/seen"
  call election/leader name e | field value; echo
  kill -INT "$seen"; wait "$seen"
  grep -v / "$out/seen"
}

scenario() {
  url=$1 out=$2; mkdir "$out"
  { locks; elections; } >"$out/all" 2>&1
}

scenario "$1" "$work/etcd"
scenario "$2" "$work/balsa"
if diff "$work/etcd/all" "$work/balsa/all"; then
  echo "identical output, $(wc -l <"$work/etcd/all") lines"
else
  exit 1
fi
