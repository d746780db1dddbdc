# Durable writes per second, for each way to write a file and for both log stores
#
# Reports the median of the rounds. Takes about four minutes. Nothing else should write to the disk meanwhile.

option directory '' 'a directory on the disk to measure (default: benchmarks/target)'
option rounds 5 'rounds for each technique and size'
option seconds 2.0 'length of a round, per technique and size'
option only '' "regular expression that selects techniques by title, such as 'DSYNC|log'"

main() {
  build_benchmarks
  java_benchmark disk.DiskComparison "directory=${opt[directory]:-$here/target}" "rounds=${opt[rounds]}" \
    "seconds=${opt[seconds]}" "only=${opt[only]}"
}
