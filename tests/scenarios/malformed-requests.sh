#!/usr/bin/env bash
# Requests that are none, over HTTP/1.1 and gRPC: each is refused in words, nothing of it is
# written, nothing behind it is read as a request, and the log stays short.
#
#   tests/scenarios/malformed-requests.sh
#
# Ends with 0 when every check passed. What it can be told by variables stands at the top of
# scripts/cluster.sh.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"

smuggled=$'POST /kv/smuggled HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\n1'

# Sends bytes as printf writes them, and a request behind them; waits for the end of the
# connection, and sets `answer` to what came until then.
send() {
  exec 3<>"/dev/tcp/$host/${client_ports[1]}"
  {
    # shellcheck disable=SC2059
    printf "$1"
    printf '%s' "$smuggled"
  } >&3
  answer=$(timeout "$deadline_seconds" cat <&3 | tr -d '\0\r') ||
    answer="the connection stays open: $answer"
  exec 3<&- 3>&-
}

# Refused with a status: refuses WHAT STATUS BYTES
refuses() {
  send "$3"
  if [[ $answer == "HTTP/1.1 $2 "* ]] && [[ $answer != *HTTP/1.1*HTTP/1.1\ 200* ]]; then
    ok "$1 is $2, and the end of the connection"
  else
    wrong "$1 is not $2: $answer"
  fi
}

# A key still has the value: has KEY BASE64
has() {
  ask 1 "/kv/$1"
  expect 200 "{\"value\":\"$2\"}"
}

http() {
  local head='POST /kv/k HTTP/1.1\r\nHost: x\r\n'
  local chunked=$head'Transfer-Encoding: chunked\r\n'
  step 'Bodies and headers that can be read in two ways'
  refuses 'a broken chunk' 400 "$chunked"'\r\n5\r\nhello\r\nZZ\r\n'
  refuses 'a length beside chunks' 400 "$chunked"'Content-Length: 5\r\n\r\n5\r\nhello\r\n0\r\n\r\n'
  refuses 'a second length' 400 "$head"'Content-Length: 5\r\nContent-Length: 6\r\n\r\nhello'
  refuses 'a length with a sign' 400 "$head"'Content-Length: +5\r\n\r\nhello'
  refuses 'a header of two lines' 400 "$head"'X: a\r\n Content-Length: 5\r\n\r\nhello'
  refuses 'a blank before a colon' 400 "$head"'Content-Length : 5\r\n\r\nhello'
  refuses 'an unknown coding' 501 \
    "$head"'Transfer-Encoding: gzip, chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n'
  refuses 'a second Host' 400 "$head"'Host: y\r\nContent-Length: 5\r\n\r\nhello'
  has k bWluZQ==
  ask 1 /kv/smuggled
  expect 404 "{\"error\":\"Key 'smuggled' not found\"}"
}

texts() {
  step 'Texts that are none'
  post 1 /kv/write '{"key":"\ud800","value":"x"}'
  expect_like 400 'half of a surrogate pair'
  post 1 /kv/write '{"key":"k","value":"x"'
  expect_like 400 'malformed JSON'
  ask 1 /kv/%ff --data x
  expect_like 400 'percent-encoding'
  has '%3F' dGhlaXJz
  has k bWluZQ==
}

# Sends a gRPC message of one byte that is no protobuf, and sets `answer`.
call() {
  printf '\0\0\0\0\1\377' >"$folder/message"
  ask 1 /etcdserverpb.KV/Put --http2-prior-knowledge --include --header 'te: trailers' \
    --header 'content-type: application/grpc' --data-binary "@$folder/message"
}

grpc() {
  local i before after
  step 'gRPC messages that are no protobuf'
  before=$(wc -l <"$folder/member-1.log")
  for i in {1..20}; do call; done
  # grpc-status 3 is INVALID_ARGUMENT.
  if [[ $answer =~ grpc-status:\ 3 ]]; then
    ok "they are answered with INVALID_ARGUMENT"
  else
    wrong "they are not answered with INVALID_ARGUMENT: $status $answer"
  fi
  after=$(wc -l <"$folder/member-1.log")
  if [ $((after - before)) -le 2 ]; then
    ok "20 of them cost $((after - before)) lines of log"
  else
    wrong "20 of them cost $((after - before)) lines of log"
  fi
}

begin
start 1 --set cluster.bootstrap=true
await 'member 1 leads' find_leader
ask 1 /kv/k --data mine
expect_like 200 updated
ask 1 /kv/%3F --data theirs
expect_like 200 updated
http
texts
if curl --version | grep -q HTTP2; then grpc; else printf '   curl has no HTTP/2: no gRPC\n'; fi
