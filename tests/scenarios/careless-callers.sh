#!/usr/bin/env bash
# Programs that have a member in them and treat it carelessly: what they do to a buffer after they
# proposed it, how fast they propose, where they wait, and what their state machine throws.
#
# Ends with 0 when every check passed, and stops what it started in any case. What it can be told by
# variables stands at the top of scripts/cluster.sh, and:
#
# MEMBER_CLASSPATH  raft-member with all it needs, and CarelessMember; when not given, what ./balsa
#                   was built into, and the rest is compiled
# ELECTION_MILLIS   the shortest election timeout; 1000 when not given, the library's own
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
# shellcheck source=scripts/cluster.sh
. "$root/scripts/cluster.sh"
# shellcheck source=scripts/jdk.sh
. "$root/scripts/jdk.sh"

jdk=$(find_jdk)
classpath=${MEMBER_CLASSPATH:-}
election_millis=${ELECTION_MILLIS:-1000}
commands_at_once=60000
# Of the log of each member, the lines before it was told something last.
told_after=()

# What `balsa` was built into by now, with the one module that it does without.
compile_program() {
  local app=$root/target/app
  "$root/balsa" --version >/dev/null 9>&-
  classpath=$(printf '%s:' "$app/$(head -n 1 "$app/current")"/lib/*.jar)$folder/classes
  "$jdk/bin/javac" -d "$folder/classes" -cp "$classpath" \
    "$root"/raft/member/src/main/java/io/balsa/raft/member/*.java \
    "$root/tests/scenarios/src/test/java/io/balsa/scenarios/CarelessMember.java" 9>&-
}

# Runs the program in place of this shell: run_program ID [FOLDER]
run_program() {
  exec "$jdk/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -Xmx256m -cp "$classpath" io.balsa.scenarios.CarelessMember \
    "$1" "$founders" "${2:-$folder/member-$1}" "$election_millis" 6>&- 7>&- 8>&- 9>&-
}

# Starts a program, which reads from a pipe what to do, and ends when nobody can write to that any
# more.
embed() {
  local input=$folder/input-$1
  [ -p "$input" ] || mkfifo "$input"
  eval "exec $((5 + $1))<>'$input'"
  run_program "$1" <"$input" >>"$folder/member-$1.log" 2>&1 &
  pids[$1]=$!
  printf '   started member %s: members at %s, process %s\n' "$1" "$(peer "$1")" "${pids[$1]}"
}

# Tells a program what to do next: tell ID WORD...
tell() {
  local id=$1
  shift
  told_after[$id]=$(wc -l <"$folder/member-$id.log")
  printf '   member %s is told: %s\n' "$id" "$*"
  echo "$*" >&$((5 + id))
}

# A condition for await: since a member was told something, its log has a line like this.
says() {
  answer=$(tail -n "+$((${told_after[$1]-0} + 1))" "$folder/member-$1.log" | grep -E "$2" | tail -1)
  [ -n "$answer" ]
}

# Sets `leader` to the member that said last that it leads: a condition for await.
leads() {
  local line
  line=$(grep -Eoh 'member [0-9] leads term [0-9]+' "$folder"/member-*.log | sort -k5n | tail -1)
  [ -n "$line" ] || return 1
  leader=$(cut -d' ' -f2 <<<"$line")
}

# Asks a program for all that it has applied, and sets `answer`.
sum_up() {
  tell "$1" sum
  await "member $1 sums up its commands" says "$1" '^sum: .* commands'
}

# The last answer is like this: is PATTERN
is() {
  if [[ $answer =~ $1 ]]; then
    ok "$answer"
  else
    wrong "$answer; it should match: $1"
  fi
}

begin
[ -n "$classpath" ] || compile_program
founders=1=$(peer 1),2=$(peer 2),3=$(peer 3)

step 'A start that fails claims no folder'
if (run_program 9 "$folder/member-1") </dev/null >"$folder/refused.txt" 2>&1; then
  wrong 'a member starts that is not among the founders'
fi
answer=$(grep '^Exception' "$folder/refused.txt" || true)
is 'IllegalStateException: a member needs an address'
for id in 1 2 3; do embed "$id"; done
await 'the group has a leader' leads
await 'the member with that folder belongs to it' says 1 'the group is now'

step 'One buffer for many commands'
for id in 1 2 3; do tell "$id" reuse 2000; done
for id in 1 2 3; do await "member $id has its answers" says "$id" '^reuse 2000: all applied'; done
sum_up 1
is ' 6000 commands, 0 empty'
sum=$answer
for id in 2 3; do
  sum_up "$id"
  is "^$sum\$"
done

step 'More commands at once than a turn takes'
leads
tell "$leader" flood "$commands_at_once"
await 'the leader has its answers' says "$leader" "^flood $commands_at_once: "
is ': 0 failed, 0 terms later'

step 'A snapshot that takes long when the member ends'
tell "$leader" snapshot
await 'it is being written' says "$leader" '^snapshot: is being written'
process=${pids[$leader]}
unset "pids[$leader]"
tell "$leader" end
await 'the member ends at once' says "$leader" '^end: took [0-2] s'
wait "$process" || wrong 'the program ends with an error'
embed "$leader"
tell "$leader" propose
await 'it comes back without the snapshot' says "$leader" '^propose: applied'

step 'A wait for an answer on the thread that applies, and no group left that could give it'
leads
others=$((leader % 3 + 1))\ $(((leader + 1) % 3 + 1))
for id in $others; do kill_member "$id"; done
tell "$leader" wait
await 'the log names who waits' says "$leader" 'applies and reads nothing.*CarelessMember'
await 'the wait ends' says "$leader" '^wait: '
is 'failed after 1[0-9] s: .*RaftException'
for id in $others; do embed "$id"; done

step 'A command that the state machine throws at'
tell "$leader" propose
await 'the group is back' says "$leader" '^propose: applied'
tell "$leader" throw
await 'the log names the entry and the exception' \
  says "$leader" 'stops: its state machine threw .*IllegalArgumentException.* entry [0-9]+ '
await 'its caller is told' says "$leader" '^throw: failed after'
