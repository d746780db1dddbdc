#!/usr/bin/env bash
# Runs the tests that are too long for `.ci/run`, one suite after the other, and prints the results of all suites.
#
#   scripts/nightly.sh [OPTION ...] [SUITE ...]    by default those that find new bugs in a night
#
#   --release       add the suites that run before a release; they can also be named
#   --exclude A,B   do not run these suites
#   --resume        do not run suites that have passed on this commit
#   --seed N        the seed, to repeat a run (default: random)
#   --long          multiply the numbers of seeds, the durations and the timeout by ten
#   --list          print the names of the suites
#
# It installs what a suite needs (see provide.sh). A suite fails if it cannot run, skips a test, or takes more than 30
# minutes. Logs and results are in target/nightly.
# shellcheck disable=SC2016,SC2317,SC2329 # The commands of the table are evaluated later.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit
logs=target/nightly
timeout_seconds=1800

# NAME | NEEDS | COMMAND. Every budget of seeds or seconds is here, multiplied by `scale`.
# Tests with real timeouts do not share the cores with other modules: hence -T1.
suites='
simulation      | | seeds "SimulationTest#*CommonSituations+*Corruption+*Files*" $((300 * scale))
host-seeds      | | seeds "HostSimulationTest#everyGroup*" $((200 * scale))
server-seeds    | | ./balsa simulate --seed $seed --seeds $((2000 * scale))
autopilot-seeds | | ./balsa simulate --autopilot --seed $seed --seeds $((200 * scale))
backup-seeds    | | ./balsa simulate --backup --seed $seed --seeds $((200 * scale))
recovery-seeds  | | ./balsa simulate --recovery --seed $seed --seeds $((2000 * scale))
model-seeds     | | tests server/store,raft/testkit ChurnTest,ModelTest,CrashPointsTest,SharedLogFaultsTest -Dsim.first=$seed
races           | | tests tests/simulation RacesTest -Drace.interleavings=$((1000 * scale))
fuzz            | | tests server/app,tests/simulation "Mutated*Test,Malformed*Test" -Dmutations.seed=$seed -Dmutations.seconds=$((5 * scale))
static-analysis | | maven test-compile -Pextended -pl tests/static-analysis
planted-bugs    | | tagged "PlantedBugs*Test" -pl tests/simulation -am
features        | | scripts/without-features.sh

chaos           | root ip nft mkfs go | with_porcupine tests tests/scenarios ChaosIT -Dchaos.members=5 -Dchaos.seed=$seed -Dchaos.storage=$(pick same mixed) -Dchaos.seconds=$((90 * scale))
upgrade         | root ip nft mkfs go | with_porcupine tests/releases/upgrade.sh -Dchaos.seed=$seed -Dupgrade.seconds=$((5 * scale))
applications    | root ip nft mkfs | tests tests/scenarios HostileApplicationsIT -Dapplications.seed=$seed -Dapplications.seconds=$((60 * scale))
scenarios       | root mkfs | tagged "**/scenarios/**/*,!**/overload/*,!ChaosIT,!*UpgradeIT,!HostileApplicationsIT" -pl tests/scenarios -am -Dscenario.transport=$(pick grpc http tcp)
overload        | | tagged "**/scenarios/overload/*IT,!EveryLimitIT" -pl tests/scenarios -am
slow-tests      | chromium | tagged "*Test,*IT,!*Bugs*Test,!RacesTest,!ShedLockKitIT,!**/scenarios/**/*" -T1 -Dfaults.seed=$seed
documents       | etcd etcdctl jq | tests tests/scenarios DocumentedCommandsIT -Ddocs.pages=.
differential    | etcd | tests/compatibility/differential/run.sh $((20000 * scale)) $seed
kubernetes      | go | tests/compatibility/kubernetes/run.sh
go-client       | go openssl etcd | tests/compatibility/go-client/run.sh
'

