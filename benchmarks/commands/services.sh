# Watches, lease renewals and paginated lists on one member, compared with etcd

option watches 1000 'watches that receive events'
option streams 10 'streams that carry the watches'
option idle 100000 'idle watches, for their memory'
option leases 10000 'leases to renew'
option listed 10000 'keys to list'
option writes 64 'writes in flight'
option rounds 3 'rounds for each workload'
option seconds 5 'length of a round, per server'
option warmup 60 'seconds of load per server before the first round'
etcd_option

main() {
  local name arguments=()
  for name in watches streams idle leases listed writes rounds seconds warmup; do
    arguments+=("$name=${opt[$name]}")
  done
  size=1
  build_balsa
  build_benchmarks
  build_etcd
  start_etcd "$port" --enable-pprof
  start_balsa "$second_port"
  await_ready "127.0.0.1:$port,127.0.0.1:$second_port"
  echo "$(etcd_version); $(machine)"
  java_benchmark service.ServiceComparison \
    "etcd=127.0.0.1:$port@${members[0]}" "balsa=127.0.0.1:$second_port@${members[1]}" "${arguments[@]}"
}

figures() {
  awk -v OFS='|' '
    { server = $1 == "balsa" ? "Balsa" : $1; what = $0; sub(/^[a-z]+ +/, "", what) }
    / idle watches: / { print "heap per idle watch, bytes", server, $5 }
    / events\/s / { sub(/ +[0-9,]+ writes.*/, "", what); print "events/s, " what, server, $(NF - 6) }
    / per lease$/ { print "lease renewals/s", server, $3; print "CPU µs per renewal", server, $4 }
    / per list$/ { print "paginated lists/s, " $4 " keys", server, $6 }'
}
