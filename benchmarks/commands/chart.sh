# The README's chart and the table of docs/operate/performance.md, from saved runs of `yardstick`
#
# For each row, it shows the run with the median ratio. Check that the text around the chart still agrees with it.

option runs '' 'comma-separated files, each with the output of one run'
option output '' 'SVG file to write (default: docs/images/etcd-comparison.svg)'

# NAME IN A RUN | WHICH IS BETTER | UNIT | LABEL
readonly chart_rows='put, 256 clients: requests/s|higher|/s|Put throughput, 256 clients
put, 256 clients: CPU us|lower| µs|CPU time per put, 256 clients
get, 256 clients: CPU us|lower| µs|CPU time per linearizable get
serializable get, 256 clients: CPU us|lower| µs|CPU time per serializable get
k8s update, 64 clients: CPU us|lower| µs|CPU time per Kubernetes update
put of 100 KiB, 16 clients: CPU us|lower| µs|CPU time per put of 100 KiB
put, 1 clients: p50 ms|lower| ms|Put latency (p50), one client
leader killed: seconds without writes|lower| s|Write gap after killing the leader
leader killed: seconds until it is back|lower| s|Time until that member serves again
cold, puts/s 0-4 s|higher|/s|New cluster: puts in seconds 0 to 4
cold, puts/s 4-8 s|higher|/s|New cluster: puts in seconds 4 to 8
cold, puts/s 8-12 s|higher|/s|New cluster: puts in seconds 8 to 12
idle: of which private|lower| MiB|Private memory per member, idle
after small puts: of which private|lower| MiB|Private memory after small puts'

# median_run NAME: prints the ratio, Balsa's value and etcd's.
median_run() {
  awk -v name="$1" 'index($0, name " ") == 1 { print $NF, $(NF - 3), $(NF - 2) }' "${runs[@]}" | sort -g |
    awk '{ line[NR] = $0 } END { print line[int((NR + 1) / 2)] }'
}

main() {
  local output=${opt[output]:-$tree/docs/images/etcd-comparison.svg} name better unit label ratio ours theirs
  local -a runs
  [ -n "${opt[runs]}" ] || usage_error "--runs is required: save the output of 'benchmarks/run yardstick'"
  mapfile -t runs < <(items runs)
  printf '| | Balsa | etcd | Ratio |\n| --- | --: | --: | --: |\n'
  while IFS='|' read -r name better unit label; do
    read -r ratio ours theirs < <(median_run "$name")
    [ -n "$ratio" ] || fail "no run has the row '$name'"
    printf '| %s | %s | %s | %s |\n' "$label" "$ours$unit" "$theirs$unit" "$ratio"
    printf '%s\t%s\t%s\t%s\t%s\n' "$label" "$better" "$unit" "$ours" "$theirs" >>"$scratch/rows"
  done <<<"$chart_rows"
  awk -f "$here/chart.awk" -v title='Balsa compared with etcd, three members each' \
    -v caption="Default settings, etcd's Go client. CPU time is that of all three members." \
    "$scratch/rows" >"$scratch/chart.svg"
  cp "$scratch/chart.svg" "$output"
}
