# Latency of the storage engine alone, without Raft
#
# Fills a store with values of 1 KiB, then runs random puts, gets and lists, and puts during a snapshot.

option mib 1024 'size of the store'
option engine rocksdb 'storage engine: rocksdb or memory, which needs a heap larger than the store'
option heap 512m 'maximum heap'
option directory '' "a directory for RocksDB's files (default: benchmarks/target)"

main() {
  [[ ${opt[engine]} =~ ^(rocksdb|memory)$ ]] || usage_error "unknown engine '${opt[engine]}'"
  build_benchmarks
  directory=$(mktemp -d "${opt[directory]:-$here/target}/large-store-XXXX")
  trap 'rm -rf "$directory"; clean_up' EXIT
  heap=${opt[heap]} java_benchmark service.LargeStore "mib=${opt[mib]}" "engine=${opt[engine]}" "directory=$directory"
}
