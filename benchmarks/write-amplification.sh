#!/usr/bin/env bash
# Bytes that a member gives its disk for each put of 256 bytes, over an hour, with snapshots, merges and
# compactions. One member of Balsa and one of etcd run at once. Each minute, 64 clients make PUTS (10000) puts
# among 100,000 keys of each, and both keep 100,000 revisions.
#
#   benchmarks/write-amplification.sh [MINUTES]      # 60 unless given
#
# Linux may count a whole large page of its cache for each small write to it. So look at what later minutes
# add, too: new segments of the log bypass the cache.
#
# ETCD=etcd-current in the environment takes the current etcd. Everything it starts it ends.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"

minutes=${1:-60}
puts=${PUTS:-10000}
size=1
"$tree/balsa" --version >/dev/null
start_etcd "$(etcd_program "${ETCD:-etcd}")" 24600 \
  --auto-compaction-mode revision --auto-compaction-retention 100000
start_balsa "$tree/balsa" 24602 history.retention_revisions=100000
await_group 127.0.0.1:24600,127.0.0.1:24602

# per_put PID PORT
per_put() {
  local revision
  revision=$(curl --silent --noproxy '*' --data '{"key":"YQ=="}' "http://127.0.0.1:$2/v3/kv/range" |
    sed 's/.*"revision":"\([0-9]*\)".*/\1/')
  awk -v puts=$((revision - 1)) '$1 == "write_bytes:" { printf "%d B for each of %d puts", $2 / puts, puts }' \
    "/proc/$1/io"
}

SECONDS=0
for minute in $(seq "$minutes"); do
  # Each run has the same keys, so their length makes ten sets of them.
  BALSA_JAVA_OPTS=-XX:TieredStopAtLevel=1 "$tree/balsa" bench put --requests "$puts" --warmup 0s --rounds 1 \
    --key-bytes $((16 + minute % 10)) --interleave etcd=127.0.0.1:24600,balsa=127.0.0.1:24602 >/dev/null
  sleep $((60 * minute > SECONDS ? 60 * minute - SECONDS : 0))
  echo "minute $minute: etcd $(per_put "${members[0]}" 24600), Balsa $(per_put "${members[1]}" 24602)"
done
