#!/usr/bin/env bash
# Runs `etcdctl watch` with its options against two servers, and shows where the output differs.
#
#   tests/compatibility/etcdctl/watch.sh ETCD_URL BALSA_URL      such as http://127.0.0.1:12379 http://127.0.0.1:2379
#
# Both must be empty: revisions are compared, too. Ids of clusters and members, and terms, are not.
set -uo pipefail
[ $# = 2 ] || { sed -n '2,6s/^# \{0,1\}//p' "$0"; exit 2; }
export ETCDCTL_API=3
work=${KEEP_IN:-$(mktemp -d)}
[ -n "${KEEP_IN:-}" ] || trap 'rm -rf "$work"' EXIT

# Waits until a command succeeds, half a minute at most.
await() { for _ in $(seq 300); do "$@" >/dev/null 2>&1 && return; sleep 0.1; done; echo "timed out: $*" >&2; return 1; }

watchers() { curl -s "$url/metrics" | awk '/^(etcd_debugging_mvcc_watcher_total|watch_watchers)[ {]/ {n = $NF} END {print n + 0}'; }
has_watchers() { [ "$(watchers)" -ge "$1" ]; }
has_none() { [ "$(watchers)" -eq 0 ]; }

# observe NAME WATCHERS MARK "WRITES" ARGUMENTS...: runs `etcdctl watch ARGUMENTS`, writes, and records the output up to MARK.
observe() {
  local name=$1 count=$2 mark=$3 writes=$4; shift 4
  etcdctl --endpoints "$url" watch "$@" >"$out/$name" 2>"$out/$name.err" &
  local pid=$!
  await has_watchers "$count"
  eval "$writes"
  await grep -q -- "$mark" "$out/$name" "$out/$name.err"
  kill "$pid" 2>/dev/null; wait "$pid" 2>/dev/null
  await has_none
}

# The same in interactive mode: two watches on one stream.
observe_interactive() {
  rm -f "$work/typed"; mkfifo "$work/typed"
  etcdctl --endpoints "$url" watch -i <"$work/typed" >"$out/typed" 2>"$out/typed.err" &
  local pid=$!
  exec 3>"$work/typed"
  echo 'watch i' >&3; await has_watchers 1
  echo 'watch --prefix --prev-kv k' >&3; await has_watchers 2
  echo 'progress' >&3; await grep -q progress "$out/typed"
  put k1 1; await grep -q k1 "$out/typed"
  put i last; await grep -q last "$out/typed"
  kill "$pid" 2>/dev/null; wait "$pid" 2>/dev/null
  exec 3>&-
  await has_none
}

put() { etcdctl --endpoints "$url" put "$1" "$2" >/dev/null; }
del() { etcdctl --endpoints "$url" del "$@" >/dev/null; }

scenario() {
  url=$1 out=$2; mkdir "$out"
  observe key 1 last 'put a 1; put b 1; del a; put a last' a
  observe prefix 1 last 'put ab 1; put b 1; del a --prefix; put ac last' --prefix a
  observe previous 1 last 'put a 1; put a 2; del a; put a last' --prev-kv a
  observe range 1 last 'put b 1; put c 1; put bb last' b c
  observe everything 1 last 'put b 1; put z last' --prefix ""
  observe from-a-revision 0 last 'put a last' --rev 2 --prev-kv a
  observe json 1 'bGFzdA==' 'put j 1; put j 2; del j; put j last' -w json --prev-kv j
  observe fields 1 last 'put f 1; put f last' -w fields --prev-kv f
  observe executes 1 last 'put x 1; put x last' x -- sh -c 'env | grep ^ETCD_WATCH | sort'
  observe empty-range 0 . '' z a
  observe_interactive
  etcdctl --endpoints "$url" compaction 20 >/dev/null
  observe compacted 0 . '' --rev 5 a
}

scenario "$1" "$work/etcd"
scenario "$2" "$work/balsa"
for each in "$work"/*/json; do sed -i -E 's/"(cluster_id|member_id|raft_term)":[0-9]+,?//g' "$each"; done
for each in "$work"/*/fields; do sed -i -E '/"(ClusterID|MemberID|RaftTerm)"/d' "$each"; done
if diff -r "$work/etcd" "$work/balsa"; then
  echo "identical output for $(ls "$work/etcd" | grep -vc err) commands"
else
  exit 1
fi
