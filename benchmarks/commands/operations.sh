# Deletes, transactions, leases, locks, elections, logins, watches, compaction, snapshots and imports, compared with etcd
#
# Three members of each, in plaintext. Every operation is timed at a small and a large size, through gRPC, JSON and the
# Java client, or through the command line if only that has it. Takes about eight minutes.

option keys 10000 'the large size; a snapshot has ten times as many keys'
option seconds 1.5 'time for each operation, interface and server; every operation runs at least four times'
option warmup 40 'seconds of puts for Balsa, after the snapshots and imports'
option only '' 'run only the operations whose names contain one of these words'
option commit '' 'the commit to measure (default: the source tree as it is)'
etcd_option

main() {
  require go
  build_balsa "${opt[commit]}"
  build_benchmarks
  build_etcd
  go -C "$here/etcd" build -o "$here/target/etcdutl" ./etcdutl
  start_etcd "$port"
  start_balsa "$second_port"
  await_ready "$(endpoints "$port"),$(endpoints "$second_port")"
  echo "$(etcd_version); $(machine)"
  JAVA_HOME=$jdk java_benchmark operations.OperationComparison \
    "balsa=$(endpoints "$second_port")" "etcd=$(endpoints "$port")" \
    "command=$app/bin/balsa" "etcdutl=$here/target/etcdutl" "scratch=$scratch" \
    "keys=${opt[keys]}" "seconds=${opt[seconds]}" "warmup=${opt[warmup]}" "only=${opt[only]}"
}

figures() {
  awk -F ' *[|] *' -v OFS='|' '$4 ~ /^[0-9.]+$/ {
    print $2, "Balsa, " $3 " ms", $4
    if ($5 == "") next
    print $2, "etcd, " $3 " ms", $5
    print $2, $3 " ratio", $6
  }'
}
