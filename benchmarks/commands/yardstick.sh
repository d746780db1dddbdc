# CPU time, latency, memory and failover compared with etcd, through etcd's Go client
#
# Three members of each, with the same flags and default settings. As in production, with mutual TLS (23 minutes):
#
#   steady     300 Kubernetes updates a second, from the first second of a new cluster
#   settled    the same once nothing is left to compile, and the least that an update can cost; needs a C compiler
#   rolling    a rolling restart under 300 puts and gets a second, from one client that knows all members
#   connect    500 clients connect to one member at once and read a key, four times
#   keys       two million keys: filling, 300 puts a second, memory, and a killed member's restart
#
# In plaintext, mostly at saturation (11 minutes):
#
#   cold       startup, idle memory and CPU
#   light      CPU time of a new single member for 150 puts a second, and for renewing 5,000 leases
#   small      puts of 256 bytes and gets, with 1 and 256 clients, warm
#   k8s        guarded updates of node leases and pods under three watchers with prev_kv, and paginated lists
#   failover   kill -9 of the leader with that data: the gap in writes, and the time until the member serves again
#   big        puts of 100 KiB
#
# Only if they are named, because one needs root, and the other 50 minutes and 30 GB of disk:
#
#   gray       200 puts and gets a second with mutual TLS, a third at a member whose file system is frozen
#   replay     what a Kubernetes cluster does to its store, with mutual TLS. It compacts three times, an API server
#              restarts and lists everything, and the leader is killed

option loads steady,settled,rolling,connect,keys,cold,light,small,k8s,failover,big 'loads to run'
option commit '' 'the commit to measure (default: the source tree as it is)'
option baseline '' 'a commit to compare it with, instead of etcd'
option warm 40 'seconds for which Balsa warms up before a load at saturation'
option settle 200 'the same before settled'
option threads no 'yes prints the cost of an update of settled by thread'
option rounds 5 'rounds of each load'
option runs 1 'repetitions of everything; --record keeps the median and the range'
option nodes 5000 'size of the replayed Kubernetes cluster'
option etcd-nodes 0 'another size for etcd, to find the largest that each server holds'
option minutes 20 'length of the replay'
option stall 0 'seconds for which a disk hangs in the replay, instead of the other faults'
option plot '' 'SVG file for the latency over time of gray or replay'
etcd_option

main() {
  local load a b other warm_b=5 settle_b=20
  local -a loads isolated=() of_settled=()
  mapfile -t loads < <(items loads)
  for load in "${loads[@]}"; do
    [[ $load =~ ^(steady|settled|rolling|connect|keys|cold|light|small|k8s|failover|big|gray|replay)$ ]] || usage_error "unknown load '$load'"
  done
  [[ ${opt[threads]} =~ ^(yes|no)$ ]] || usage_error "--threads takes yes or no, not '${opt[threads]}'"
  require go openssl
  [[ ${opt[loads]} != *gray* && ${opt[stall]} == 0 ]] || isolated=(unshare --mount)
  build_balsa "${opt[commit]}"
  a="$app/bin/balsa etcd"
  if [ -n "${opt[baseline]}" ]; then
    build_balsa "${opt[baseline]}"
    b="$app/bin/balsa etcd" other=${opt[baseline]} warm_b=${opt[warm]} settle_b=${opt[settle]}
  else
    build_etcd
    b=$etcd other=$(etcd_version)
  fi
  (cd "$here/yardstick" && go build -o "$scratch/yardstick" .)
  if [[ ${opt[loads]} == *settled* ]]; then
    require "${CC:-cc}"
    "${CC:-cc}" -std=c23 -O2 -pthread -o "$scratch/floor" "$here/src/main/c/floor.c"
    of_settled=(-settle "${opt[settle]}s" -settle-b "${settle_b}s" -floor "$scratch/floor")
    [ "${opt[threads]}" = no ] || of_settled+=(-threads)
  fi
  machine
  printf '\n%-60s %10s %10s\n' '' "${opt[commit]:-Balsa}" "$other"
  for _ in $(seq "${opt[runs]}"); do
    JAVA_HOME=$jdk TMPDIR=$data "${isolated[@]}" "$scratch/yardstick" -a "$a" -b "$b" -warm "${opt[warm]}s" -warm-b "${warm_b}s" \
      -rounds "${opt[rounds]}" -nodes "${opt[nodes]}" -nodes-b "${opt[etcd-nodes]}" -replay "${opt[minutes]}m" \
      -stall "${opt[stall]}s" -plot "${opt[plot]}" "${of_settled[@]}" "${loads[@]}"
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
