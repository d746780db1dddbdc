# shellcheck shell=bash
# Starts members as local processes, sends requests to them, and checks the responses. Sourced by
# the other scripts. Needs bash 3.2 or newer, curl, grep and sed.
#
# BALSA             the launcher (default: ./balsa of this source tree)
# CLIENT_PORTS      one client port per member, as "21001 21002 21003" (default: from PORTS)
# PEER_PORTS        one peer port per member (default: from PORTS)
# PORTS             ports reserved for this script (default: a range that no other script holds)
# DEADLINE_SECONDS  the timeout of each wait (default: 60)

members=3
host=127.0.0.1
# https when the client ports use TLS. CURL_CA_BUNDLE then names the CA certificate.
scheme=http
balsa=${BALSA:-$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)/balsa}
deadline_seconds=${DEADLINE_SECONDS:-60}
# Longer than any request timeout of the server.
request_seconds_max=70
# The timeout of a poll. Another process may be listening on the port.
poll_request_seconds_max=15
poll_seconds=0.1

# Ports for scripts: above those that tests use (FreePorts), and below the ephemeral range.
first_port=32000
ports_per_script=32
scripts_max=24

work_dir=
leader=
pids=()
client_ports=()
peer_ports=()
# The unused ports, and the symbolic link that reserves them.
ports=()
claim=
passed=0
failed=0
# The result of the last request.
status=
response=

step() {
  printf '\n== %s\n' "$1"
}

ok() {
  passed=$((passed + 1))
  printf '   ok    %s\n' "$1"
}

# Records a failed check. The script continues, and exits with 1.
fail() {
  failed=$((failed + 1))
  printf '   FAIL  %s\n' "$1"
}

# Records a failed check, and exits.
abort() {
  fail "$1"
  exit 1
}

# --- setup and teardown

# Allocates ports, and ensures that no member outlives the script.
begin() {
  begin_checks
  take_ports
  # Members exit when this pipe has no writer left, so they stop even if the script is killed.
  mkfifo "$work_dir/lifeline"
  exec 9<>"$work_dir/lifeline"
  printf 'Using %s, ' "$("$balsa" --version 9>&-)"
  printf 'with data and logs in %s\n' "$work_dir"
}

# The setup for any kind of member: a temporary directory, and the exit handler.
begin_checks() {
  command -v curl >/dev/null || {
    echo "This script needs curl: install it (Debian: apt install curl)." >&2
    exit 2
  }
  [[ $deadline_seconds =~ ^[1-9][0-9]*$ ]] || usage "DEADLINE_SECONDS is not a number of seconds"
  work_dir=$(mktemp -d "${TMPDIR:-/tmp}/balsa-cluster.XXXXXX")
  trap finish EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
}

take_ports() {
  local given
  read -r -a ports <<<"${PORTS:-}"
  [ "${#ports[@]}" -gt 0 ] || claim_ports
  if [ -n "${CLIENT_PORTS:-}" ]; then read -r -a given <<<"$CLIENT_PORTS"; else take_free_ports; fi
  require_ports CLIENT_PORTS "${given[@]}"
  client_ports=(0 "${given[@]}")
  if [ -n "${PEER_PORTS:-}" ]; then read -r -a given <<<"$PEER_PORTS"; else take_free_ports; fi
  require_ports PEER_PORTS "${given[@]}"
  peer_ports=(0 "${given[@]}")
}

# Reserves a port range until this script exits. A symbolic link names the owning process.
claim_ports() {
  local slot link first
  for ((slot = 0; slot < scripts_max; slot++)); do
    link=/tmp/balsa-ports-$slot
    # The second link is a lock, so that a reservation that was just made is not removed as stale.
    if is_stale "$link" && ln -s "$$" "$link-clearing" 2>/dev/null; then
      ! is_stale "$link" || rm -f "$link"
      rm -f "$link-clearing"
    fi
    if ln -s "$$" "$link" 2>/dev/null; then
      claim=$link
      first=$((first_port + slot * ports_per_script))
      for ((port = first; port < first + ports_per_script; port++)); do ports+=("$port"); done
      return
    fi
  done
  usage "$scripts_max other scripts hold all port ranges: see /tmp/balsa-ports-*"
}

# Succeeds if the process that a link names has exited.
is_stale() {
  local owner
  owner=$(readlink "$1") && ! kill -0 "$owner" 2>/dev/null
}

