#!/usr/bin/env bash
# How long short commands take, beside those of etcd: `balsa --version` and `etcdctl version`, which
# ask nobody, and `get` and `put` of one key at one member.
#
#   benchmarks/command-start.sh [ROUNDS]      # 20 unless given
#
# Each round runs every command once, in turns. Prints the least and the median of the time and of the
# processor time. Needs etcdctl, and a JDK 25. On a busy machine the least says most, and so does a run
# with priority: `chrt -r 5 benchmarks/command-start.sh`. What it starts it ends.
set -euo pipefail

rounds=${1:-20}
tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
"$tree/balsa" --version >/dev/null
read -r current <"$tree/target/app/current"
balsa=$tree/target/app/$current/bin/balsa
# shellcheck source=scripts/jdk.sh
. "$tree/scripts/jdk.sh"
JAVA_HOME=$(find_jdk)
export JAVA_HOME ETCDCTL_API=3
data=$(mktemp -d)
member=
finish() {
  [ -z "$member" ] || kill -TERM "$member" 2>/dev/null || true
  [ -z "$member" ] || wait "$member" || true
  rm -rf "$data"
}
trap finish EXIT

address=127.0.0.1:23791
BALSA_JAVA_OPTS=-XX:TieredStopAtLevel=1 "$balsa" serve \
  --data-dir "$data/member" --listen-addr 127.0.0.1:0 --http-port "${address##*:}" \
  --set cluster.bootstrap=true >"$data/log" 2>&1 </dev/null &
member=$!
until "$balsa" put --endpoints "$address" key value >/dev/null 2>&1; do
  kill -0 "$member" || { cat "$data/log" >&2; exit 1; }
done

sleep 5 # The machine is not idle while the member starts.

names=('balsa --version' 'etcdctl version' 'balsa get' 'balsa get --prefix' 'etcdctl get' 'balsa put' 'etcdctl put')
run() {
  case $1 in
    'balsa --version') "$balsa" --version ;;
    'etcdctl version') etcdctl version ;;
    'balsa get') "$balsa" get --endpoints "$address" key ;;
    'balsa get --prefix') "$balsa" get --endpoints "$address" --prefix key ;;
    'etcdctl get') etcdctl --endpoints "$address" get key ;;
    'balsa put') "$balsa" put --endpoints "$address" key value ;;
    'etcdctl put') etcdctl --endpoints "$address" put key value ;;
  esac >/dev/null
}

TIMEFORMAT='%R %U %S'
for _ in $(seq "$rounds"); do
  for name in "${names[@]}"; do
    { time run "$name"; } 2>>"$data/$name"
  done
done

# The least and the median of a column, in ms.
least_and_median() {
  sort -n | awk '{a[NR] = $1 * 1000} END {printf "%6d %6d", a[1], a[int((NR + 1) / 2)]}'
}

echo "$(nproc) cores, load $(cut -d ' ' -f 1 /proc/loadavg), $rounds rounds, ms"
printf '%-18s %13s   %13s\n' '' 'least, median' 'CPU'
for name in "${names[@]}"; do
  printf '%-18s %s   %s\n' "$name" "$(awk '{print $1}' "$data/$name" | least_and_median)" \
    "$(awk '{print $2 + $3}' "$data/$name" | least_and_median)"
done
