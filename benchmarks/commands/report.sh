# Writes the figures of results.tsv into the documents, and draws the README's chart
#
# report.awk describes how a document selects figures. Check that the text around them still agrees.

option output '' 'directory to write to (default: the source tree)'

# FIGURE OF `yardstick` | METRIC, IF IT HAS SEVERAL | WHICH IS BETTER | UNIT | LABEL
readonly chart_rows='put, 256 clients|requests/s|higher|/s|Put throughput, 256 clients
put, 256 clients|CPU µs|lower| µs|CPU time per put, 256 clients
linearizable get, 256 clients|CPU µs|lower| µs|CPU time per linearizable get
serializable get, 256 clients|CPU µs|lower| µs|CPU time per serializable get
Kubernetes update, 64 clients|CPU µs|lower| µs|CPU time per Kubernetes update
put of 100 KiB, 16 clients|CPU µs|lower| µs|CPU time per put of 100 KiB
put, 1 client|p50 ms|lower| ms|Put latency (p50), one client
write gap after killing the leader, s||lower| s|Write gap after killing the leader
time until that member serves again, s||lower| s|Time until that member serves again
new cluster, puts/s in seconds 0 to 4||higher|/s|New cluster: puts in seconds 0 to 4
new cluster, puts/s in seconds 4 to 8||higher|/s|New cluster: puts in seconds 4 to 8
new cluster, puts/s in seconds 8 to 12||higher|/s|New cluster: puts in seconds 8 to 12
private memory when idle, MiB||lower| MiB|Private memory per member, idle
private memory after small puts, MiB||lower| MiB|Private memory after small puts'

# render PATH ARGUMENT...: runs awk, and replaces the file only if that succeeds.
render() {
  local file=${opt[output]:-$tree}/$1
  awk "${@:2}" >"$scratch/rendered"
  mkdir -p "${file%/*}"
  cp "$scratch/rendered" "$file"
}

main() {
  local document
  for document in $(cd "$tree" && grep -rlE --include '*.md' '<!-- (table|runs|ratio|range): ' README.md docs); do
    render "$document" -f "$here/results.awk" -f "$here/report.awk" "$here/results.tsv" "$tree/$document"
  done
  render docs/images/etcd-comparison.svg -f "$here/results.awk" -f "$here/chart.awk" "$here/results.tsv" - <<<"$chart_rows"
}
