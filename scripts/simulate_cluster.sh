#!/usr/bin/env bash
# A leader crash: three statically configured members elect a leader, which accepts writes and is
# killed. The new leader has every acknowledged write and accepts more. The killed member restarts
# as a follower and catches up.
#
# Uses /kv, /status, /state and /ready (docs/use/api.md) with curl. Exits with 0 if every check
# passes, and always stops what it started. cluster.sh lists the environment variables.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

writes=8

# Starts an initial member. Member 1 bootstraps the cluster.
start_one() {
  start_initial "$1" --set cluster.expected_voters=3
}

# Writes consecutive keys through a member: set_keys ID FROM
set_keys() {
  local i
  for ((i = $2; i < $2 + writes; i++)); do
    set_key "$1" "key-$i" "value-$i"
  done
}

# A put is idempotent, so it is retried during a leader change.
set_key() {
  await "member $1 has set $2 to $3" responds "$1" "/kv/$2" 200 \
    "^\\{\"message\":\"Key '$2' updated successfully\"\\}\$" --data "$3"
}

# A member returns the value of each of the first keys: reads_keys ID COUNT
reads_keys() {
  local i
  for ((i = 0; i < $2; i++)); do
    responds "$1" /kv/read 200 "^\\{\"Ok\":\\{\"value\":\"value-$i\"\\}\\}\$" \
      --data "{\"key\":\"key-$i\"}" || return 1
  done
}

await_keys_everywhere() {
  local id
  for id in "${!pids[@]}"; do
    await "member $id is ready for linearizable reads" responds "$id" /ready 200 '"ready":true'
    await "member $id has all $1 values" reads_keys "$id" "$1"
  done
}

# Exactly one leads, the others follow, and all are in one term: a condition for await.
one_leads() {
  local id role
  agree_on_a_leader || return 1
  term=$(field current_term)
  for id in "${!pids[@]}"; do
    role=Follower
    [ "$id" != "$leader" ] || role=Leader
    responds "$id" /status 200 \
      "^\\{\"node_id\":$id,\"role\":\"$role\",\"term\":$term,\"applied_index\":[0-9]" || return 1
  done
}

await_leader() {
  await 'one member leads, the others follow, in one term' one_leads
  printf '   member %s leads in term %s\n' "$leader" "$term"
}

elect() {
  step 'Start three members that elect a leader'
  for id in 1 2 3; do
    start_one "$id"
  done
  for id in 1 2 3; do
    await "member $id responds" responds "$id" /healthz 200 '^ok$'
  done
  await_leader
}

use() {
  step "Write $writes values through the leader, and change one through another member"
  set_keys "$leader" 0
  await_keys_everywhere "$writes"
  set_key $((leader % 3 + 1)) gone soon
  fetch "$leader" /kv/gone
  expect 200 '{"value":"c29vbg=="}'
  await 'a key is deleted' responds $((leader % 3 + 1)) /kv/gone 200 \
    "^\\{\"message\":\"Key 'gone' deleted successfully\"\\}\$" --request DELETE
  fetch "$leader" /kv/gone
  expect 404 "{\"error\":\"Key 'gone' not found\"}"
}

crash() {
  step 'The leader crashes (kill -9), and the other two elect another one'
  await_leader
  crashed=$leader
  old_term=$term
  kill_member "$crashed"
  await_leader
  if [ "$leader" != "$crashed" ] && [ "$term" -gt "$old_term" ]; then
    ok "another member leads, in a later term ($term after $old_term)"
  else
    fail "member $leader leads in term $term, after member $crashed in term $old_term"
  fi

  step 'Every acknowledged write is present, and more writes succeed'
  await_keys_everywhere "$writes"
  set_keys "$leader" "$writes"
  await_keys_everywhere $((2 * writes))
}

recover() {
  step 'The crashed member restarts'
  start_one "$crashed"
  await "member $crashed responds" responds "$crashed" /healthz 200 '^ok$'
  await_leader
  await_keys_everywhere $((2 * writes))
  fetch "$crashed" /kv/gone
  expect 404 "{\"error\":\"Key 'gone' not found\"}"
  fetch "$crashed" /state
  expect_like 200 '"voters":\[1,2,3\]'
}

begin
elect
use
crash
recover