# Sets `given` to a port for each member.
take_free_ports() {
  given=()
  while [ "${#given[@]}" -lt "$members" ]; do
    take_port
    given+=("$port")
  done
}

# Sets `port` to an unused port.
take_port() {
  while [ "${#ports[@]}" -gt 0 ]; do
    port=${ports[0]}
    ports=("${ports[@]:1}")
    is_taken "$port" || return 0
  done
  abort 'no port is left'
}

usage() {
  printf '%s.\n' "$1" >&2
  exit 2
}

require_ports() {
  local name=$1
  shift
  [ $# -eq "$members" ] || usage "$name must list $members ports, not $#"
}

is_taken() {
  (exec 3<>"/dev/tcp/$host/$1") 2>/dev/null
}

# The exit handler: stops what was started, and prints the verdict. Scripts with a handler of their
# own pass the exit code.
finish() {
  local result=${1:-$?}
  trap - EXIT INT TERM HUP
  [ $((passed + failed + result)) -gt 0 ] || fail 'no check has run'
  [ "$failed" -eq 0 ] || explain
  stop_all
  [ -z "$claim" ] || rm -f "$claim"
  if [ "$failed" -eq 0 ] && [ "$result" -eq 0 ]; then
    rm -rf "$work_dir"
    printf '\nPASSED: %s checks passed, 0 failed\n' "$passed"
    exit 0
  fi
  if [ "$failed" -eq 0 ] && [ "$result" -gt 128 ]; then
    rm -rf "$work_dir"
    printf '\nSTOPPED: %s checks passed so far, 0 failed\n' "$passed"
    exit "$result"
  fi
  printf '\nFAILED: %s checks passed, %s failed; data and logs are in %s\n' \
    "$passed" "$failed" "$work_dir"
  [ "$result" -ne 0 ] || result=1
  exit "$result"
}

# Prints diagnostics after a failed check.
explain() {
  print_logs
}

print_logs() {
  local log
  for log in "$work_dir"/*.log; do
    [ -e "$log" ] || continue
    printf '\n-- %s\n' "$log"
    cat "$log"
  done
}

# The last lines of a member's log on one line, without stack traces.
log_tail() {
  [ ! -e "$work_dir/member-$1.log" ] ||
    grep -v '^[[:space:]]*at ' "$work_dir/member-$1.log" | tail -n 3 | cut -c 1-300 | tr '\n' ' '
}

# --- members

# Starts a member: start ID [OPTION OF balsa serve...]
start() {
  local id=$1
  shift
  "$balsa" serve --node-id "$id" --listen-addr "$(peer "$id")" \
    --http-port "${client_ports[$id]}" --data-dir "$work_dir/member-$id" --exit-on-stdin-eof "$@" \
    <"$work_dir/lifeline" >>"$work_dir/member-$id.log" 2>&1 9>&- &
  pids[id]=$!
  printf '   started member %s: clients at %s, peers at %s, process %s\n' \
    "$id" "$(client "$id")" "$(peer "$id")" "${pids[$id]}"
}

# Starts one of the three initial members: start_initial ID [OPTION...]
start_initial() {
  local id=$1 bootstraps=false
  shift
  [ "$id" != 1 ] || bootstraps=true
  start "$id" --set "cluster.peers=$(others "$id" 1 2 3)" --set "cluster.bootstrap=$bootstraps" "$@"
}

# The peer list of these members without the first: others ID MEMBER...
others() {
  local self=$1 id all=()
  shift
  for id in "$@"; do
    [ "$id" = "$self" ] || all+=("$id=$(peer "$id")")
  done
  (IFS=, && echo "${all[*]}")
}

client() {
  echo "$host:${client_ports[$1]}"
}

peer() {
  echo "$host:${peer_ports[$1]}"
}

is_running() {
  kill -0 "${pids[$1]}" 2>/dev/null
}

# Kills a member with SIGKILL.
kill_member() {
  kill -9 "${pids[$1]}"
  wait "${pids[$1]}" 2>/dev/null || true
  unset "pids[$1]"
  printf '   killed member %s\n' "$1"
}

# Sends SIGTERM to all members, and kills those that do not exit in time.
stop_all() {
  local id until=$((SECONDS + deadline_seconds))
  for id in ${pids[@]+"${!pids[@]}"}; do
    kill "${pids[$id]}" 2>/dev/null || true
  done
  for id in ${pids[@]+"${!pids[@]}"}; do
    while is_running "$id" && [ "$SECONDS" -lt "$until" ]; do
      sleep "$poll_seconds"
    done
    kill -9 "${pids[$id]}" 2>/dev/null || true
    wait "${pids[$id]}" 2>/dev/null || true
  done
}

# --- requests

# Sends a request to a member, and sets `status` and `response`: request ID PATH [curl's options]
request() {
  local url
  url=$scheme://$(client "$1")$2
  shift 2
  if response=$(curl --silent --show-error --noproxy '*' --max-time "$request_seconds_max" \
    --write-out '\n%{http_code}' "$@" "$url" 2>&1 9>&-); then
    status=${response##*$'\n'}
    response=${response%$'\n'*}
  else
    status=none
  fi
}

# Sends JSON, and prints request and response: post ID PATH BODY
post() {
  printf '   POST %s%s %s\n' "$(client "$1")" "$2" "$3"
  request "$1" "$2" --data "$3"
  printf '     -> %s %s\n' "$status" "$response"
}

# Sends a GET, and prints the response: fetch ID PATH [curl's options]
fetch() {
  printf '   GET %s%s\n' "$(client "$1")" "$2"
  request "$@"
  printf '     -> %s %s\n' "$status" "$response"
}

# The value of a field in the last response: a number, or a string that contains no quotes.
field() {
  sed -n 's/.*"'"$1"'":"\{0,1\}\([^",}]*\).*/\1/p' <<<"$response"
}

# --- checks

# The last response was exactly this: expect STATUS BODY
expect() {
  if [ "$status" = "$1" ] && [ "$response" = "$2" ]; then
    ok "got $1 $2"
  else
    fail "expected $1 $2, got $status $response"
  fi
}

# The last response matches an extended regular expression: expect_like STATUS PATTERN
expect_like() {
  if [ "$status" = "$1" ] && [[ $response =~ $2 ]]; then
    ok "got $1 matching $2"
  else
    fail "expected $1 matching $2, got $status $response"
  fi
}

# Polls until a command succeeds, and aborts on timeout: await WHAT COMMAND...
await() {
  local what=$1 until=$((SECONDS + deadline_seconds)) id
  shift
  until "$@"; do
    for id in "${!pids[@]}"; do
      is_running "$id" || abort \
        "member $id exited while waiting for: $what; its log ends with: $(log_tail "$id")"
    done
    [ "$SECONDS" -lt "$until" ] ||
      abort "timed out after $deadline_seconds s waiting for: $what; last response: $status $response"
    sleep "$poll_seconds"
  done
  ok "$what"
}

# A condition for await: responds ID PATH STATUS PATTERN [curl's options]
responds() {
  local id=$1 path=$2 wanted=$3 pattern=$4
  shift 4
  request "$id" "$path" --max-time "$poll_request_seconds_max" "$@"
  [ "$status" = "$wanted" ] && [[ $response =~ $pattern ]]
}

# --- the cluster

# Sets `leader` if all running members follow one leader in one term: a condition for await.
agree_on_a_leader() {
  local id found_leader='' found_term='' led term
  for id in "${!pids[@]}"; do
    responds "$id" /state 200 '"current_leader":[0-9]' || return 1
    led=$(field current_leader)
    term=$(field current_term)
    [ "${found_leader:-$led} ${found_term:-$term}" = "$led $term" ] || return 1
    found_leader=$led
    found_term=$term
  done
  [ -n "${pids[$found_leader]-}" ] || return 1
  leader=$found_leader
}

# Sets `leader` to a member that reports the leader role: a condition for await.
find_leader() {
  local id
  for id in "${!pids[@]}"; do
    if responds "$id" /state 200 '"role":"Leader"'; then
      leader=$id
      return 0
    fi
  done
  return 1
}

# Sends an idempotent request, and retries it during a leader change: post_with_retry ID PATH BODY.
# The id `leader` means the current leader.
post_with_retry() {
  local to=$1 until=$((SECONDS + deadline_seconds))
  while true; do
    if [ "$1" != leader ] || { find_leader && to=$leader; }; then
      post "$to" "$2" "$3"
      [[ $response =~ ForwardToLeader|LeaderChanged|LeaderLost|TimedOut ]] || return 0
    fi
    [ "$SECONDS" -lt "$until" ] || abort "timed out after $deadline_seconds s retrying $2"
    sleep "$poll_seconds"
  done
}
