#!/usr/bin/env bash
# Three members with small heaps serve honest clients, and ever again others that send or ask for too
# much, for as long as one likes. What honest clients wait for stays in the order of the calm first
# minutes, the memory of the members stays level, and none of them is started again.
#
#   tests/scenarios/hostile-load.sh [seconds=3600]
#
# Prints a line for each minute (a twentieth of the time, where that is less), and a verdict. Ends with 0 when
# every check passed. What it can be told by variables stands at the top of scripts/cluster.sh; the
# heap is that of BALSA_JAVA_OPTS, 256 MB when not given.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/clients.sh"

# All of the heap from the beginning: what grows then is no habit of Java.
export BALSA_JAVA_OPTS=${BALSA_JAVA_OPTS:--Xms256m -Xmx256m -XX:+AlwaysPreTouch}

seconds=3600
for word in "$@"; do
  [[ $word =~ ^seconds=([1-9][0-9]*)$ ]] || usage "hostile-load.sh: '$word' is not seconds=N"
  seconds=${BASH_REMATCH[1]}
done
period=$((seconds / 20 < 60 ? seconds / 20 : 60))
[ "$period" -ge 5 ] || usage "hostile-load.sh: 100 seconds are the least"
# So many without attacks, to compare with.
calm=$((seconds / period / 10))
periods=0
honest=()
seen=()
all_asked=0
all_errors=0
attacks=('unfinished-bodies clients=100' 'many-fields clients=4' 'unread-answers clients=100'
  'unread-ranges clients=10' 'unfinished-calls clients=100')

start_group() {
  local id
  for id in 1 2 3; do
    start_founder "$id"
  done
  await "one leads" agree_on_a_leader
}

fill() {
  local i
  head -c 1000000 /dev/zero | tr '\0' x >"$folder/value"
  for i in large {1..9}; do
    await "value $i is stored" answers 1 "/kv/$i" 200 updated --data-binary "@$folder/value"
  done
}

# What is in use after a collection, in MiB.
heap() {
  printf 'GC.run\nGC.heap_info\n' >"$folder/jcmd"
  "$jdk/bin/jcmd" "${pids[$1]}" -f "$folder/jcmd" 2>/dev/null 9>&- |
    grep -v -i 'metaspace\|class space' |
    sed -n 's/.*[ ,]used \([0-9]*\)K.*/\1/p' | awk '{ sum += $1 } END { print int(sum / 1024) }'
}

resident() {
  ps -o rss= -p "${pids[$1]}" | awk '{ print int($1 / 1024) }'
}

# Sets `asked`, `errors`, `p50` and `p99` (the worst of all members, in microseconds) to what honest
# clients have reported since this was called before, and waits for news of each of them.
take_reports() {
  local id lines news=''
  for id in 1 2 3; do
    while true; do
      lines=$(grep -c '^period:' "$folder/honest-$id" || true)
      [ "$lines" -le "${seen[$id]:-0}" ] || break
      is_running "$id" || give_up "member $id has ended"
      kill -0 "${honest[$id]}" 2>/dev/null || give_up "the honest clients of member $id have ended"
      sleep "$look_seconds"
    done
    news+=$(grep '^period:' "$folder/honest-$id" | tail -n "+$((${seen[$id]:-0} + 1))")$'\n'
    seen[id]=$lines
  done
  read -r asked errors p50 p99 < <(awk -F'[= ]' '
    /^period:/ { asked += $3; errors += $5; if ($7 > p50) p50 = $7; if ($9 > p99) p99 = $9 }
    END { print asked + 0, errors + 0, p50 + 0, p99 + 0 }' <<<"$news")
  all_asked=$((all_asked + asked))
  all_errors=$((all_errors + errors))
}

go_through() {
  local id attack attacker heaps residents begun=$SECONDS
  for id in 1 2 3; do
    clients "$id" honest "seconds=$((2 * seconds + 600))" clients=2 "period=$period" \
      >"$folder/honest-$id" &
    honest[id]=$!
  done
  while [ $((SECONDS - begun)) -lt "$seconds" ] || [ "$periods" -lt $((calm + 3)) ]; do
    periods=$((periods + 1))
    attack=none
    attacker=
    if [ "$periods" -gt "$calm" ]; then
      attack=${attacks[periods % ${#attacks[@]}]}
      # shellcheck disable=SC2086 # Options are words.
      clients $((periods % 3 + 1)) $attack "seconds=$((period / 2))" >>"$folder/attacks" 2>&1 &
      attacker=$!
    fi
    take_reports
    [ -z "$attacker" ] || wait "$attacker" || true
    heaps=$(heap 1)/$(heap 2)/$(heap 3)
    residents=$(resident 1)/$(resident 2)/$(resident 3)
    printf '%4d s: %d requests, %d errors, p50 %d us, p99 %d us; heaps %s MiB, processes %s MiB; %s\n' \
      $((SECONDS - begun)) "$asked" "$errors" "$p50" "$p99" "$heaps" "$residents" "$attack"
    echo "$periods $p99 ${heaps//\// } ${residents//\// }" >>"$folder/periods"
  done
  for id in 1 2 3; do
    kill "${honest[$id]}"
  done
}

# The median of a column of some periods: median COLUMN FROM TO
median() {
  awk -v column="$1" -v from="$2" -v to="$3" '$1 >= from && $1 <= to { print $column }' \
    "$folder/periods" | sort -n | awk '{ all[NR] = $1 } END { print all[int((NR + 1) / 2)] }'
}

# stays_level WHAT COLUMN: compares the first third under attack with the last one.
stays_level() {
  local third=$(((periods - calm + 2) / 3)) early late
  early=$(median "$2" $((calm + 1)) $((calm + third)))
  late=$(median "$2" $((periods - third + 1)) "$periods")
  if [ "$late" -le $((early + early / 4 + 20)) ]; then
    ok "$1 stays level: $early MiB at first, $late MiB in the end"
  else
    wrong "$1 grows: $early MiB at first, $late MiB in the end"
  fi
}

judge() {
  local id before during
  before=$(median 2 1 "$calm")
  during=$(median 2 $((calm + 1)) "$periods")
  # Below 20 ms it is the machine that is measured.
  if [ "$during" -le $((10 * (before > 20000 ? before : 20000))) ]; then
    ok "p99 of honest clients stays in its order: $before us when calm, $during us under attack"
  else
    wrong "p99 of honest clients was $before us when calm, and is $during us under attack"
  fi
  for id in 1 2 3; do
    stays_level "the heap of member $id" $((2 + id))
    stays_level "the process of member $id" $((5 + id))
    if is_running "$id"; then ok "member $id was never restarted"; else wrong "member $id has ended"; fi
  done
  if [ "$all_asked" -gt 0 ] && [ $((all_errors * 1000)) -le "$all_asked" ]; then
    ok "$all_errors of $all_asked honest requests failed"
  else
    wrong "$all_errors of $all_asked honest requests failed: $(grep -h error: "$folder"/honest-* | head -3)"
  fi
}

# What stands in the logs of members after an hour is long: its end is enough.
explain() {
  local log
  for log in "$folder"/member-*.log; do
    printf '\n-- the end of %s\n' "$log"
    tail -n 30 "$log"
  done
}

begin
prepare_clients
start_group
fill
step "$seconds s, a line for each $period s; the first $calm without attacks"
go_through
step 'Verdict'
judge
