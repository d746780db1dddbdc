# Put and get throughput and latency of three members, compared with etcd
#
# Both clusters run on this machine and are loaded in alternating rounds. The last part repeats the puts with a busy
# loop on every core.

option clients 1,64,256 'numbers of concurrent requests'
option rounds 5 'rounds for each workload'
option seconds 2.0 'length of a round, per cluster'
option warmup 40 'seconds of puts that warm up the JVMs; other warm-up phases scale with it'
etcd_option

# compare CLIENTS ARGUMENT.... The load generator is a new JVM each time, so it needs warm-up rounds too.
compare() {
  printf '\n== %s, %s clients\n' "${*:2}" "$1"
  bench "${@:2}" --clients "$1" --duration "$(awk "BEGIN { print int(${opt[seconds]} * 1000) }")ms" --warmup 200ms \
    --no-fill --warmup-rounds 4 --warmup-clients 256 --rounds "${opt[rounds]}" \
    --interleave "balsa=$balsa_endpoints,etcd=$etcd_endpoints"
}

# warm_up ENDPOINTS OPERATION CLIENTS DIVISOR
warm_up() {
  bench "$2" --clients "$3" --duration "$((opt[warmup] * 1000 / $4))ms" --no-fill --endpoints "$1" >/dev/null
}

main() {
  local target clients
  build_balsa
  build_etcd
  start_etcd "$port"
  start_balsa "$second_port"
  etcd_endpoints=$(endpoints "$port") balsa_endpoints=$(endpoints "$second_port")
  await_ready "$balsa_endpoints,$etcd_endpoints"

  warm_up "$balsa_endpoints" put 256 1
  warm_up "$balsa_endpoints" get 16 4
  warm_up "$etcd_endpoints" put 256 8
  for target in "$balsa_endpoints" "$etcd_endpoints"; do
    fill --endpoints "$target"
    # A single client takes different code paths.
    warm_up "$target" put 1 4
    warm_up "$target" get 1 8
  done

  echo "$(etcd_version); $(machine); ${opt[rounds]} rounds of ${opt[seconds]} s; load spread over all members"
  for clients in $(items clients); do
    compare "$clients" put
    compare "$clients" get --consistency linearizable
    compare "$clients" get --consistency serializable
  done

  printf '\n== put, 256 clients: CPU and memory of all three members\n'
  for _ in $(seq "${opt[rounds]}"); do
    cost etcd "${members[*]:0:3}" put --clients 256 --endpoints "$etcd_endpoints"
    cost balsa "${members[*]:3:3}" put --clients 256 --endpoints "$balsa_endpoints"
  done

  printf '\nWith a busy loop on every core:\n'
  for _ in $(seq "$(nproc)"); do
    timeout 600 sh -c 'while :; do :; done' &
    background+=($!)
  done
  compare 1 put
  compare 64 put
}
