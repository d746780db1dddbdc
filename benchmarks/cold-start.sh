#!/usr/bin/env bash
# Puts per second, and processor time per put, in the first seconds of a group of three: each group is
# started anew, and so is the load generator, in turns. The load begins as soon as all members answer.
#
#   benchmarks/cold-start.sh [GROUP …]      # balsa etcd unless given
#
# A GROUP is one of
#
#   balsa           this source tree
#   etcd            the etcd on the PATH (Debian: apt install etcd-server)
#   etcd-current    the current etcd, built once with Go
#   NAME=LAUNCHER   the launcher `balsa` of another source tree
#   NAME=OPTIONS    this source tree, with these options of Java
#
# ROUNDS (5), CLIENTS (64), SPANS (6) and the SECONDS_EACH (5) of a span come from the environment. Ratios
# are those of the first group to the others in the same round. On a machine that does other work too, look
# at the processor time of the FIRST (10000) puts. Everything it starts it ends, and its data goes with it.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"

rounds=${ROUNDS:-5}
spans=${SPANS:-6}
span=${SECONDS_EACH:-5}
first=${FIRST:-10000}
groups=("$@")
[ $# -gt 0 ] || groups=(balsa etcd)
port=24000
results=$scratch/results

start() {
  local options=${1#*=}
  case $1 in
    etcd | etcd-current) start_etcd "$(etcd_program "$1")" "$port" ;;
    balsa) start_balsa "$tree/balsa" "$port" ;;
    *=/*) start_balsa "$options" "$port" ;;
    *=*) BALSA_JAVA_OPTS=$options start_balsa "$tree/balsa" "$port" ;;
    *) echo "what is $1? See the first lines of ${0##*/}" >&2; return 1 ;;
  esac
}

# Reads a line a second from the load generator, and prints one a span: its number, puts per second, and
# processor µs per put. The line "first" has the processor time of the first puts, in milliseconds.
by_span() {
  local second rate now last start before all=0 puts=0 lines=0 number=1
  start=$(cpu_millis "${members[@]}") before=$start last=$start
  while read -r _ second _ rate _; do
    rate=${rate//,/}
    rate=${rate%/s}
    now=$(cpu_millis "${members[@]}")
    if [ "$all" -lt "$first" ] && [ $((all + rate)) -ge "$first" ]; then
      echo "first $((last - start + (now - last) * (first - all) / rate)) 0"
    fi
    last=$now all=$((all + rate)) puts=$((puts + rate)) lines=$((lines + 1))
    if [ "$second" -ge $((number * span)) ]; then
      echo "$number $((puts / lines)) $((puts > 0 ? (now - before) * 1000 / puts : 0))"
      before=$now puts=0 lines=0 number=$((number + 1))
    fi
  done
}

# Prints ROUND GROUP SPAN PUTS CPU for each span. In span 0 nothing is put: it has the milliseconds until all
# members answer, and their processor time until then, which takes no part in the others.
measure() {
  local began=${EPOCHREALTIME/[.,]/}
  start "$2"
  await_group "$(endpoints "$port")"
  echo "$1 ${2%%=*} 0 $(((${EPOCHREALTIME/[.,]/} - began) / 1000)) $(cpu_millis "${members[@]}")"
  "$tree/balsa" bench put --clients "${CLIENTS:-64}" --warmup 0s --duration "$((spans * span + 1))s" \
    --progress --endpoints "$(endpoints "$port")" 2>&1 >/dev/null </dev/null |
    by_span | sed "s|^|$1 ${2%%=*} |"
  end_groups
}

# table TITLE COLUMN FORMAT SPANS [ratio]: a line for each group, with the median of each span, and its range.
table() {
  awk -v title="$1" -v column="$2" -v format="$3" -v list="$4" -v ratio="${5:-}" -v seconds="$span" '
    function range(group, span,   n, i, j, value, sorted) {
      n = 0
      for (i = 1; i <= rounds; i++) {
        if (!((i, group, span) in figure)) continue
        value = figure[i, group, span]
        if (ratio) value = value ? figure[i, groups[1], span] / value : 0
        for (j = n++; j > 0 && sorted[j] > value; j--) sorted[j + 1] = sorted[j]
        sorted[j + 1] = value
      }
      if (n == 0) return "-"
      return sprintf(format " (" format " to " format ")", sorted[int((n + 1) / 2)], sorted[1], sorted[n])
    }
    !($2 in known) { known[$2]; groups[++count] = $2 }
    { figure[$1, $2, $3] = $column; if ($1 > rounds) rounds = $1 }
    END {
      columns = split(list, spans, " ")
      printf "\n%-24s", title
      for (s = 1; s <= columns; s++) {
        name = spans[s] == "first" ? "" : (spans[s] - 1) * seconds " to " spans[s] * seconds " s"
        printf " %24s", name
      }
      print ""
      for (g = ratio ? 2 : 1; g <= count; g++) {
        printf "%-24s", (ratio ? groups[1] " to " : "") groups[g]
        for (s = 1; s <= columns; s++) printf " %24s", range(groups[g], spans[s])
        print ""
      }
    }' "$results"
}

"$tree/balsa" --version >/dev/null
for ((round = 1; round <= rounds; round++)); do
  for ((i = 0; i < ${#groups[@]}; i++)); do
    # Every other round goes backwards, so that no group always follows the same other.
    group=${groups[round % 2 == 1 ? i : ${#groups[@]} - 1 - i]}
    measure "$round" "$group" >>"$results"
    [ -z "${VERBOSE:-}" ] || tail -n "$((spans + 1))" "$results" >&2
  done
done

echo "$(nproc) cores; ${CLIENTS:-64} clients; $rounds rounds: median (least to most)"
all=$(seq -s ' ' "$spans")
table 'puts/s' 4 '%d' "$all"
table 'CPU us/put' 5 '%d' "$all"
table "CPU ms, $first puts" 4 '%d' first
if [ ${#groups[@]} -gt 1 ]; then
  table 'puts/s, ratio' 4 '%.2f' "$all" ratio
  table 'CPU ms, ratio' 4 '%.2f' first ratio
fi
