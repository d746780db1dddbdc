# Many Raft groups on three processes: idle cost, start, failover, and writes compared with SOFAJRaft
#
# For each number of idle groups, it prints their cost and the time of a start and a failover. A table then compares the
# throughput of durable writes that are spread over the groups. Takes about ten minutes. An empty list skips its part.

option idle 100,10000 'numbers of idle groups'
option settle 10.0 'seconds before the idle measurement, and of it'
option contenders member:1,jraft:100,host:1,host:100,host:1000 'implementations to compare, with their numbers of groups'
option clients 1024 'writes in flight, on all groups together'
option value-bytes 256 'size of a value'
option rounds 3 'rounds'
option seconds 3.0 'length of a round, per contender'
option warmup 45.0 'seconds of warm-up per contender'
# With the default inlining limits, three JVMs on two cores are still compiling when the warm-up ends.
option java-options "-Xms1g -Xmx1g -XX:+UseParallelGC -XX:+UseTransparentHugePages -XX:+UseCompactObjectHeaders \
-XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=5" 'JVM options of each process'

main() {
  local peers=()
  build_benchmarks
  [[ ${opt[contenders]} != *jraft* ]] || build_peer jraft HostContender JraftHosts
  heap=256m java_benchmark group.ManyGroups "idle=${opt[idle]//,/;}" "settle=${opt[settle]}" \
    "contenders=${opt[contenders]//,/;}" "clients=${opt[clients]}" "value=${opt[value-bytes]}" "rounds=${opt[rounds]}" \
    "seconds=${opt[seconds]}" "warmup=${opt[warmup]}" "directory=$here/target" "${peers[@]}" \
    "java=${opt[java-options]} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
}

figures() {
  awk -F ' *[|] *' -v OFS='|' '$3 ~ /^[0-9,]+$/ {
    gsub(",", "", $3)
    name = $2 ":" $3
    print "writes/s", name, $4; print "CPU µs per write", name, $7; print "ratio to the first", name, $8
  }'
}