# These give the same result until the protocol, a package, an interface or another project changes.
release_suites='
mutants         | | tests tests/simulation MutantsTest -Pmutants -Dsim.first=$seed -Dmutants.every=$((20 / scale))
exhaustive      | | tests tests/simulation ExhaustiveSoakTest -Psoak -Dsim.first=$seed -Dsim.seeds=$scale
limits          | | tagged EveryLimitIT -pl tests/scenarios -am
packages        | root dpkg gpg jq unzip xz | deploy/packages/check.sh
cgroup          | root etcdctl openssl | tests/compatibility/cgroup/run.sh $(pick 256 1024)
vertx           | | tests integrations/adapters "*OfVertxIT"
shedlock        | | tests integrations/adapters ShedLockKitIT
etcdctl         | etcd etcdctl | each tests/compatibility/etcdctl/{commands,members,migrate,recovery,snapshot}.sh
etcdctl-compare | etcd etcdctl | each compare tests/compatibility/etcdctl/{auth,lock,watch}.sh
flags           | etcd | tests/compatibility/flags/run.sh
configurations  | etcdctl etcdutl ip openssl | tests/compatibility/configurations/run.sh
deployments     | etcd37 etcdctl openssl python | tests/compatibility/deployments/run.sh && ETCD=$ETCD37_HOME/etcd tests/compatibility/deployments/run.sh
listeners       | etcdctl openssl python | tests/compatibility/listeners/run.sh
tls             | etcdctl openssl | tests/compatibility/tls/run.sh
metrics         | etcd37 etcdctl python | ETCD=$ETCD37_HOME/etcd tests/compatibility/metrics/run.sh
prometheus      | promtool openssl | tests/compatibility/prometheus/run.sh
haproxy         | haproxy etcdctl openssl | tests/compatibility/haproxy/run.sh
seaweedfs       | weed python openssl age-keygen faketime | tests/compatibility/seaweedfs/run.sh
h2spec          | go openssl | tests/compatibility/h2spec/run.sh
grpc-interop    | go | tests/compatibility/grpc-interop/run.sh
kubeadm         | kubernetes etcdctl ip jq | tests/compatibility/kubeadm/run.sh
control-plane   | kubernetes etcdctl etcdutl ip jq | tests/compatibility/control-plane/run.sh
helm            | root kubernetes helm coredns containerd runc cni iptables conntrack catatonit podman xz etcd etcdctl ip jq | tests/compatibility/helm/run.sh
valkeyrie       | go | tests/compatibility/valkeyrie/run.sh
coredns         | go | tests/compatibility/coredns/run.sh
python          | python openssl | tests/compatibility/python/run.sh
etcd3gw         | python | tests/compatibility/etcd3gw/run.sh
node            | npm openssl | tests/compatibility/node/run.sh
patroni         | patroni postgres | tests/compatibility/patroni/run.sh
install         | | maven install -DskipTests -Dmaven.install.skip
java17          | jdk17 | tests/compatibility/java17/run.sh
libraries       | jdk17 openssl | tests/compatibility/libraries/run.sh
'

# --- commands of the table

maven() {
  mvn -B -ntp -Dtest.timeout="$((timeout_seconds * scale)) s" "$@"
}

# junit CLASSES [OPTION ...]: fails if no test matches. The phase `package` would recompile every module each time.
junit() {
  maven test -DskipChecks -Dtest="$1" -Dsurefire.failIfNoSpecifiedTests=false "${@:2}" |
    awk '{ print; fflush() } /Tests run: [1-9]/ { ran = 1 } END { if (!ran) print "No test ran."; exit !ran }'
}

# tests MODULE CLASSES [OPTION ...]
tests() {
  junit "$2" -pl "$1" -am -DexcludedGroups=none "${@:3}"
}

# seeds CLASSES COUNT: runs a simulation from the run's seed on, with the optimizing compiler.
seeds() {
  tests tests/simulation "$1" -Dsim.first="$seed" -Dsim.seeds="$2" -Dtest.jvm=-XX:+UseSerialGC
}

# tagged CLASSES [OPTION ...]: their tests with the tag `nightly`.
tagged() {
  junit "$@" --fail-at-end -Dgroups=nightly -DexcludedGroups=soak
}

# with_porcupine COMMAND ...: checks the history of a chaos test, even if the test failed.
with_porcupine() {
  local history=$PWD/$logs/chaos-history.jsonl status=0
  rm -f "$history"
  "$@" -Dchaos.history="$history" || status=1
  tests/compatibility/porcupine/run.sh "$history" || status=1
  return "$status"
}

