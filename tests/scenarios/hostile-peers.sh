#!/usr/bin/env bash
# Somebody who is no member speaks to the port for members: of a term beyond reason, with text that
# forges lines of a log, and by holding every place while members are restarted with a shared secret.
# From then on nobody without it is heard, whatever id it uses.
#
# The stranger speaks as docs/internals/peer-tcp.md says. Ends with 0 when every check passed, and
# stops what it started in any case. What it can be told by variables stands at the top of
# scripts/cluster.sh.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=../../scripts/cluster.sh
. "$here/../../scripts/cluster.sh"
# shellcheck source=../../scripts/jdk.sh
. "$here/../../scripts/jdk.sh"

jdk=$(find_jdk)
places=300
term=

# Each line of what was said to the stranger has this in it: hears PATTERN WHAT...
hears() {
  local pattern=$1 line heard=0
  shift
  while read -r line; do
    heard=$((heard + 1))
    printf '   a member says: %s\n' "$line"
    if [[ $line =~ $pattern ]]; then ok 'it is refused'; else wrong 'it is not refused'; fi
  done < <("${stranger[@]}" "$@" 9>&-)
  [ "$heard" -gt 0 ] || wrong 'no member says anything'
}

# Starts a member, with further options: start_one ID [OPTION...]
start_one() {
  start_founder "$@" --set raft.transport=tcp
}

await_leader() {
  await 'one member leads, and the others follow' agree_on_a_leader
  term=$(field current_term)
  printf '   member %s leads in term %s\n' "$leader" "$term"
}

# The group takes writes under the leader that it had: goes_on WHAT
goes_on() {
  local before=$leader/$term
  post 1 /kv/key value
  expect_like 200 'updated successfully'
  await_leader
  if [ "$leader/$term" = "$before" ]; then
    ok "$1 changes nothing"
  else
    wrong "$1: it was $before, and is $leader/$term"
  fi
}

begin
stranger=("$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$folder/stranger"
  io.balsa.scenarios.HostilePeer)
"$jdk/bin/javac" -d "$folder/stranger" \
  "$here/src/test/java/io/balsa/scenarios/HostilePeer.java" 9>&-
step 'Start three members'
for id in 1 2 3; do
  start_one "$id"
done
await_leader

step 'A heartbeat of term 2^63-1, from nobody and in the name of a member'
hears 'term is not.*beyond' heartbeat 9223372036854775807 \
  "9:1:${peer_ports[1]}" "9:2:${peer_ports[2]}" "9:3:${peer_ports[3]}" "2:1:${peer_ports[1]}"
goes_on 'A term beyond reason'

step 'A later term that could be, from nobody'
"${stranger[@]}" heartbeat $((term + 5)) \
  "9:1:${peer_ports[1]}" "9:2:${peer_ports[2]}" "9:3:${peer_ports[3]}" 9>&-
goes_on 'What somebody says who is no member'

step 'An address with ends of lines in it'
hears 'does not say as host:port' forge $'there:1\r\n23:59:59.999 ERROR forged\e[2K' \
  "9:1:${peer_ports[1]}"
if grep -q '^23:59:59.999 ERROR forged' "$folder"/member-*.log; then
  wrong 'it forges a line of the log'
else
  ok 'no line of a log is forged'
fi

step "Somebody holds $places places at each port for members, while all get a shared secret and start anew"
echo 0123456789abcdef0123456789abcdef >"$folder/secret"
"${stranger[@]}" hold "$places" "${peer_ports[@]:1}" \
  <"$folder/lifeline" >"$folder/holder.txt" 2>&1 9>&- &
holder=$!
until grep -q holds "$folder/holder.txt"; do sleep "$look_seconds"; done
for id in 1 2 3; do
  kill_member "$id"
done
for id in 1 2 3; do
  start_one "$id" --set "cluster.secret_file=$folder/secret"
done
await_leader
post 1 /kv/key other
expect_like 200 'updated successfully'
kill -9 "$holder"
wait "$holder" 2>/dev/null || true

step 'Somebody takes the name of the leader, and does not know the secret'
follower=$((leader % 3 + 1))
hears 'has no shared secret' heartbeat $((term + 1)) "$leader:$follower:${peer_ports[$follower]}"
goes_on 'Who takes the name of a member and does not know the secret'
