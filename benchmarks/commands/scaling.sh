# Put throughput by value size and by number of connections, keys and members
#
# Unless a line says otherwise: three members, 256 clients, and values of 256 bytes.

option seconds 10 'length of each measurement'
option keys 1000000 'keys in the large store'

# puts TITLE ARGUMENT...
puts() {
  # Each line starts a new load generator; with C1 only, it does not spend the run compiling itself.
  BALSA_JAVA_OPTS=-XX:TieredStopAtLevel=1 cost "$1" "${members[*]}" put "${@:2}" --timeout 30s \
    --endpoints "$(endpoints "$port")"
}

# new_cluster SIZE
new_cluster() {
  stop_clusters
  size=$1
  start_balsa "$port"
  await_ready "$(endpoints "$port")"
  puts warm-up --clients 256 --duration "$((8 * size))s" >/dev/null
  puts "$size members" --clients 256 "$duration"
}

main() {
  local count duration=--duration=${opt[seconds]}s
  ulimit -n "$(ulimit -Hn)"
  build_balsa
  new_cluster 3
  for count in 1 100 1000; do
    puts "$count connections" --clients "$count" --connections "$count" "$duration"
  done
  puts '10000 connections' --clients 10000 --connections 10000 --duration 20s
  fill --keys "${opt[keys]}" --clients 1024 --endpoints "$(endpoints "$port")"
  puts "${opt[keys]} keys" --clients 256 --keys "${opt[keys]}" "$duration"
  puts '16 B' --clients 256 --value-bytes 16 "$duration"
  puts '4 KiB' --clients 256 --value-bytes 4096 "$duration"
  puts '64 KiB, 16 clients' --clients 16 --keys 100 --value-bytes 65536 "$duration"
  puts '1 MiB, 16 clients' --clients 16 --keys 100 --value-bytes 1048576 "$duration"
  new_cluster 5
  new_cluster 7
}
