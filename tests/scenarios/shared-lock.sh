#!/usr/bin/env bash
# Clients share a lock while leaders, holders and waiting clients die. One holds it at a time, and the
# others get it after that.
#
# Ends with 0 when every check passed, and stops what it started in any case. What it can be told by
# variables stands at the top of scripts/cluster.sh.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"

clients=5
# How often the lock changes hands after each fault.
turns=15
# "lock" in Base64.
name=bG9jaw==
workers=()

main() {
  begin
  found_a_group
  for id in $(seq "$clients"); do
    work "$id" 9>&- &
    workers+=($!)
  done
  await_turns "Clients share the lock"
  lose_the_leader
  lose_a_holder
  lose_a_waiting_client
  end_work
}

found_a_group() {
  local id
  step "Three members found a group"
  for id in 2 3 1; do
    start_founder "$id"
  done
  await "they agree on a leader" agree_on_a_leader
}

# Asks one member after the other until one answers: insist_anywhere FIRST PATH BODY
insist_anywhere() {
  local id=$1 until=$((SECONDS + deadline_seconds))
  until answers "$id" "$2" 200 . --data "$3"; do
    id=$((id % members + 1))
    [ "$SECONDS" -lt "$until" ] || give_up "no answer to $2 $3: $status $answer"
    sleep "$look_seconds"
  done
}

# Gets the lock, holds it for a moment, and gives it away, until somebody ends it.
work() {
  local lease=$((1000 + $1)) first=$(($1 % members + 1)) key token
  look_answer_seconds_max=$answer_seconds_max
  trap - EXIT
  insist_anywhere "$first" /v3/lease/grant "{\"ID\":$lease,\"TTL\":600}"
  while [ ! -e "$folder/enough" ]; do
    insist_anywhere "$first" /v3/election/campaign "{\"name\":\"$name\",\"lease\":$lease}"
    key=$(field key) token=$(field rev)
    mkdir "$folder/held" 2>/dev/null || echo "$token" >>"$folder/overlaps"
    echo "$token" >>"$folder/tokens"
    rmdir "$folder/held" 2>/dev/null || true
    insist_anywhere "$first" /v3/lock/unlock "{\"key\":\"$key\"}"
  done
}

count() {
  wc -l <"$folder/tokens"
}

have_turned() {
  [ -e "$folder/tokens" ] && [ "$(count)" -ge "$1" ]
}

await_turns() {
  local before=0
  [ ! -e "$folder/tokens" ] || before=$(count)
  step "$1"
  await "the lock changes hands" have_turned $((before + turns))
}

lose_the_leader() {
  local lost
  await "they agree on a leader" agree_on_a_leader
  lost=$leader
  kill_member "$lost"
  await_turns "Without the leader"
  start "$lost" --set "cluster.peers=$(others "$lost" 1 2 3)"
}

# It never gives the lock away, and its lease is not renewed.
lose_a_holder() {
  insist_anywhere 1 /v3/lease/grant '{"ID":7,"TTL":15}'
  insist_anywhere 1 /v3/lock/lock "{\"name\":\"$name\",\"lease\":7}"
  await_turns "A client dies that holds the lock"
}

lose_a_waiting_client() {
  local waiting
  insist_anywhere 2 /v3/lease/grant '{"ID":8,"TTL":15}'
  curl --silent "http://$(client 2)/v3/lock/lock" --data "{\"name\":\"$name\",\"lease\":8}" >/dev/null 9>&- &
  waiting=$!
  sleep "$look_seconds"
  kill -9 "$waiting" 2>/dev/null || true # It may have got the lock already: then its lease ends.
  wait "$waiting" 2>/dev/null || true
  await_turns "A client dies that waits for the lock"
}

end_work() {
  local worker
  step "Everybody stops"
  touch "$folder/enough"
  for worker in "${workers[@]}"; do
    if wait "$worker"; then ok "a client got an answer each time"; else wrong "a client got none"; fi
  done
  if [ -e "$folder/overlaps" ]; then wrong "two held the lock"; else ok "one held the lock at a time"; fi
  if sort -nuc "$folder/tokens" 2>/dev/null; then
    ok "each of $(count) fencing tokens was higher than the one before"
  else
    wrong "a fencing token was not higher than the one before"
  fi
}

main
