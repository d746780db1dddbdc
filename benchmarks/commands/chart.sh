# The README's chart: three members of Balsa compared with three of etcd
#
# Measures throughput, latency, CPU, memory, startup and failover, and writes an SVG. Both clusters and the load
# generator share this machine, which should be otherwise idle. Takes about four minutes.

option output '' 'SVG file to write (default: docs/images/etcd-comparison.svg)'
option rounds 3 'starts, load rounds and leader failures per system; the chart shows their median'
option seconds 2 'length of a load round, per system'
option puts 80000 'puts per system before its memory under load is measured'
option warmup 15 "additional seconds of puts to warm up Balsa's JVMs, followed by a third as long of gets"
etcd_option

declare -A first_port=([etcd]=$port [balsa]=$second_port)
# Where each system's members begin in `members`.
declare -A first_index=([etcd]=0 [balsa]=3)
cold_seconds=4

progress() { echo "[$SECONDS s] $1" >&2; }

# record SYSTEM METRIC VALUE
record() { echo "$3" >>"$scratch/$1.$2"; }

endpoints_of() { endpoints "${first_port[$1]}"; }

# pids_of SYSTEM: sets `pids`.
pids_of() { pids=("${members[@]:${first_index[$1]}:size}"); }

measure_startup() {
  local start
  start=$(millis)
  start_cluster "${first_port[$1]}" "$1"
  await_ready "$(endpoints_of "$1")"
  record "$1" startup $(($(millis) - start))
}

# measure_memory SYSTEM METRIC
measure_memory() {
  pids_of "$1"
  record "$1" "$2" $(($(memory_mib Rss "${pids[@]}") / size))
}

# run_puts SYSTEM ARGUMENT...
run_puts() { short_bench put --warmup 0s --timeout 30s --endpoints "$(endpoints_of "$1")" "${@:2}" >"$scratch/bench"; }

# Startup, idle memory and cold throughput. Leaves the cluster running.
measure_new_cluster() {
  measure_startup "$1"
  sleep 3
  measure_memory "$1" idle
  run_puts "$1" --clients 64 --duration "${cold_seconds}s"
  record "$1" cold "$(bench_result throughput "$scratch/bench")"
}

# measure_load METRIC OPERATION CLIENTS: loads the systems in alternating rounds.
measure_load() {
  local system throughput p50 p99 failed
  bench "$2" --clients "$3" --duration "${opt[seconds]}s" --warmup 200ms --no-fill --timeout 30s \
    --warmup-rounds 2 --warmup-clients 256 --rounds "${opt[rounds]}" \
    --interleave "balsa=$(endpoints_of balsa),etcd=$(endpoints_of etcd)" >"$scratch/bench"
  for system in etcd balsa; do
    read -r _ throughput p50 p99 failed _ < <(grep "^$system " "$scratch/bench" | tr -d ,)
    [ "$failed" = 0 ] || fail "$failed requests to $system failed"
    record "$system" "$1" "$throughput"
    record "$system" "$1-p50" "$p50"
    record "$system" "$1-p99" "$p99"
  done
}

measure_cpu() {
  local before requests
  pids_of "$1"
  before=$(cpu_millis "${pids[@]}")
  run_puts "$1" --clients 256 --duration "$((2 * opt[seconds]))s"
  requests=$(bench_result requests "$scratch/bench")
  record "$1" cpu $((($(cpu_millis "${pids[@]}") - before) * 1000 / requests))
}

# await_put PORT. Attempts time out quickly, because etcd never responds to a put that it forwarded to a dead leader.
await_put() {
  local end=$((SECONDS + 120)) attempts=0
  until http --fail --max-time "$((attempts++ / 50)).1" --output /dev/null --data '{"key":"YQ==","value":"YQ=="}' \
    "http://127.0.0.1:$1/v3/kv/put"; do
    [ "$SECONDS" -lt "$end" ] || fail "timed out writing to port $1"
    sleep 0.02
  done
}

