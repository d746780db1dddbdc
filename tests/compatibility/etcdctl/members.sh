#!/usr/bin/env bash
# Reconfigures a three-member cluster with `etcdctl member`, through followers and the leader, while members are killed.
#
#   tests/compatibility/etcdctl/members.sh
#
# Needs etcdctl (Debian: apt install etcd-client).
set -euo pipefail

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
export ETCDCTL_API=3

# Runs etcdctl against one member: ctl ID COMMAND...
ctl() {
  local id=$1
  shift
  etcdctl --endpoints "$(client "$id")" --command-timeout 60s "$@" 2>&1
}

# Prints the id of a running follower.
follower() {
  local id
  for id in "${!pids[@]}"; do
    [ "$id" = "$leader" ] || break
  done
  echo "$id"
}

# The last command printed this: prints TEXT
prints() {
  if grep -qF -- "$1" <<<"$output"; then ok "prints $1"; else fail "expected $1, got $output"; fi
}

# Adds a member through another one, and sets `new` to its id: add THROUGH [OPTION...]
add() {
  local through=$1
  shift
  take_port
  client_ports+=("$port")
  take_port
  peer_ports+=("$port")
  new=$((${#peer_ports[@]} - 1))
  output=$(ctl "$through" member add "new-$new" --peer-urls "http://$(peer "$new")" "$@") || true
  prints "Member $(printf %16x "$new") added to cluster"
  prints "new-$new=http://$(peer "$new")"
  grep '^ETCD_' <<<"$output" >"$work_dir/member-$new.env" || true
}

# Starts a member that was added, with the variables that etcdctl has printed.
start_added() {
  (
    set -a
    # shellcheck source=/dev/null
    . "$work_dir/member-$1.env"
    exec "$balsa" etcd --data-dir "$work_dir/member-$1" --election-timeout "$election_millis" \
      --listen-peer-urls "http://$(peer "$1")" --listen-client-urls "http://$(client "$1")" \
      --advertise-client-urls "http://$(client "$1")"
  ) >>"$work_dir/member-$1.log" 2>&1 9>&- &
  pids[$1]=$!
}

# A condition for await: lists THROUGH PATTERN
lists() {
  output=$(ctl "$1" member list) && grep -qE "$2" <<<"$output"
}

promotes() {
  output=$(ctl "$1" member promote "$2") && grep -q "promoted" <<<"$output"
}

begin
start_three

step 'Add members, then start them'
add "$(follower)"
await 'it has not started' lists "$leader" "^$new, unstarted, , http://$(peer "$new"), , false"
start_added "$new"
await 'it votes' lists "$(follower)" "^$new, started, new-$new, http://$(peer "$new"), http://$(client "$new"), false"
add "$leader" --learner
output=$(ctl "$(follower)" member promote "$new") || true
prints 'can only promote a learner member which is in sync with leader'
start_added "$new"
await 'it is promoted through a follower' promotes "$(follower)" "$new"

step 'Correct the address of a member, and remove it'
add "$leader"
output=$(ctl "$(follower)" member update "$new" --peer-urls http://127.0.0.1:1) || true
prints "Member $(printf %16x "$new") updated in cluster"
output=$(ctl "$leader" member list)
prints 'http://127.0.0.1:1'
output=$(ctl "$(follower)" member remove "$new") || true
prints "Member $(printf %16x "$new") removed from cluster"
output=$(ctl "$(follower)" member remove "$new") || true
prints 'member not found'

step 'Replace a member that was killed'
lost=$(follower)
kill_member "$lost"
output=$(ctl "$(follower)" member remove "$lost") || true
prints "Member $(printf %16x "$lost") removed from cluster"
add "$(follower)"
start_added "$new"
await 'the new one votes' lists "$leader" "^$new, started, .*, false"

step 'Kill the leader while members are added'
through=$(follower)
for number in 1 2 3 4 5 6; do
  ctl "$through" member add "late-$number" --learner --peer-urls "http://127.0.0.1:$number" >"$work_dir/add-$number.txt" &
  adding=$!
  [ "$number" != 3 ] || kill_member "$leader"
  wait "$adding" || true
done
await 'the others follow one leader' agree_on_a_leader
output=$(ctl "$through" member list)
for number in 1 2 3 4 5 6; do
  count=$(grep -c "http://127.0.0.1:$number," <<<"$output" || true)
  if grep -q 'added to cluster' "$work_dir/add-$number.txt"; then
    [ "$count" = 1 ] && ok "member at :$number is there" || fail "member at :$number is there $count times"
  else
    [ "$count" -le 1 ] && ok "$(cut -c 1-200 "$work_dir/add-$number.txt" | tail -n 1): there are $count" || fail "$count members at :$number"
  fi
done

step 'Change the leader'
through=$(follower)
output=$(ctl "$through" move-leader "$(printf %x "$through")") || true
prints 'no leader endpoint given'
output=$(ctl "$leader" move-leader "$(printf %x "$through")") || true
prints 'Leadership transferred'
await 'another one leads' agree_on_a_leader
output=$(ctl "$(follower)" member remove "$(printf %x "$leader")") || true
prints 'removed from cluster'
