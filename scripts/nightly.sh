#!/usr/bin/env bash
# Runs the tests that are too long for `mvn verify`, one suite after the other, and prints a summary.
#
#   scripts/nightly.sh [SUITE ...]    all suites by default, which takes hours
#   scripts/nightly.sh --list
#
# A suite that lacks a program or a privilege is skipped, with the reason. Logs are in target/nightly.
# shellcheck disable=SC2016,SC2048,SC2317,SC2329 # The commands of the table are evaluated later.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit
logs=target/nightly

# NAME | REQUIRED PROGRAMS | COMMAND
suites='
static-analysis |                  | maven compile -pl tests/static-analysis -Danalyzed.sources=*
slow-tests      |                  | maven verify --fail-at-end -Dgroups=nightly -DexcludedGroups=soak
documents       |                  | tests tests/scenarios DocumentedCommandsIT -Ddocs.pages=.
chaos           | root ip nft go   | chaos -Dchaos.seconds=300 -Dchaos.members=5 -Dchaos.seed=$RANDOM
applications    | root ip nft      | tests tests/scenarios HostileApplicationsIT -Dapplications.seconds=300 -Dapplications.seed=$RANDOM
simulation      |                  | tests tests/simulation SoakTest -Psoak -Dsim.seeds=10000
host-seeds      |                  | tests tests/simulation HostSimulationTest -Dsim.seeds=2000
server-seeds    |                  | ./balsa simulate --seeds 20000
autopilot-seeds |                  | ./balsa simulate --autopilot --seeds 2000
backup-seeds    |                  | ./balsa simulate --backup --seeds 2000
exhaustive      |                  | tests tests/simulation ExhaustiveSoakTest -Psoak -Dcheck.bounds=3,3,1,1,0,false,false,PROPOSALS_ONLY
mutants         |                  | tests tests/simulation MutantsTest -Pmutants -Dmutants.every=20
fuzz            |                  | tests server/app Mutated*Test,Malformed*Test -Dmutations.seconds=30
vertx           |                  | tests integrations/vertx *OfVertxIT
shedlock        |                  | tests integrations/shedlock ShedLockKitIT -Dshedlock.kit
packages        | root dpkg        | deploy/packages/check.sh
differential    | etcd             | tests/compatibility/differential/run.sh
etcdctl         | etcd etcdctl     | each tests/compatibility/etcdctl/{commands,members,migrate,recovery,snapshot}.sh
etcdctl-compare | etcd etcdctl     | each compare tests/compatibility/etcdctl/{auth,lock,watch}.sh
flags           | etcd             | tests/compatibility/flags/run.sh
configurations  | etcdctl openssl  | tests/compatibility/configurations/run.sh
listeners       | etcdctl openssl python3 | tests/compatibility/listeners/run.sh
tls             | etcdctl openssl  | tests/compatibility/tls/run.sh
metrics         | ETCD37_HOME etcdctl python3 | ETCD=$ETCD37_HOME/etcd tests/compatibility/metrics/run.sh
prometheus      | promtool openssl | tests/compatibility/prometheus/run.sh
haproxy         | haproxy etcdctl openssl | tests/compatibility/haproxy/run.sh
seaweedfs       | python3 micromamba | tests/compatibility/seaweedfs/run.sh
h2spec          | go openssl       | tests/compatibility/h2spec/run.sh
grpc-interop    | go               | tests/compatibility/grpc-interop/run.sh
go-client       | go openssl       | tests/compatibility/go-client/run.sh
kubernetes      | go               | tests/compatibility/kubernetes/run.sh
kubeadm         | etcdctl ip jq micromamba | tests/compatibility/kubeadm/run.sh
control-plane   | etcdctl ip jq micromamba go | tests/compatibility/control-plane/run.sh
helm            | root containerd podman etcd micromamba | tests/compatibility/helm/run.sh
cgroup          | root etcdctl openssl | tests/compatibility/cgroup/run.sh
valkeyrie       | go               | tests/compatibility/valkeyrie/run.sh
coredns         | go               | tests/compatibility/coredns/run.sh
python          | python3 openssl  | tests/compatibility/python/run.sh
etcd3gw         | python3          | tests/compatibility/etcd3gw/run.sh
node            | npm openssl      | tests/compatibility/node/run.sh
patroni         | patroni          | tests/compatibility/patroni/run.sh
java17          | JAVA17_HOME      | tests/compatibility/java17/run.sh
libraries       | JAVA17_HOME openssl | tests/compatibility/libraries/run.sh
'

