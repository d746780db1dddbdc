#!/usr/bin/env bash
# Sends the same random requests to etcd and to Balsa, and ends with 1 at the first answer that differs.
#
#   tests/compatibility/differential/run.sh [REQUESTS [SEED]]      100,000 when not given
#
# It starts a member of each, and needs etcd (Debian: apt install etcd-server), or ETCD, the program to compare with.
#
# These differences are meant, and no such requests are sent:
# - A transaction that puts a key and also deletes it: Balsa always refuses it. etcd overlooks it if the deletion has no
#   end, or is in a nested transaction.
# - Numbers that stand for no order, target or comparison: Balsa refuses them. etcd 3.4 ignores them.
# - A watch from the compacted revision on: etcd before 3.4.36 lacks the deletions of that revision.
# - A hash at the compacted revision: etcd 3.4 refuses it, and later versions do not.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../../.." && pwd -P)
# shellcheck source=scripts/cluster.sh
. "$root/scripts/cluster.sh"
# shellcheck source=scripts/jdk.sh
. "$root/scripts/jdk.sh"

begin
start 1 --set cluster.bootstrap=true
"${ETCD:-etcd}" --data-dir "$folder/etcd" --log-level error \
  --listen-client-urls "http://$(client 2)" --advertise-client-urls "http://$(client 2)" \
  --listen-peer-urls "http://$(peer 2)" >"$folder/etcd.log" 2>&1 9>&- &
pids[2]=$!
await "Balsa answers" answers 1 /health 200 ''
await "etcd answers" answers 2 /health 200 ''

jdk=$(find_jdk)
app=$root/target/app/$(head -n 1 "$root/target/app/current")/lib
if "$jdk/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -cp "$app/*" "$here/Differential.java" \
  "${client_ports[2]}" "${client_ports[1]}" "${1:-100000}" "${2:-$RANDOM}" 9>&-; then
  ok "all answers are the same"
else
  wrong "answers differ"
fi
