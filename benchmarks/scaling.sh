#!/usr/bin/env bash
# How puts scale: with the size of values, the number of connections, of keys and of members. One line for
# each, with 256 clients, values of 256 bytes and three members unless it says otherwise.
#
#   benchmarks/scaling.sh
#
# SECONDS_EACH (10) comes from the environment. Everything it starts it ends, and its data goes with it.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"

port=24400
ulimit -n "$(ulimit -Hn)"

puts() {
  # Each line has a generator of its own, which must not compile for all of its time.
  BALSA_JAVA_OPTS=-XX:TieredStopAtLevel=1 cost "$1" "${members[*]}" put "${@:2}" --timeout 30s \
    --endpoints "$(endpoints "$port")"
}

start() {
  size=$1
  start_balsa "$tree/balsa" "$port"
  await_group "$(endpoints "$port")"
  puts 'warm-up' --clients 256 --duration "$((8 * size))s" >/dev/null
  puts "$size members" --clients 256 "$time"
}

"$tree/balsa" --version >/dev/null
time=--duration=${SECONDS_EACH:-10}s
start 3
for count in 1 100 1000; do
  puts "$count connections" --clients "$count" --connections "$count" "$time"
done
puts '10000 connections' --clients 10000 --connections 10000 --duration 20s
"$tree/balsa" bench get --keys 1000000 --clients 1024 --requests 1 --warmup 0s \
  --endpoints "$(endpoints "$port")" >/dev/null
puts 'a million keys' --clients 256 --keys 1000000 "$time"
puts '16 B' --clients 256 --value-bytes 16 "$time"
puts '4 KiB' --clients 256 --value-bytes 4096 "$time"
puts '64 KiB, 16 clients' --clients 16 --keys 100 --value-bytes 65536 "$time"
puts '1 MiB, 16 clients' --clients 16 --keys 100 --value-bytes 1048576 "$time"
for count in 5 7; do
  end_groups
  start "$count"
done
