# Thread wake-ups per put, by member and thread
#
# Counts the voluntary context switches in three members while a single client sends puts, minus those of the idle cluster.

option seconds 10 'length of the measurement'
option warmup 20 'seconds of puts before it'
option launcher '' "absolute path of another build's launcher"

# One line per thread: member, name, context switches.
switches() {
  local id task
  for id in 0 1 2; do
    for task in "/proc/${members[$id]}/task"/*; do
      printf '%s %s %s\n' "$((id + 1))" \
        "$(tr ' ' '-' <"$task/comm")" "$(awk '/^voluntary/ { print $2 }' "$task/status")"
    done 2>/dev/null || true
  done
}

# put SECONDS
put() { bench put --clients 1 --value-bytes 100 --warmup 0s --duration "$1s" --endpoints "127.0.0.1:$port"; }

main() {
  local puts
  build_balsa
  start_balsa "$port" ${opt[launcher]:+"${opt[launcher]}"}
  await_ready "$(endpoints "$port")"
  put "${opt[warmup]}" >/dev/null

  switches >"$scratch/before"
  sleep "${opt[seconds]}"
  switches >"$scratch/idle"
  put "${opt[seconds]}" >"$scratch/puts"
  switches >"$scratch/after"

  puts=$(bench_result requests "$scratch/puts")
  [ "$puts" -gt 0 ] || fail 'no put completed; increase --seconds'
  printf '%s puts, p50 %s\n' "$puts" "$(sed -n 's/.*p50 \([^ ]* ms\).*/\1/p' "$scratch/puts")"
  printf 'member thread             per put\n'
  awk -v puts="$puts" '
    FILENAME ~ /before$/ { before[$1 " " $2] += $3 }
    FILENAME ~ /idle$/ { idle[$1 " " $2] += $3 }
    FILENAME ~ /after$/ { after[$1 " " $2] += $3 }
    END {
      for (thread in after) {
        each = (after[thread] - 2 * idle[thread] + before[thread]) / puts
        split(thread, name, " ")
        if (name[2] !~ /^(C1|C2|G1|VM|GC)-/) sum += each
        if (each >= 0.05) printf "%-6s %-18s %7.2f\n", name[1], name[2], each | "sort"
      }
      close("sort")
      printf "total, excluding JVM threads: %.1f\n", sum
    }' "$scratch/before" "$scratch/idle" "$scratch/after"
}
