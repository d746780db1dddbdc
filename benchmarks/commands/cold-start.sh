# Throughput and CPU per put in the first seconds of a new cluster
#
# Each round starts every cluster and the load generator from scratch. The load begins as soon as all members are
# ready. A cluster is `balsa`, `etcd`, or NAME=WORD... as for the subcommand `settings`. Ratios compare the first
# cluster with each of the others in the same round. On a busy machine, the CPU time of the first puts is most reliable.

repeatable_option cluster 'cluster to measure' balsa etcd
option rounds 5 'starts of each cluster'
option clients 64 'concurrent puts'
option intervals 6 'intervals to report'
option seconds 5 'length of an interval'
option first 10000 'report the total CPU time of this many puts'
etcd_option

# Reads the load generator's progress lines, and prints one line per interval: its number, puts/s, and CPU µs per put.
# The line "first" has the CPU time of the first puts, in milliseconds.
by_interval() {
  local second rate now last start before all=0 puts=0 lines=0 number=1 first=${opt[first]}
  start=$(cpu_millis "${members[@]}") before=$start last=$start
  while read -r _ second _ rate _; do
    rate=${rate//,/}
    rate=${rate%/s}
    now=$(cpu_millis "${members[@]}")
    if [ "$all" -lt "$first" ] && [ $((all + rate)) -ge "$first" ]; then
      echo "first $((last - start + (now - last) * (first - all) / rate)) 0"
    fi
    last=$now all=$((all + rate)) puts=$((puts + rate)) lines=$((lines + 1))
    if [ "$second" -ge $((number * opt[seconds])) ]; then
      echo "$number $((puts / lines)) $((puts > 0 ? (now - before) * 1000 / puts : 0))"
      before=$now puts=0 lines=0 number=$((number + 1))
    fi
  done
}

# measure ROUND CLUSTER: prints ROUND NAME INTERVAL THROUGHPUT CPU for each interval.
measure() {
  start_cluster "$port" "$2"
  await_ready "$(endpoints "$port")"
  bench put --clients "${opt[clients]}" --warmup 0s --duration "$((opt[intervals] * opt[seconds] + 1))s" \
    --progress --endpoints "$(endpoints "$port")" 2>&1 >/dev/null | by_interval | sed "s|^|$1 ${2%%=*} |"
  stop_clusters
}

# table TITLE COLUMN FORMAT INTERVALS [ratio]: one line per cluster, with the median and range of each interval.
table() {
  awk -v title="$1" -v column="$2" -v format="$3" -v list="$4" -v ratio="${5:-}" -v seconds="${opt[seconds]}" '
    function range(cluster, interval,   n, i, j, value, sorted) {
      n = 0
      for (i = 1; i <= rounds; i++) {
        if (!((i, cluster, interval) in result)) continue
        value = result[i, cluster, interval]
        if (ratio) value = value ? result[i, clusters[1], interval] / value : 0
        for (j = n++; j > 0 && sorted[j] > value; j--) sorted[j + 1] = sorted[j]
        sorted[j + 1] = value
      }
      if (n == 0) return "-"
      return sprintf(format " (" format " to " format ")", sorted[int((n + 1) / 2)], sorted[1], sorted[n])
    }
    !($2 in known) { known[$2]; clusters[++count] = $2 }
    { result[$1, $2, $3] = $column; if ($1 > rounds) rounds = $1 }
    END {
      columns = split(list, intervals, " ")
      printf "\n%-24s", title
      for (s = 1; s <= columns; s++) {
        name = intervals[s] == "first" ? "" : (intervals[s] - 1) * seconds " to " intervals[s] * seconds " s"
        printf "  %24s", name
      }
      print ""
      for (g = ratio ? 2 : 1; g <= count; g++) {
        printf "%-24s", (ratio ? clusters[1] " to " : "") clusters[g]
        for (s = 1; s <= columns; s++) printf "  %24s", range(clusters[g], intervals[s])
        print ""
      }
    }' "$scratch/results"
}

main() {
  local clusters round i all
  mapfile -t clusters <<<"${opt[cluster]}"
  build_balsa
  ! grep -qx etcd <<<"${opt[cluster]}" || build_etcd
  for ((round = 1; round <= opt[rounds]; round++)); do
    for ((i = 0; i < ${#clusters[@]}; i++)); do
      # Even rounds run in reverse order, to cancel out ordering effects.
      measure "$round" "${clusters[round % 2 == 1 ? i : ${#clusters[@]} - 1 - i]}" >>"$scratch/results"
    done
  done

  [ -z "${etcd:-}" ] || etcd_version
  echo "$(machine); ${opt[clients]} clients; ${opt[rounds]} rounds: median (min to max)"
  all=$(seq -s ' ' "${opt[intervals]}")
  table 'puts/s' 4 '%d' "$all"
  table 'CPU µs per put' 5 '%d' "$all"
  table "CPU ms, ${opt[first]} puts" 4 '%d' first
  if [ ${#clusters[@]} -gt 1 ]; then
    table 'puts/s, ratio' 4 '%.2f' "$all" ratio
    table 'CPU ms, ratio' 4 '%.2f' first ratio
  fi
}

figures() {
  awk -F '  +' -v OFS='|' '
    $2 ~ / s$/ { title = $1; split($0, interval); next }
    !NF { title = "" }
    title { for (at = 2; at <= NF; at++) print $1 ": " title, interval[at], $at }'
}
