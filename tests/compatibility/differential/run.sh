#!/usr/bin/env bash
# Sends the same random requests to etcd and to Balsa, and exits with 1 at the first response that differs.
#
#   tests/compatibility/differential/run.sh [REQUESTS [SEED]]      default: 100,000 requests
#
# Starts one member of each. Needs etcd 3.4 (Debian: apt install etcd-server), or its path in ETCD. etcd 3.7 differs
# from both: it omits the lease from a keys-only range, and reports the first error of a transaction, even of a read.
#
# These differences are intended, so no such requests are sent:
# - A transaction that puts and deletes the same key: Balsa always rejects it. etcd misses the conflict if the delete
#   range is unbounded or in a nested transaction.
# - Unknown enum values for a sort order, target or comparison: Balsa rejects them, etcd 3.4 ignores them.
# - A watch that starts at the compacted revision: etcd before 3.4.36 omits the deletions of that revision.
# - A hash at the compacted revision: etcd 3.4 rejects it, later versions do not.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../../.." && pwd -P)
# shellcheck source=scripts/cluster.sh
. "$root/scripts/cluster.sh"
# shellcheck source=scripts/jdk.sh
. "$root/scripts/jdk.sh"

begin
start 1 --set cluster.bootstrap=true
"${ETCD:-etcd}" --data-dir "$work_dir/etcd" --log-level error \
  --listen-client-urls "http://$(client 2)" --advertise-client-urls "http://$(client 2)" \
  --listen-peer-urls "http://$(peer 2)" >"$work_dir/etcd.log" 2>&1 9>&- &
pids[2]=$!
await "Balsa responds" responds 1 /health 200 ''
await "etcd responds" responds 2 /health 200 ''

jdk=$(find_jdk)
app=$root/target/app/$(head -n 1 "$root/target/app/current")/lib
if "$jdk/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -cp "$app/*" "$here/Differential.java" \
  "${client_ports[2]}" "${client_ports[1]}" "${1:-100000}" "${2:-$RANDOM}" 9>&-; then
  ok "all responses are equal"
else
  fail "responses differ"
fi
