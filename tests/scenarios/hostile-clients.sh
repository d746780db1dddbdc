#!/usr/bin/env bash
# Clients that mean harm, and what others notice of them: three members serve an honest client while
# a few hundred bytes ask for as much work as they can.
#
# Needs a curl that speaks HTTP/2. Ends with 0 when every check passed, and stops what it started in
# any case. What it can be told by variables stands at the top of scripts/cluster.sh, and
# HONEST_SECONDS_MAX, how long a write of the honest client may take; 5 when not given.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"

keys=100000
keys_per_request=20000
honest_seconds_max=${HONEST_SECONDS_MAX:-5}

# The first members. More operations than usual, to fill the store with few requests.
start_one() {
  start_founder "$1" --set cluster.expected_voters=3 \
    --set "limits.txn_operations_max=$keys_per_request"
}

# --- requests in protobuf, as bytes

# Puts the head of a gRPC message before what is in a file: frame FILE
frame() {
  local size
  size=$(printf '%08x' "$(wc -c <"$1")")
  {
    printf '%b' "\\x00\\x${size:0:2}\\x${size:2:2}\\x${size:4:2}\\x${size:6:2}"
    cat "$1"
  } >"$1.grpc"
}

# A transaction that puts keys from a number on, with random values.
puts_from() {
  # shellcheck disable=SC2046 # Numbers are words: the format is used again for every three.
  printf '\x12\x18\x12\x16\x0a\x08%08d\x12\x0a%05d%05d' $(awk -v from="$1" -v count="$keys_per_request" \
    'BEGIN { srand(from + 1)
             for (i = 0; i < count; i++) print from + i, int(rand() * 1e5), int(rand() * 1e5) }')
}

# An operation of a transaction, again and again: repeat TIMES BYTES
repeat() {
  local i
  for ((i = 0; i < $1; i++)); do
    printf '%b' "$2"
  done
}

# All keys, sorted by value from the last one on, and only the first of them.
largest_value='\x12\x0e\x0a\x0c\x0a\x01\x00\x12\x01\x00\x18\x01\x28\x02\x30\x04'
everything='\x12\x08\x0a\x06\x0a\x01\x00\x12\x01\x00'
put_a_b='\x12\x08\x12\x06\x0a\x01a\x12\x01b'
# No value of all keys is "z".
all_compared='\x0a\x0e\x08\x03\x10\x03\x1a\x01\x00\x3a\x01z\x82\x04\x01\x00'

# Has a member carry out a transaction, and sets `status` and `answer`: txn ID FILE
txn() {
  local trailers
  trailers=$(curl --silent --noproxy '*' --max-time "$answer_seconds_max" --http2-prior-knowledge \
    --header 'content-type: application/grpc' --header 'te: trailers' --data-binary "@$2.grpc" \
    --dump-header - --output /dev/null "http://$(client "$1")/etcdserverpb.KV/Txn" 2>&1 9>&-) || true
  status=$(sed -n 's/^grpc-status: \([0-9]*\).*/\1/p' <<<"$trailers")
  answer=$(sed -n 's/^grpc-message: \(.*[^[:space:]]\).*/\1/p' <<<"$trailers")
}

fill() {
  local from
  for ((from = 0; from < keys; from += keys_per_request)); do
    puts_from "$from" >"$folder/puts"
    frame "$folder/puts"
    txn 1 "$folder/puts"
    expect 0 ''
  done
}

# --- the honest client

# Writes again and again until a file is there, and notes what took how long.
write_on() {
  while [ ! -e "$folder/enough" ]; do
    curl --silent --noproxy '*' --max-time "$answer_seconds_max" --data x --output /dev/null \
      --write-out '%{http_code} %{time_total}\n' "http://$(client 2)/kv/honest" 9>&- || true
  done >"$folder/honest.txt"
}

# Every write was answered, and soon.
expect_honest_writes() {
  local slow
  slow=$(awk -v max="$honest_seconds_max" '$1 != 200 || $2 > max' "$folder/honest.txt")
  if [ -s "$folder/honest.txt" ] && [ -z "$slow" ]; then
    ok "$(wc -l <"$folder/honest.txt" | tr -d ' ') writes of others were answered, the slowest in \
$(awk '$2 > max { max = $2 } END { print max }' "$folder/honest.txt") s"
  else
    wrong "writes of others failed, or took over $honest_seconds_max s: ${slow:-there were none}"
  fi
}

# Sends a transaction to each member in turn, and each time it must be refused: refused WHAT PATTERN
refused() {
  local id
  frame "$folder/hostile"
  printf '   %s, in %s bytes\n' "$1" "$(wc -c <"$folder/hostile" | tr -d ' ')"
  for id in 1 2 3 1 2 3; do
    txn "$id" "$folder/hostile"
    expect_like 3 "$2"
  done
}

# --- the story

begin

step 'A group with 100,000 small keys'
for id in 1 2 3; do start_one "$id"; done
await 'all agree on a leader' agree_on_a_leader
fill

step 'Transactions that ask for much work'
write_on &
honest=$!
{ repeat 127 "$largest_value"; repeat 1 "$put_a_b"; } >"$folder/hostile"
refused '127 sorted ranges and a write' 'too many keys'
repeat 128 "$largest_value" >"$folder/hostile"
refused '128 sorted ranges' 'too many keys'
repeat 128 "$everything" >"$folder/hostile"
refused '128 times everything' 'too many keys'
{ repeat 128 "$all_compared"; repeat 1 "$put_a_b"; } >"$folder/hostile"
refused 'all keys compared 128 times' 'too many keys'
{ repeat 2 "$largest_value"; repeat 1 "$put_a_b"; } >"$folder/modest"
frame "$folder/modest"
txn 3 "$folder/modest"
expect 0 ''
touch "$folder/enough"
wait "$honest"
expect_honest_writes

step 'The same entries are applied again after a restart'
kill_member 3
start_one 3
await 'member 3 has what was written' answers 3 /kv/read 200 '"value":"b"' --data '{"key":"a"}'
