#!/usr/bin/env bash
# Members are lost, replaced where they were, and move, alone and all at once: the runbook of
# docs/operate/operations.md on processes of this machine.
#
# Ends with 0 when every check passed, and stops what it started in any case. What it can be told by
# variables stands at the top of scripts/cluster.sh.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"

# The one that takes the place of member 3, as the fourth.
replacement=4

main() {
  begin
  found_a_group
  replace_a_lost_member
  ask_a_removed_member
  move_one_member
  move_all_members
}

found_a_group() {
  local id
  step "Three members found a group"
  first_members="1=$(peer 1),2=$(peer 2),3=$(peer 3)"
  for id in 2 3 1; do
    start_founder "$id"
  done
  await "they agree on a leader" agree_on_a_leader
  run "a write" put greeting hello
}

replace_a_lost_member() {
  step "Member 3 is lost, and member $replacement takes its place at the same address"
  kill_member 3
  await "the others have a leader" agree_on_a_leader
  run "member 3 is removed" cluster remove 3
  take_port
  client_ports[replacement]=$port
  peer_ports[replacement]=${peer_ports[3]}
  start "$replacement" --set cluster.join=true --set "cluster.peers=$first_members"
  run "member $replacement is added and votes" \
    cluster add-learner "$replacement=$(peer "$replacement")" --promote
}

# It is started again after its removal, and learns of that from the others.
ask_a_removed_member() {
  local before
  step "Member 3 comes back at another address, and is told that it was removed"
  take_port
  peer_ports[3]=$port
  start 3 --set "cluster.peers=$(others 3 1 2)"
  await "it knows" answers 3 /kv/greeting 503 "removed"
  before=$SECONDS
  if output=$("$balsa" get greeting --endpoints "$(client 3)" --timeout 30s 2>&1 9>&-); then
    wrong "it answers: $output"
  elif [ $((SECONDS - before)) -lt 20 ] && [[ $output == *"removed from its group"* ]]; then
    ok "a command that asks it ends at once: ${output%%$'\n'*}"
  else
    wrong "a command that asks it took $((SECONDS - before)) s: $output"
  fi
  kill_member 3
}

move_one_member() {
  step "Member 2 goes on at another address"
  kill_member 2
  take_port
  peer_ports[2]=$port
  start 2 --set "cluster.peers=1=$(peer 1),3=$(peer "$replacement")"
  await "it says in its log what to do" grep -q "balsa cluster move 2=$(peer 2)" "$folder/member-2.log"
  run "the group is told" cluster move "2=$(peer 2)"
  await "it follows" agree_on_a_leader
}

move_all_members() {
  local id moved=(1 2 "$replacement") told=()
  step "All members go on at other addresses, and their configurations say where"
  for id in "${moved[@]}"; do
    kill_member "$id"
  done
  for id in "${moved[@]}"; do
    take_port
    peer_ports[id]=$port
    told+=("$id=$(peer "$id")")
  done
  for id in "${moved[@]}"; do
    start "$id" --set "cluster.peers=$(others "$id" "${moved[@]}")"
  done
  await "they find each other" agree_on_a_leader
  run "the group is told" cluster move "${told[@]}"
  for id in "${moved[@]}"; do
    await "member $id has what was written" answers "$id" /kv/greeting 200 aGVsbG8
  done
}

# Runs a command on those that are up, and checks that it succeeds: run WHAT ARGUMENT...
run() {
  local what=$1 id endpoints=() output
  shift
  for id in "${!pids[@]}"; do
    endpoints+=("$(client "$id")")
  done
  printf '   balsa %s\n' "$*"
  if output=$("$balsa" "$@" --endpoints "$(IFS=, && echo "${endpoints[*]}")" 2>&1 9>&-); then
    ok "$what"
  else
    wrong "$what: $output"
  fi
}

main
