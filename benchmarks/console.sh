#!/usr/bin/env bash
# What the web console costs, in Chromium, with a member on this machine: how long until its first
# view shows the health of the cluster, how much processor time an open overview takes from the
# member, and how long a search takes.
#
#   benchmarks/console.sh [KEYS]      # 1000000 to search unless given
#
# Takes about two and a half minutes. Needs a JDK 25 and Chromium. Everything it starts it ends.
set -euo pipefail

tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
# shellcheck source=scripts/jdk.sh
. "$tree/scripts/jdk.sh"
jdk=$(find_jdk)
"$tree/balsa" --version >/dev/null
read -r current <"$tree/target/app/current"
libraries=$tree/target/app/$current/lib/*
client=127.0.0.1:23791
data=$(mktemp -d)
member=
finish() {
  [ -z "$member" ] || kill -KILL "$member" 2>/dev/null || true
  rm -rf "$data"
}
trap finish EXIT

# The browser of the tests.
tests=$tree/server/app/src/test/java/io/balsa/server/console
"$jdk/bin/javac" -proc:none -nowarn -d "$data/classes" -classpath "$libraries" \
  "$tests"/{Chromium,BrowserPage,ConsoleMeasurement}.java

"$tree/balsa" serve --data-dir "$data/member" --listen-addr 127.0.0.1:23792 --http-port 23791 \
  --set cluster.bootstrap=true --set limits.txn_operations_max=1000 \
  --log-level warn >"$data/log" 2>&1 </dev/null &
member=$!
until curl -sf -o /dev/null "http://$client/ready?status"; do
  kill -0 "$member" || { cat "$data/log" >&2; exit 1; }
  sleep 0.05
done

echo "$(nproc) cores, load $(cut -d ' ' -f 1 /proc/loadavg)"
"$jdk/bin/java" -classpath "$data/classes:$libraries" \
  io.balsa.server.console.ConsoleMeasurement "http://$client" "$member" "${1:-1000000}"
