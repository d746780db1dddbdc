#!/usr/bin/env bash
# The failover scenario (failover.sh) with the containers of deploy/compose: the leader's container
# is killed, and restarted on its volume.
#
# Exits with 0 if every check passes, and always removes its containers, network and volumes.
#
# BALSA_IMAGE   the image (default: balsa:local); deploy/image/Dockerfile explains how to build it
# ENGINE        podman or docker (default: the one that is available)
# OCI_RUNTIME   overrides podman's runtime, for example with runc
#
# failover.sh and cluster.sh list further environment variables.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/failover.sh"

deploy=$(cd "$(dirname "${BASH_SOURCE[0]}")/../deploy/compose" && pwd -P)
image=${BALSA_IMAGE:-balsa:local}
project=balsafailover$$
engine=()
compose=()
containers=()

# --- the engine

find_engine() {
  if is_wanted docker && docker info >/dev/null 2>&1; then
    engine=(docker)
    compose=(docker compose)
  elif is_wanted podman && command -v podman >/dev/null && command -v podman-compose >/dev/null; then
    engine=(podman)
    compose=(podman-compose)
    choose_runtime
  else
    abort 'no container engine: install podman and podman-compose, or docker with compose'
  fi
  compose+=(-p "$project" -f "$deploy/compose.yaml" -f "$deploy/failover.yaml")
  "${engine[@]}" image inspect "$image" >/dev/null 2>&1 ||
    abort "there is no image $image: deploy/image/Dockerfile explains how to build it"
}

is_wanted() {
  [ "${ENGINE:-$1}" = "$1" ]
}

# Sets podman's runtime, and ulimits that do not exceed this machine's. They go into a file, because
# compose does not pass options to every podman command.
choose_runtime() {
  local files processes
  files=$(limit "$(ulimit -Hn)" 16384)
  processes=$(limit "$(ulimit -Hu)" 16384)
  {
    printf '[containers]\ndefault_ulimits = ["nofile=%s:%s","nproc=%s:%s"]\n' \
      "$files" "$files" "$processes" "$processes"
    [ -z "${OCI_RUNTIME-}" ] || printf '[engine]\nruntime = "%s"\n' "$OCI_RUNTIME"
  } >"$work_dir/containers.conf"
  export CONTAINERS_CONF=$work_dir/containers.conf
}

# Prints the smaller of two limits.
limit() {
  if [ "$1" != unlimited ] && [ "$1" -lt "$2" ]; then echo "$1"; else echo "$2"; fi
}

compose() {
  "${compose[@]}" "$@" >>"$work_dir/compose.log" 2>&1 9>&- ||
    abort "compose $* failed; see $work_dir/compose.log"
}

# --- nodes

client() {
  echo "127.0.0.1:${client_ports[$1]}"
}

# The first call creates all containers: creating one at a time would also affect the others.
start_node() {
  if [ "${#containers[@]}" -eq 0 ]; then
    compose up -d
    for id in "${ids[@]}"; do
      containers[id]=$(container "$(node "$id")")
      [ -n "${containers[id]}" ] || abort "compose created no container for $(node "$id")"
    done
  elif [ -z "${pids[$1]-}" ]; then
    "${engine[@]}" start "${containers[$1]}" >>"$work_dir/compose.log" 2>&1 || true
  fi
  pids[$1]=${containers[$1]}
  printf '   started %s: clients at %s, container %.12s\n' "$(node "$1")" "$(client "$1")" \
    "${containers[$1]}"
}

# docker and podman-compose name the service in the same label.
container() {
  "${engine[@]}" ps --all --quiet --no-trunc --filter "label=com.docker.compose.service=$1" \
    --filter "label=com.docker.compose.project=$project"
}

stop_node() {
  "${engine[@]}" kill "${containers[$1]}" >>"$work_dir/compose.log" 2>&1
  unset "pids[$1]"
  printf '   killed %s\n' "$(node "$1")"
}

is_running() {
  [ "$("${engine[@]}" inspect --format '{{.State.Running}}' "${containers[$1]}")" = true ]
}

stop_all() {
  [ "${#compose[@]}" -gt 0 ] || return 0
  "${compose[@]}" down --volumes --timeout 1 >>"$work_dir/compose.log" 2>&1 ||
    fail "compose down failed; see $work_dir/compose.log"
  # podman-compose leaves it.
  "${engine[@]}" network rm "${project}_default" >/dev/null 2>&1 || true
}

print_logs() {
  local id
  for id in "${!containers[@]}"; do
    printf '\n-- %s\n' "$(node "$id")"
    "${engine[@]}" logs "${containers[$id]}" 2>&1 || true
  done
}

begin_checks
take_ports
find_engine
export BALSA_IMAGE=$image
export CLIENT_PORT_0=${client_ports[1]} CLIENT_PORT_1=${client_ports[2]} \
  CLIENT_PORT_2=${client_ports[3]}
printf 'Using %s with %s, in the project %s\n' "$image" "${engine[0]}" "$project"
fail_over
