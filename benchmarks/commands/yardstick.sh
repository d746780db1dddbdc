# CPU time, latency, memory and failover compared with etcd, through etcd's Go client
#
# Three members of each, with the same flags and default settings. All loads take about thirteen minutes:
#
#   cold       startup, idle memory and CPU, then puts of 64 clients in spans of 4 s
#   light      CPU time of a new single member for 150 puts a second, and for renewing 5,000 leases
#   small      puts of 256 bytes and gets, with 1 and 256 clients, warm
#   k8s        guarded updates of node leases and pods under three watchers with prev_kv, and paginated lists
#   failover   kill -9 of the leader with that data: the gap in writes, and the time until the member serves again
#   restart    a rolling restart under 500 puts/s: the p99 latency before and during it, and failed puts
#   big        puts of 100 KiB
#
# Only if they are named, because one needs root, and the other 50 minutes and 30 GB of disk:
#
#   gray       200 puts and gets a second with mutual TLS, a third at a member whose file system is frozen
#   replay     what a Kubernetes cluster does to its store, with mutual TLS. It compacts three times, an API server
#              restarts and lists everything, and the leader is killed

option loads cold,light,small,k8s,failover,restart,big 'loads to run'
option rounds 5 'rounds of each load'
option runs 1 'repetitions of everything; --record keeps the median and the range'
option nodes 5000 'size of the replayed Kubernetes cluster'
option etcd-nodes 0 'another size for etcd, to find the largest that each server holds'
option minutes 20 'length of the replay'
option stall 0 'seconds for which a disk hangs in the replay, instead of the other faults'
option plot '' 'SVG file for the latency over time of gray or replay'
etcd_option

main() {
  local load
  local -a loads isolated=()
  mapfile -t loads < <(items loads)
  for load in "${loads[@]}"; do
    [[ $load =~ ^(cold|light|small|k8s|failover|restart|big|gray|replay)$ ]] || usage_error "unknown load '$load'"
  done
  require go openssl
  [[ ${opt[loads]} != *gray* && ${opt[stall]} == 0 ]] || isolated=(unshare --mount)
  build_balsa
  build_etcd
  (cd "$here/yardstick" && go build -o "$scratch/yardstick" .)
  machine
  printf '\n%-60s %10s %10s\n' '' Balsa "$(etcd_version)"
  for _ in $(seq "${opt[runs]}"); do
    TMPDIR=$data "${isolated[@]}" "$scratch/yardstick" -rounds "${opt[rounds]}" -nodes "${opt[nodes]}" -replay "${opt[minutes]}m" \
      -stall "${opt[stall]}s" -nodes-b "${opt[etcd-nodes]}" -plot "${opt[plot]}" -a "$balsa etcd" -b "$etcd" "${loads[@]}"
  done
}

# A line is "ROW BALSA ETCD ratio RATIO", or "ROW: METRIC ..." if the row has several metrics.
figures() {
  awk -v OFS='|' 'NF > 4 && $(NF - 1) == "ratio" {
    name = $0
    sub(/ +[^ ]+ +[^ ]+ +ratio [^ ]+$/, "", name)
    metric = split(name, part, ": ") > 1 ? ", " part[2] : ""
    print part[1], "Balsa" metric, $(NF - 3)
    print part[1], "etcd" metric, $(NF - 2)
    if (split(metric, word, " ")) print part[1], word[2] " ratio", $NF
  }'
}