maven() {
  mvn -B -ntp -Dtest.timeout='2 h' "$@"
}

# tests MODULE CLASSES [OPTION ...]
tests() {
  maven test -DskipChecks -pl "$1" -am -Dtest="$2" -Dsurefire.failIfNoSpecifiedTests=false \
    -DexcludedGroups=none "${@:3}"
}

# chaos [OPTION ...]: runs ChaosIT, and checks its history with porcupine, even if the test failed.
chaos() {
  local history=$PWD/$logs/chaos-history.jsonl status=0
  rm -f "$history"
  tests tests/scenarios ChaosIT -Dchaos.history="$history" "$@" || status=1
  tests/compatibility/porcupine/run.sh "$history" || status=1
  return "$status"
}

# each [compare] SCRIPT ...
each() {
  local runner=command script status=0
  [ "$1" != compare ] || { runner=compare && shift; }
  for script in "$@"; do
    "$runner" "$script" || { status=1 && echo "FAILED: $script"; }
  done
  return "$status"
}

# Runs a script that compares an empty etcd with an empty Balsa.
compare() (
  data=$(mktemp -d)
  trap 'kill $(jobs -p); wait; rm -rf "$data"' EXIT
  etcd=http://127.0.0.1:12379 balsa=http://127.0.0.1:13379
  ./balsa --version || exit
  etcd --data-dir "$data/etcd" --listen-client-urls $etcd --advertise-client-urls $etcd \
    --listen-peer-urls http://127.0.0.1:12380 >/dev/null 2>&1 &
  ./balsa serve --data-dir "$data/balsa" --http-port 13379 --listen-addr 127.0.0.1:13380 \
    --set cluster.bootstrap=true --log-level error &
  curl --silent --fail --retry 60 --retry-delay 1 --retry-all-errors --noproxy '*' \
    --data '{"key":"YQ=="}' {$etcd,$balsa}/v3/kv/range || exit
  "$1" $etcd $balsa
)

# Prints the first requirement that this machine lacks.
missing() {
  local need
  for need in "$@"; do
    case $need in
      root) [ "$(id -u)" = 0 ] ;;
      *_HOME) [ -n "${!need:-}" ] ;;
      *) command -v "$need" >/dev/null ;;
    esac || { echo "$need" && return; }
  done
}

names=$(awk 'NF { print $1 }' <<<"$suites")
case ${1:-} in
  -h | --help) exec sed -n '2,7s/^# \{0,1\}//p' scripts/nightly.sh ;;
  --list) echo "$names" && exit ;;
esac
for name in "$@"; do
  grep -qxF -- "$name" <<<"$names" || {
    echo "nightly.sh: there is no suite '$name'; --list prints them." >&2
    exit 2
  }
done

mkdir -p "$logs"
: >"$logs/summary.txt"
for name in ${*:-$names}; do
  IFS='|' read -r _ needs command < <(grep "^$name " <<<"$suites")
  # shellcheck disable=SC2086
  need=$(missing $needs)
  started=$SECONDS
  echo "Running $name" >&2
  if [ -n "$need" ]; then
    outcome="SKIPPED  needs $need"
  elif (echo "$command" && eval "$command") >"$logs/$name.log" 2>&1 </dev/null; then
    outcome=passed
  else
    outcome="FAILED   see $logs/$name.log"
  fi
  printf '%-16s %5d s  %s\n' "$name" $((SECONDS - started)) "$outcome" >>"$logs/summary.txt"
  [ -n "$need" ] || sed -n 's/^Skipped /    skipped /p' "$logs/$name.log" >>"$logs/summary.txt"
done

printf '\n== Nightly summary ==\n'
cat "$logs/summary.txt"
! grep -q FAILED "$logs/summary.txt"
