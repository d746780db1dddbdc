#!/usr/bin/env bash
# Groups of three that differ in one thing, as processes on loopback, under the same load in alternating
# rounds of one run. The first is what the others are compared with.
#
#   benchmarks/compare-settings.sh 'tcp=' 'grpc=raft.transport=grpc'
#   benchmarks/compare-settings.sh 'g1=' 'serial=-XX:+UseSerialGC' 'before=/path/to/other/balsa'
#
# A group is NAME=WORD WORD…, each KEY=VALUE as for balsa serve --set, an option of Java, or the launcher of
# another build. LOADS (default: put), CLIENTS (1 64) and ROUNDS (5) in the environment say what is measured,
# SECONDS_EACH (2) for how long, and WARM_UP (40) after how many seconds of puts. Values have 256 bytes.
# Everything it starts it ends, and its data goes with it.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"

[ $# -gt 0 ] || set -- 'tcp=' 'grpc=raft.transport=grpc'
"$tree/balsa" --version

echo 'While they warm up, with 64 clients'
port=24000
targets=
for group in "$@"; do
  launcher=$tree/balsa options='' settings=()
  for word in ${group#*=}; do
    case $word in
      /*) launcher=$word ;;
      -*) options+=" $word" ;;
      *) settings+=("$word") ;;
    esac
  done
  BALSA_JAVA_OPTS=$options start_balsa "$launcher" "$port" ${settings[@]+"${settings[@]}"}
  targets+=${targets:+,}${group%%=*}=$(endpoints "$port")
  until "$tree/balsa" bench put --requests 1 --warmup 0s --endpoints "127.0.0.1:$port" >/dev/null 2>&1; do
    kill -0 "${members[-3]}"
  done
  cost "${group%%=*}" "${members[*]: -3}" put --duration "${WARM_UP:-40}s" --endpoints "$(endpoints "$port")"
  port=$((port + 6))
done

for load in ${LOADS:-put}; do
  for clients in ${CLIENTS:-1 64}; do
    printf '\n%s, %s in flight\n' "$load" "$clients"
    "$tree/balsa" bench "$load" --interleave "$targets" --rounds "${ROUNDS:-5}" --clients "$clients" \
      --duration "${SECONDS_EACH:-2}s" --warmup 200ms --warmup-rounds 2 --no-fill
  done
done
