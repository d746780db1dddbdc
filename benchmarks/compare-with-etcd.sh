#!/usr/bin/env bash
# Three members of Balsa and three of etcd on this machine, loaded in turns by `balsa bench`.
#
#   benchmarks/compare-with-etcd.sh [CLIENTS …]      # 1 64 256 unless given
#
# ROUNDS (5) and DURATION (2s) of each turn come from the environment, and which etcd: ETCD=etcd is the
# one on the PATH (Debian: apt install etcd-server), ETCD=etcd-current the current one, which is built
# once with Go. Everything it starts it ends, and its data goes with it.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"

rounds=${ROUNDS:-5}
duration=${DURATION:-2s}
clients=("$@")
[ $# -gt 0 ] || clients=(1 64 256)

"$tree/balsa" --version >/dev/null
program=$(etcd_program "${ETCD:-etcd}")
start_etcd "$program" 12379
start_balsa "$tree/balsa" 13379
balsa=$(endpoints 13379)
etcd=$(endpoints 12379)
await_group "$balsa,$etcd"

# A Java server that has just started is compiled while it runs.
"$tree/balsa" bench put --clients 256 --duration 40s --endpoints "$balsa" >/dev/null
"$tree/balsa" bench get --clients 16 --duration 10s --endpoints "$balsa" >/dev/null
"$tree/balsa" bench put --clients 256 --duration 5s --endpoints "$etcd" >/dev/null
# A single client takes other ways through the code.
for group in "$balsa" "$etcd"; do
  "$tree/balsa" bench put --clients 1 --duration 10s --no-fill --endpoints "$group" >/dev/null
  "$tree/balsa" bench get --clients 1 --duration 5s --no-fill --endpoints "$group" >/dev/null
done

# compare CLIENTS LOAD …. The load generator is a new Java program each time, and must be warm, too.
compare() {
  printf '\n== %s, %s clients\n' "${*:2}" "$1"
  "$tree/balsa" bench "${@:2}" --clients "$1" --duration "$duration" --warmup 200ms --no-fill \
    --warmup-rounds 4 --warmup-clients 256 --rounds "$rounds" --interleave "balsa=$balsa,etcd=$etcd"
}

echo "$("$program" --version | head -1); $(nproc) cores; $rounds rounds of $duration each; load over all members"
for count in "${clients[@]}"; do
  compare "$count" put
  compare "$count" get --consistency linearizable
  compare "$count" get --consistency serializable
done

printf '\n== put, 256 clients: all three members together\n'
for _ in $(seq "$rounds"); do
  cost etcd "${members[*]:0:3}" put --clients 256 --endpoints "$etcd"
  cost balsa "${members[*]:3:3}" put --clients 256 --endpoints "$balsa"
done

printf '\nBeside a busy loop on each core:\n'
for _ in $(seq "$(nproc)"); do
  timeout 600 sh -c 'while :; do :; done' &
  members+=($!)
done
compare 1 put
compare 64 put
