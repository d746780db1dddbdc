# A member with the RocksDB engine and twenty times more data than heap
#
# Fills the store with values of 8 KiB, writes and reads, sends oversized requests, deletes large values, then kills and
# restarts the member. Exits with 0 if the member survives with all its keys. Needs four times the store's size on disk.

option mib 10240 'size of the store'
option heap 512m "the member's maximum heap"

# expect TEXT METHOD FIELDS: sends a request for all keys, and checks that the response contains TEXT.
expect() {
  http --data "{\"key\":\"AA==\",\"range_end\":\"AA==\",$3}" --output "$scratch/response" "http://$client/v3/kv/$2" || true
  grep -q "$1" "$scratch/response" || {
    tail -c 2000 "$scratch/response" "$data"/*.log >&2
    fail "expected '$1' in the response"
  }
  echo "$2 $3: $1"
}

# post PATH BODY...: sends these requests concurrently, and retries each until it succeeds.
post() {
  local path=$1 body requests=()
  shift
  for body in "$@"; do
    requests+=(--next --silent --fail --noproxy '*' --retry 100 --retry-all-errors --retry-delay 1
      --output /dev/null --data "$body" "http://$client/v3/$path")
  done
  curl --parallel --parallel-immediate --parallel-max 300 --no-progress-meter "${requests[@]:1}"
}

# Writes 1,000 values of 1 MB. Half are deleted by revoking their lease, and half by concurrent requests.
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

main() {
  local keys=$((opt[mib] * 128)) load
  size=1 client=127.0.0.1:$port
  load=(--keys "$keys" --value-bytes 8192 --endpoints "$client")
  build_balsa
  log_level=info start_balsa "$port" storage.engine=rocksdb "-Xmx${opt[heap]}"
  await_ready "$client"
  SECONDS=0
  fill "${load[@]}" || true
  echo "filled in $SECONDS s"
  expect "\"count\":\"$keys\"" range '"limit":100000,"keys_only":true'
  expect 'response is too large' range '"limit":0'
  expect 'delete smaller ranges' deleterange '"prev_kv":false'
  cost puts "${members[0]}" put "${load[@]}" --timeout 60s --clients 16 --duration 20s
  cost gets "${members[0]}" get "${load[@]}" --timeout 60s --clients 16 --no-fill
  remove_large_values
  grep -h 'snapshot' "$data"/*.log || true
  du -sh "$data"/*/*/
  stop_member 0 KILL
  SECONDS=0
  restart_member 0
  await_ready "$client" 900
  echo "restarted in $SECONDS s"
  expect "\"count\":\"$keys\"" range '"count_only":true'
}