# The leader's position in its cluster, from 0.
find_leader() {
  local i
  for _ in $(seq 100); do
    for ((i = 0; i < size; i++)); do
      http --output "$scratch/metrics" "http://127.0.0.1:$((first_port[$1] + 2 * i))/metrics"
      if grep -q '^etcd_server_is_leader 1' "$scratch/metrics"; then
        echo "$i"
        return
      fi
    done
    sleep 0.1
  done
  fail "$1 has no leader"
}

measure_failover() {
  local leader follower_port start
  leader=$(find_leader "$1")
  follower_port=$((first_port[$1] + 2 * ((leader + 1) % size)))
  await_put "$follower_port"
  start=$(millis)
  stop_member $((first_index[$1] + leader)) KILL
  await_put "$follower_port"
  record "$1" failover $(($(millis) - start))
  restart_member $((first_index[$1] + leader))
  await_ready "$(endpoints_of "$1")"
}

measure() {
  local system round
  progress 'startup, idle memory and the first seconds'
  for ((round = 1; round < opt[rounds]; round++)); do
    for system in etcd balsa; do
      measure_startup "$system"
      stop_clusters
    done
  done
  for system in etcd balsa; do measure_new_cluster "$system"; done

  progress 'memory under load, and warm-up'
  for system in etcd balsa; do
    run_puts "$system" --clients 256 --requests "${opt[puts]}"
    measure_memory "$system" loaded
  done
  run_puts balsa --clients 256 --duration "${opt[warmup]}s"
  short_bench get --clients 256 --warmup 0s --duration "$((opt[warmup] / 3 + 1))s" --no-fill \
    --endpoints "$(endpoints_of balsa)" >/dev/null

  progress 'throughput, latency and CPU'
  measure_load put put 256
  for system in etcd balsa; do measure_cpu "$system"; done
  measure_load single put 1
  measure_load get get 256

  progress failover
  for ((round = 1; round <= opt[rounds]; round++)); do
    for system in etcd balsa; do measure_failover "$system"; done
  done
}

# row METRIC higher|lower UNIT LABEL: a line of input for chart.awk.
row() {
  printf '%s\t%s\t%s\t%s\t%s\n' "$4" "$2" "$3" "$(median <"$scratch/balsa.$1")" "$(median <"$scratch/etcd.$1")"
}

rows() {
  row put higher /s 'Put throughput, 256 clients'
  row get higher /s 'Linearizable get throughput, 256 clients'
  row cpu lower ' µs' 'CPU time per put, all members'
  row put-p99 lower ' ms' 'Put latency (p99), 256 clients'
  row single-p50 lower ' ms' 'Put latency (p50), one client'
  row failover lower ' ms' 'Write gap after killing the leader'
  row startup lower ' ms' 'Cluster startup time'
  row cold higher /s "Put throughput, first $cold_seconds s, 64 clients"
  row idle lower ' MiB' 'Memory per member (RSS), idle'
  row loaded lower ' MiB' "Memory per member (RSS), after ${opt[puts]} puts"
}

main() {
  local output=${opt[output]:-$tree/docs/images/etcd-comparison.svg} jdk_version
  build_balsa
  build_etcd
  SECONDS=0
  measure
  progress 'done'
  jdk_version=$(sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "$jdk/release")
  rows | tee "$scratch/rows" | awk -F '\t' '{ printf "%-42s Balsa %-12s etcd %s\n", $1, $4 $3, $5 $3 }'
  awk -f "$here/chart.awk" -v title="Balsa compared with $(etcd_version), three members each" \
    -v caption="$("$balsa" --version), JDK $jdk_version, default settings, 256-byte values. Members and load generator share $(nproc) cores." \
    "$scratch/rows" >"$scratch/chart.svg"
  mkdir -p "$(dirname "$output")"
  cp "$scratch/chart.svg" "$output"
  echo "Wrote $output"
}
