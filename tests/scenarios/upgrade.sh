#!/usr/bin/env bash
# Upgrades a running group, one member at a time, while somebody writes: from an earlier version of Balsa to this one.
# No acknowledged write may be lost, and a new command must wait until all members know it. The two checks
# of that fail if the earlier version can raise the alarm NOSPACE by hand already.
#
#   tests/scenarios/upgrade.sh OLD      # the launcher `balsa` of the earlier version, such as of another source tree
#
# Ends with 0 when every check passed, and stops what it started in any case. What it can be told by
# variables stands at the top of scripts/cluster.sh.
set -euo pipefail
old=${1:?the launcher of the earlier version is missing}
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"
new=$balsa
# Earlier builds have another default.
export BALSA_RAFT_TRANSPORT=grpc

main() {
  local id
  begin
  step "Three members of the earlier version, $("$old" --version 9>&-), found a group"
  balsa=$old
  for id in 2 3 1; do start_founder "$id"; done
  await 'they agree on a leader' agree_on_a_leader
  balsa=$new
  write_on &
  writer=$!
  for id in 1 2 3; do
    step "Member $id is upgraded"
    upgrade "$id"
    [ "$id" = 3 ] || refuses_new_commands
  done
  step 'All members have the new version'
  await 'they know the new command' knows_new_commands
  : >"$folder/enough"
  wait "$writer"
  for id in 1 2 3; do has_all "$id"; done
}

# Puts numbers, each until it is acknowledged.
write_on() {
  local number=0 id=1
  trap - EXIT
  while [ ! -e "$folder/enough" ]; do
    ask "$id" "/kv/number-$number" --max-time 5 --data "$number"
    if [ "$status" = 200 ]; then
      number=$((number + 1))
      echo "$number" >"$folder/written"
    else
      id=$((id % 3 + 1))
      sleep 0.1
    fi
  done
}

upgrade() {
  local id=$1
  kill "${pids[$id]}"
  wait "${pids[$id]}" || wrong "member $id ended with $?"
  start_founder "$id"
  await "member $id is ready" answers "$id" /ready 200 ''
  await 'all follow one leader' agree_on_a_leader
}

alarm() {
  ask "$1" /v3/maintenance/alarm --data "{\"action\":\"$2\",\"alarm\":\"NOSPACE\"}"
}

refuses_new_commands() {
  alarm 1 ACTIVATE
  if [ "$status" != 200 ] && [[ $answer == *'older version'* ]]; then
    ok "a new command waits: $answer"
  else
    wrong "a new command was carried out before all members knew it: $status $answer"
  fi
}

knows_new_commands() {
  alarm 1 ACTIVATE
  [ "$status" = 200 ] || return 1
  alarm 2 DEACTIVATE
  [ "$status" = 200 ]
}

has_all() {
  local id=$1 number missing=0 written
  written=$(cat "$folder/written")
  await "member $id has the last write" answers "$id" "/kv/number-$((written - 1))?consistency=local" 200 ''
  for ((number = 0; number < written; number++)); do
    ask "$id" "/kv/number-$number?consistency=local"
    [ "$status" = 200 ] || missing=$((missing + 1))
  done
  if [ "$missing" = 0 ]; then ok "member $id has all $written writes"; else wrong "member $id lacks $missing writes"; fi
}

main
