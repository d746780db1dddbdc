# Clusters with different settings, JVM options or builds, under the same load
#
# The clusters take turns, and the first is the baseline. A cluster is NAME=WORD..., where each word is a setting
# (KEY=VALUE), a JVM option, or the absolute path of another build's launcher. Values are 256 bytes. For example:
#
#   benchmarks/run settings --cluster g1= --cluster serial=-XX:+UseSerialGC --cluster before=/path/to/balsa

repeatable_option cluster 'cluster to measure' tcp= grpc=raft.transport=grpc
option workloads put 'put, get or both'
option clients 1,64 'numbers of concurrent requests'
option rounds 5 'rounds for each workload'
option seconds 2 'length of a round, per cluster'
option warmup 40 'seconds of puts per cluster before the first round'

main() {
  local clusters cluster workload clients targets=
  mapfile -t clusters <<<"${opt[cluster]}"
  [ ${#clusters[@]} -ge 2 ] || usage_error 'at least two clusters are needed'
  ! grep -qv = <<<"${opt[cluster]}" || usage_error '--cluster takes NAME=WORD...'
  build_balsa
  "$balsa" --version

  echo 'During warm-up, with 64 clients'
  for cluster in "${clusters[@]}"; do
    start_cluster "$port" "$cluster"
    await_ready "$(endpoints "$port")"
    targets+=${targets:+,}${cluster%%=*}=$(endpoints "$port")
    cost "${cluster%%=*}" "${members[*]: -3}" put --duration "${opt[warmup]}s" --endpoints "$(endpoints "$port")"
    port=$((port + 2 * size))
  done

  for workload in $(items workloads); do
    for clients in $(items clients); do
      printf '\n%s, %s clients\n' "$workload" "$clients"
      bench "$workload" --interleave "$targets" --rounds "${opt[rounds]}" --clients "$clients" \
        --duration "${opt[seconds]}s" --warmup 200ms --warmup-rounds 2 --no-fill
    done
  done
}
