# Heap, disk, restart time and time to add a member, by number of keys
#
# A single member with keys of 16 bytes and values of 100 bytes. The columns:
#
#   heap/key     live heap after a full GC, minus that of an empty member
#   disk/write   bytes written to the block device, by any process
#   directory    size of the data directory
#   restart      from kill -9 to the first linearizable read
#   new member   until a second member has been added, has caught up and is a voter
#   fill         time to write the keys

option keys 10000,100000,1000000 'numbers of keys'

live_kib() {
  "$jdk/bin/jcmd" "${members[0]}" GC.run >/dev/null
  "$jdk/bin/jcmd" "${members[0]}" GC.run >/dev/null
  "$jdk/bin/jcmd" "${members[0]}" GC.heap_info | sed -n 's/.*used \([0-9]*\)K.*/\1/p' | head -1
}

device_bytes_written() {
  sync
  awk '{ printf "%.0f", $7 * 512 }' "/sys/class/block/$(basename "$(df --output=source "$data" | tail -1)")/stat"
}

# Starts a second member, and sets `add_millis` to the time until it is a voter.
add_member() {
  local start second=127.0.0.1:$((port + 2))
  start_balsa_member "$port" 2 cluster.join=true "cluster.peers=1=127.0.0.1:$((port + 1))"
  until http --fail --max-time 5 --output /dev/null "http://$second/livez"; do
    check_members
    sleep 0.02
  done
  start=$(millis)
  "$balsa" member add "2=127.0.0.1:$((port + 3))" --promote --endpoints "$client,$second" \
    --timeout 60s --catch-up-timeout 10m >/dev/null
  add_millis=$(($(millis) - start))
}

# measure KEYS
measure() {
  local keys=$1 empty_kib full_kib bytes start fill_millis directory_kib restart_millis add_millis
  start_balsa "$port"
  await_ready "$client"
  empty_kib=$(live_kib)
  bytes=$(device_bytes_written)
  start=$(millis)
  fill --keys "$keys" --value-bytes 100 --clients 512 --endpoints "$client"
  fill_millis=$(($(millis) - start))
  bytes=$(($(device_bytes_written) - bytes))
  full_kib=$(live_kib)
  directory_kib=$(du -sk "$data/$port-1" | cut -f1)
  stop_member 0 KILL
  start=$(millis)
  restart_member 0
  await_ready "$client"
  restart_millis=$(($(millis) - start))
  add_member
  printf '%10d %9d B %9d B %8d MiB %9d ms %9d ms %10d ms\n' "$keys" $(((full_kib - empty_kib) * 1024 / keys)) \
    $((bytes / keys)) $((directory_kib / 1024)) "$restart_millis" "$add_millis" "$fill_millis"
  stop_clusters
}

main() {
  local keys heap_bytes
  size=1 client=127.0.0.1:$port
  build_balsa
  heap_bytes=$("$jdk/bin/java" -XX:+PrintFlagsFinal -version 2>/dev/null | sed -n 's/.* MaxHeapSize *= \([0-9]*\).*/\1/p')
  echo "$("$balsa" --version), $(machine), maximum heap $((heap_bytes >> 20)) MiB"
  printf '%10s %11s %11s %12s %12s %12s %13s\n' keys heap/key disk/write directory restart 'new member' fill
  for keys in $(items keys); do measure "$keys"; done
}
