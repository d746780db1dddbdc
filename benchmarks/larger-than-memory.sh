#!/usr/bin/env bash
# One member with its pairs in RocksDB holds twenty times as much as its heap. It is filled, written and read,
# asked for too much, loses large values, is killed and started again. Ends with 0 if it survives and has all keys.
#
#   benchmarks/larger-than-memory.sh
#
# MIB (10240) and HEAP (512m) come from the environment. Values have 8 KiB. Needs four times MIB on the disk.
# Everything it starts it ends, and its data goes with it.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"

keys=$((${MIB:-10240} * 128))
size=1
client=127.0.0.1:24700
load=(--keys "$keys" --value-bytes 8192 --timeout 60s --endpoints "$client")

start() {
  BALSA_JAVA_OPTS=-Xmx${HEAP:-512m} log_level=info start_balsa "$tree/balsa" 24700 storage.engine=rocksdb
  await_group "$client" 900
}

# expect WORDS METHOD FIELDS: asks about all keys.
expect() {
  curl --silent --noproxy '*' --data "{\"key\":\"AA==\",\"range_end\":\"AA==\",$3}" \
    --output "$scratch/answer" "http://$client/v3/kv/$2" || true
  grep -q "$1" "$scratch/answer" || { tail -c 2000 "$scratch/answer" "$data"/*.log >&2; return 1; }
  echo "$2 $3: $1"
}

# post PATH BODY …: sends these requests at once, and each again until it is answered with 200.
post() {
  local path=$1 body requests=()
  shift
  for body in "$@"; do
    requests+=(--next --silent --fail --noproxy '*' --retry 100 --retry-all-errors --retry-delay 1
      --output /dev/null --data "$body" "http://$client/v3/$path")
  done
  curl --parallel --parallel-immediate --parallel-max 300 --no-progress-meter "${requests[@]:1}"
}

# Twice the heap in values of 1 MB: half of them end with a lease, and the others are deleted at once.
remove_large_values() {
  local number key value deletions=()
  value=$(head -c 1000000 /dev/urandom | base64 --wrap 0)
  post lease/grant '{"ID":7,"TTL":3600}'
  for number in $(seq 1000); do
    key=$(printf 'large-%s' "$number" | base64)
    printf '{"key":"%s","value":"%s","lease":%s}' "$key" "$value" $((number % 2 * 7)) >"$scratch/put"
    post kv/put "@$scratch/put"
    [ $((number % 2)) = 1 ] || deletions+=("{\"key\":\"$key\"}")
  done
  post kv/deleterange "${deletions[@]}"
  post lease/revoke '{"ID":7}'
  echo 'wrote and removed 1,000 values of 1 MB'
}

install_rocksdb
start
SECONDS=0
"$tree/balsa" bench get "${load[@]}" --requests 1 --warmup 0s >/dev/null || true
echo "filled in $SECONDS s"
expect "\"count\":\"$keys\"" range '"limit":100000,"keys_only":true'
expect 'response is too large' range '"limit":0'
expect 'delete smaller ranges' deleterange '"prev_kv":false'
cost puts "${members[0]}" put "${load[@]}" --clients 16 --duration 20s
cost gets "${members[0]}" get "${load[@]}" --clients 16 --no-fill
remove_large_values
grep -h 'snapshot' "$data"/*.log || true
du -sh "$data"/*/*/
kill -KILL "${members[0]}"
wait "${members[0]}" 2>/dev/null || true
members=() SECONDS=0
start
echo "started again in $SECONDS s"
expect "\"count\":\"$keys\"" range '"count_only":true'