# pick CHOICE ...: prints one of them, by the seed.
pick() {
  shift $((seed % $#))
  echo "$1"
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

# --- the runner

usage() {
  echo "nightly.sh: $1; see --help." >&2
  exit 2
}

commit() {
  echo "$(git rev-parse --short=9 HEAD)$([ -z "$(git status --porcelain)" ] || echo -dirty)"
}

# Ends all processes of the running suite, and gives them half a minute to clean up.
stop_suite() {
  [ -n "$group" ] || return 0
  kill -- "-$group"
  for _ in {1..30}; do
    kill -0 -- "-$group" || break
    sleep 1
  done
  kill -KILL -- "-$group"
  group=
} 2>/dev/null

# run SUITE: its result is a file with one line: COMMIT RESULT SECONDS SEED SCALE
run() {
  local needs command result started=$SECONDS log=$logs/$1.log tested
  tested=$(commit)
  IFS='|' read -r _ needs command < <(grep "^$1 " <<<"$suites$release_suites")
  [[ $command != *tests/compatibility/* ]] || needs+=' training' # These start ./balsa many times.
  rm -f "$logs/$1.result"
  echo "seed=$seed scale=$scale;$command" >"$log"
  # `timeout` leads a process group of its own.
  timeout --kill-after 30 $((timeout_seconds * scale)) bash -uo pipefail -c "$(declare -f; declare -p logs timeout_seconds seed scale)
    . scripts/provide.sh; provide $needs || exit 77; $command" >>"$log" 2>&1 </dev/null &
  group=$!
  wait "$group"
  case $? in
    0) result=passed ;;
    77) result=CANNOT-RUN ;;
    *) result=FAILED ;;
  esac
  [ $((SECONDS - started)) -lt $((timeout_seconds * scale)) ] || result=TIMEOUT
  [ $result != passed ] || ! grep -aE '^(Skipped|SKIPPED)|Tests run:.* Skipped: [1-9]' "$log" || result=SKIPPED
  stop_suite
  echo "$tested $result $((SECONDS - started)) $seed $scale" >"$logs/$1.result"
  echo "$1: $result after $((SECONDS - started)) s, see $log"
}

# Results from a tree with uncommitted changes do not count, and neither do short ones in a long run.
has_passed() {
  local tested result its_scale
  [ -e "$logs/$1.result" ] && read -r tested result _ _ its_scale <"$logs/$1.result" &&
    [[ $result = passed && $tested = "$(commit)" && $tested != *-dirty && $its_scale -ge $scale ]]
}

print_table() {
  local name tested result seconds its_seed its_scale passed=0 total=0 format='%-16s %-16s %-11s %7s  %s\n'
  # shellcheck disable=SC2059
  printf "\n$format" Suite Commit Result Time Options
  for name in $names; do
    if [[ $excluded = *" $name "* ]]; then
      printf '%-16s %-16s excluded\n' "$name" -
    elif [ -e "$logs/$name.result" ]; then
      read -r tested result seconds its_seed its_scale <"$logs/$name.result"
      # shellcheck disable=SC2059
      printf "$format" "$name" "$tested" "$result" "$seconds s" "--seed $its_seed$([ "$its_scale" = 1 ] || echo ' --long')"
      if has_passed "$name"; then passed=$((passed + 1)) total=$((total + seconds)); fi
    else
      printf '%-16s %-16s not run\n' "$name" -
    fi
  done
  echo "$passed of $(wc -w <<<"$names") suites have passed on $(commit), in $((total / 60)) minutes."
}

names_in() {
  awk 'NF { print $1 }' <<<"$1"
}

all=$(names_in "$suites$release_suites")
names=$(names_in "$suites")
lists=false selected='' excluded=' ' resume=false seed=$((RANDOM * 32768 + RANDOM)) scale=1 group=''
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) exec sed -n '2,14s/^# \{0,1\}//p' scripts/nightly.sh ;;
    --list) lists=true ;;
    --release) names=$all ;;
    --resume) resume=true ;;
    --long) scale=10 ;;
    --seed) [[ ${2:-} =~ ^[0-9]+$ ]] || usage '--seed needs a number'; seed=$2 && shift ;;
    --exclude) [ $# -gt 1 ] || usage '--exclude needs names'; excluded+="${2//,/ } " && shift ;;
    *) selected+=" $1" ;;
  esac
  shift
done
for name in $selected $excluded; do
  grep -qxF -- "$name" <<<"$all" || usage "there is no suite or option '$name'"
done
for name in $selected; do
  grep -qxF -- "$name" <<<"$names" || names+=$'\n'$name
done
! $lists || exec echo "$names"

mkdir -p "$logs"
trap stop_suite EXIT
echo "Commit $(commit), seed $seed"
status=0
for name in ${selected:-$names}; do
  if [[ $excluded = *" $name "* ]] || { $resume && has_passed "$name"; }; then continue; fi
  run "$name"
  grep -q ' passed ' "$logs/$name.result" || status=1
done
print_table | tee "$logs/summary.txt"
exit $status
