# shellcheck shell=bash
# Groups of members on loopback, of Balsa and of etcd: sourced by the scripts that compare them.
# They end with the script, or with `end_groups`, and their data goes with them.

tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
scratch=$(mktemp -d)
data=$scratch/members
members=()
# Of the groups that are started from now on.
size=3
mkdir "$data"
trap 'end_groups; rm -rf "$scratch"' EXIT

end_groups() {
  local pid
  for pid in ${members[@]+"${members[@]}"}; do kill -TERM "$pid" 2>/dev/null || true; done
  for pid in ${members[@]+"${members[@]}"}; do wait "$pid" 2>/dev/null || true; done
  members=()
  rm -rf "${data:?}"/*
}

# The program of a version: "etcd" is the one on the PATH, "etcd-current" is built here, once.
etcd_program() {
  if [ "$1" = etcd ]; then
    command -v etcd || { echo 'etcd is not installed (Debian: apt install etcd-server)' >&2; return 1; }
    return
  fi
  local built=$tree/benchmarks/target/etcd
  if [ ! -x "$built" ] || [ "$tree/benchmarks/etcd/go.mod" -nt "$built" ]; then
    command -v go >/dev/null || { echo 'Go is needed to build etcd' >&2; return 1; }
    echo 'Building etcd (once, some minutes) …' >&2
    (cd "$tree/benchmarks/etcd" && nice go build -o "$built" .) || return 1
  fi
  echo "$built"
}

# start_etcd PROGRAM PORT [FLAG …]: clients at PORT, PORT + 2 and PORT + 4, other members at the ports between.
start_etcd() {
  local program=$1 first=$2 id port cluster=
  shift 2
  for ((id = 0; id < size; id++)); do
    cluster+=${cluster:+,}e$id=http://127.0.0.1:$((first + 2 * id + 1))
  done
  for ((id = 0; id < size; id++)); do
    port=$((first + 2 * id))
    "$program" --name "e$id" --data-dir "$data/$first-$id" --logger zap \
      --listen-client-urls "http://127.0.0.1:$port" --advertise-client-urls "http://127.0.0.1:$port" \
      --listen-peer-urls "http://127.0.0.1:$((port + 1))" \
      --initial-advertise-peer-urls "http://127.0.0.1:$((port + 1))" \
      --initial-cluster "$cluster" --initial-cluster-token "compare-$$" "$@" \
      >"$data/$first-$id.log" 2>&1 </dev/null &
    members+=($!)
  done
}

# start_balsa LAUNCHER PORT [SETTING …]: the same ports, and settings as KEY=VALUE.
start_balsa() {
  local launcher=$1 first=$2 id other peers setting options
  shift 2
  for id in $(seq "$size"); do
    peers=
    for other in $(seq "$size"); do
      [ "$other" = "$id" ] || peers+=${peers:+,}$other=127.0.0.1:$((first + 2 * other - 1))
    done
    options=(${peers:+--set "cluster.peers=$peers"} --set "cluster.bootstrap=$([ "$id" = 1 ] && echo true || echo false)")
    for setting in "$@"; do options+=(--set "$setting"); done
    "$launcher" serve --node-id "$id" --data-dir "$data/$first-$id" --log-level "${log_level:-error}" \
      --listen-addr "127.0.0.1:$((first + 2 * id - 1))" --http-port "$((first + 2 * id - 2))" \
      "${options[@]}" >"$data/$first-$id.log" 2>&1 </dev/null &
    members+=($!)
  done
}

# The client addresses of the group at PORT, as for --endpoints.
endpoints() {
  seq -s , -f '127.0.0.1:%g' "$1" 2 $(($1 + 2 * size - 2))
}

# The processor time of these processes so far, in milliseconds.
cpu_millis() {
  local pid
  for pid in "$@"; do cat "/proc/$pid/stat"; done |
    awk -v hertz="$(getconf CLK_TCK)" '{sum += $14 + $15} END {printf "%d", sum * 1000 / hertz}'
}

# The memory of these processes, in MiB. What they share counts once.
memory_mib() {
  local pid
  for pid in "$@"; do cat "/proc/$pid/smaps_rollup"; done |
    awk '$1 == "Pss:" {sum += $2} END {printf "%d", sum / 1024}'
}

# cost TITLE 'PID …' ARGUMENT …: one line on a run of `balsa bench`, and what these processes needed for it.
cost() {
  local title=$1 pids before
  read -r -a pids <<<"$2"
  shift 2
  before=$(cpu_millis "${pids[@]}")
  "$tree/balsa" bench "$@" --warmup 0s >"$scratch/bench" || true
  awk -v title="$title" -v cpu=$(($(cpu_millis "${pids[@]}") - before)) -v mib="$(memory_mib "${pids[@]}")" '
    $1 == "throughput" { rate = $2; count = $5; gsub("[(,]", "", count) }
    $1 == "latency" { $1 = ""; latency = $0 }
    $1 == "failed" && $2 != "none" { failed = "; " $0 }
    END { printf "%-24s %8s/s %7d µs of processor %6d MiB %s%s\n", title, rate,
      (count > 0 ? cpu * 1000 / count : 0), mib, latency, failed }' "$scratch/bench"
}

# Gives the build of this source tree RocksDB, which its tests use.
install_rocksdb() {
  local current version
  "$tree/balsa" --version >/dev/null
  read -r current <"$tree/target/app/current"
  [ ! -d "$tree/target/app/$current/lib/optional" ] || return 0
  version=$(sed -n 's|.*<rocksdb.version>\(.*\)<.*|\1|p' "$tree/pom.xml")
  mvn -q -B -N -f "$tree/pom.xml" dependency:copy "-Dartifact=org.rocksdb:rocksdbjni:$version:jar:linux64" \
    "-DoutputDirectory=$tree/target/app/$current/lib/optional" >&2
}

# await_group ENDPOINTS [SECONDS]: waits until each member answers a linearizable read.
await_group() {
  local endpoint end=$((SECONDS + ${2:-120}))
  for endpoint in ${1//,/ }; do
    # Asking whether the port is open takes less from a member that starts than curl does.
    until (: <"/dev/tcp/${endpoint/://}") 2>/dev/null && curl --silent --fail --noproxy '*' --max-time 5 --output /dev/null \
      --data '{"key":"YQ=="}' "http://$endpoint/v3/kv/range"; do
      [ "$SECONDS" -lt "$end" ] || { echo "$endpoint does not answer" >&2; return 1; }
      sleep 0.05
    done
  done
}
