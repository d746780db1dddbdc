# shellcheck shell=bash
# The failover scenario, independent of where its three nodes run: one bootstraps a cluster, the
# others join, eight values are written, the leader is restarted, another node takes over, eight
# more values are written, and all nodes must have the same state. Sourced by three runners:
# basic_failover.sh (processes), compose_failover.sh (containers) and k8s_failover.sh (Kubernetes).
#
# A runner defines these functions, or uses those of cluster.sh:
#   client ID        prints a node's client address, as host:port
#   start_node ID    starts an uninitialized node, or restarts a stopped one on its data
#   stop_node ID     stops a node, and waits for it to exit
#   is_running ID    succeeds if the node is running
#   stop_all         stops and removes everything
#   print_logs       prints the nodes' logs
#
# TIMEOUT_FACTOR    multiplies every timeout, for a busy machine (default: 1)
# DEADLINE_SECONDS  the timeout of each wait (default: 30)
#
# The nodes are called node-0 to node-2. Their ids are 1 to 3, because 0 is not a valid id.

timeout_factor=${TIMEOUT_FACTOR:-1}
[[ $timeout_factor =~ ^[1-9][0-9]*$ ]] || {
  echo 'TIMEOUT_FACTOR is not a whole number.' >&2
  exit 2
}
DEADLINE_SECONDS=${DEADLINE_SECONDS:-$((30 * timeout_factor))}
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

# The timeout of the scenario, counted from when all nodes respond. A runner may override it.
run_seconds_max=45
writes=8
poll_seconds=0.25
history_max=16

# The options of every node. Snapshots are off, so a restart replays the log.
# shellcheck disable=SC2034 # The runners read it.
node_options=(
  --set cluster.name=openraft-kv
  --set raft.heartbeat_interval_ms=500
  --set raft.election_timeout_ms=1500
  --set raft.election_timeout_max_ms=3000
  --set snapshot.checkpoint_interval_secs=0
  --set snapshot.entries_max=0
  --set snapshot.bytes_max=0
)

ids=(1 2 3)
voters='\[1,2,3\]'
# The results of the most recent polls, printed after a failure.
history=()
# The result of the last poll by id; empty for a node that did not respond.
states=()
run_deadline=

node() {
  echo "node-$(($1 - 1))"
}

# --- polling

# Polls and records the state of all nodes.
observe() {
  local id seen=
  for id in "${ids[@]}"; do
    states[id]=
    if responds "$id" /state 200 '^\{.*\}$'; then
      states[id]=$response
      seen+="$(node "$id"): $(field role) of $(field current_leader) in term"
      seen+=" $(field current_term), applied $(field last_applied_index); "
    else
      seen+="$(node "$id"): no response; "
    fi
  done
  history+=("${seen%; }")
  [ "${#history[@]}" -le "$history_max" ] || history=("${history[@]:1}")
  [ "$SECONDS" -lt "$run_deadline" ] ||
    abort "the scenario did not finish within $((run_seconds_max * timeout_factor)) s"
}

# Sets `leader` if all nodes that report a leader agree, and it is not the given previous one: a
# condition for await.
has_new_leader() {
  local before=$1 id named=
  observe
  for id in "${ids[@]}"; do
    response=${states[id]}
    [[ $response =~ '"current_leader":'([0-9]+) ]] || continue
    [ "${named:-${BASH_REMATCH[1]}}" = "${BASH_REMATCH[1]}" ] || return 1
    named=${BASH_REMATCH[1]}
  done
  [ -n "$named" ] && [ "$named" != "$before" ] && [ -n "${states[named]-}" ] || return 1
  leader=$named
}

await_leader_other_than() {
  await 'the nodes that respond agree on a leader' has_new_leader "$1"
  printf '   %s leads\n' "$(node "$leader")"
}

# Every node's state matches a pattern: a condition for await.
everywhere() {
  local id
  observe
  for id in "${ids[@]}"; do
    [[ ${states[id]} =~ $1 ]] || return 1
  done
}

explain() {
  printf '\n-- the last %s polls, every %s s\n' "${#history[@]}" "$poll_seconds"
  printf '%s\n' ${history[@]+"${history[@]}"}
  print_logs
}

# --- the scenario

# Writes values through the leader, starting at a number. Each write has a session and serial, so it
# can be retried if its response is lost.
write_values() {
  local i
  for ((i = $1; i < $1 + writes; i++)); do
    await "raft-key-$i is written" responds "$leader" /kv/write 200 \
      '^\{"Ok":\{"previous":null\}\}$' --data "{\"key\":\"raft-key-$i\",\
\"value\":\"value-$i\",\"serial\":$((i + 1)),\"session\":\"failover\"}"
  done
}

# The first N key-values as /state formats them, in key order.
expected_data() {
  local i
  for ((i = 0; i < $1; i++)); do
    printf '"raft-key-%s":"value-%s"\n' "$i" "$i"
  done | LC_ALL=C sort -t: -k1,1 | paste -sd, -
}

start_nodes() {
  step 'Start three nodes that are not initialized'
  for id in "${ids[@]}"; do
    start_node "$id"
  done
  for id in "${ids[@]}"; do
    await "$(node "$id") responds" responds "$id" /healthz 200 '^ok$'
  done
  run_deadline=$((SECONDS + run_seconds_max * timeout_factor))
}

bootstrap_the_cluster() {
  step 'node-0 bootstraps a cluster, and the others join'
  post 1 /admin/init '{}'
  expect 200 '{"Ok":null}'
  await_leader_other_than nobody
  observe
  for id in "${ids[@]}"; do
    response=${states[id]}
    addresses[id]=$(field public_addr)
    if [ "$(field node_id)" = "$id" ] && [ -n "${addresses[id]}" ]; then
      ok "$(node "$id") is at ${addresses[id]}"
    else
      fail "$(node "$id") reports $response"
    fi
  done
  for id in "${ids[@]}"; do
    [ "$id" != "$leader" ] || continue
    post "$leader" /admin/add-learner "{\"node_id\":$id,\"addr\":\"${addresses[id]}\"}"
    expect 200 '{"Ok":null}'
  done
  post "$leader" /admin/change-membership '{"voters":[1,2,3]}'
  expect 200 '{"Ok":null}'
  await 'every node knows the voters 1, 2 and 3' everywhere "\"voters\":$voters"
}

restart_the_leader() {
  local old=$leader
  step "Restart $(node "$old"), the leader; another node takes over"
  # It stays down until another node leads; otherwise it could be reelected.
  stop_node "$old"
  await_leader_other_than "$old"
  start_node "$old"
}

expect_the_same_everywhere() {
  local data
  step "All three nodes show all $((2 * writes)) values"
  data=$(expected_data $((2 * writes)))
  await "every node reports a leader, the voters and the same data" everywhere \
    "\"current_leader\":[1-3],.*\"voters\":$voters,.*\"kv\":\\{$data\\}"
}

# Runs the scenario.
fail_over() {
  addresses=()
  start_nodes
  bootstrap_the_cluster
  step "Write $writes values through the leader"
  write_values 0
  restart_the_leader
  step "Write $writes more through the new leader"
  write_values "$writes"
  expect_the_same_everywhere
}
