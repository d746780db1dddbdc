#!/usr/bin/env bash
# The failover scenario (failover.sh) on Kubernetes, in its own namespace: the leader's pod is
# deleted, transfers leadership while it shuts down, and is recreated on its volume.
#
# Exits with 0 if every check passes, and always deletes the namespace. If kubectl cannot reach a
# cluster, it prints why and exits with 0, or with 1 if K8S_RUNNER_REQUIRE_CLUSTER=1.
#
# BALSA_IMAGE  an image that the Kubernetes nodes have (default: balsa:local)
# KUBECTL      the kubectl command (default: kubectl)
#
# failover.sh and cluster.sh list further environment variables.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/failover.sh"

run_seconds_max=40
manifests=$(cd "$(dirname "${BASH_SOURCE[0]}")/../deploy/kubernetes" && pwd -P)/failover.yaml
image=${BALSA_IMAGE:-balsa:local}
namespace=balsa-failover-$$
read -r -a kubectl <<<"${KUBECTL:-kubectl}"
# The timeout for pulling images and scheduling pods, which does not count toward the scenario.
pods_seconds_max=$((120 * timeout_factor))
is_applied=
forwards=()

require_cluster() {
  local reason
  if ! command -v "${kubectl[0]}" >/dev/null; then
    reason="${kubectl[0]} was not found"
  elif ! reason=$("${kubectl[@]}" get --raw /version --request-timeout=10s 2>&1 >/dev/null); then
    reason="kubectl cannot reach a cluster: ${reason##*$'\n'}"
  else
    return 0
  fi
  if [ "${K8S_RUNNER_REQUIRE_CLUSTER-}" = 1 ]; then
    printf 'k8s_failover: %s, and K8S_RUNNER_REQUIRE_CLUSTER=1 requires one\n' "$reason" >&2
    exit 1
  fi
  printf 'SKIPPED: %s\n' "$reason"
  exit 0
}

kube() {
  "${kubectl[@]}" --namespace "$namespace" "$@" 9>&-
}

pod() {
  echo "balsa-$(($1 - 1))"
}

client() {
  echo "127.0.0.1:${client_ports[$1]}"
}

# The first call creates all pods. Later, Kubernetes recreates a deleted pod.
start_node() {
  if [ -z "$is_applied" ]; then
    is_applied=yes
    "${kubectl[@]}" create namespace "$namespace" >/dev/null
    sed "s|image: balsa:local\$|image: $image|" "$manifests" |
      kube apply -f - >"$work_dir/apply.log"
    await_pods
  fi
  if [ -z "${forwards[$1]-}" ]; then
    forward "$1" &
    forwards[$1]=$!
  fi
  pids[$1]=${forwards[$1]}
  printf '   started %s: clients at %s, pod %s\n' "$(node "$1")" "$(client "$1")" "$(pod "$1")"
}

await_pods() {
  local id until=$((SECONDS + pods_seconds_max)) phase
  for id in "${ids[@]}"; do
    until phase=$(kube get pod "$(pod "$id")" -o 'jsonpath={.status.phase}' 2>&1) &&
      [ "$phase" = Running ]; do
      [ "$SECONDS" -lt "$until" ] ||
        abort "pod $(pod "$id") is not running after $pods_seconds_max s: $phase"
      sleep 1
    done
  done
}

# A port forward ends with its pod, so it is reestablished in a loop.
forward() {
  trap 'kill "$connection" 2>/dev/null; exit 0' TERM
  while true; do
    kube port-forward "pod/$(pod "$1")" "${client_ports[$1]}:2379" >/dev/null 2>&1 &
    connection=$!
    wait "$connection" || true
    sleep "$poll_seconds"
  done
}

stop_node() {
  kube delete pod "$(pod "$1")" --wait=true >/dev/null
  unset "pids[$1]"
  printf '   deleted pod %s\n' "$(pod "$1")"
}

# A restart count above 0 means that the member has crashed.
is_running() {
  local restarts
  restarts=$(kube get pod "$(pod "$1")" \
    -o 'jsonpath={.status.containerStatuses[0].restartCount}' 2>/dev/null) || return 0
  [ "${restarts:-0}" = 0 ]
}

stop_all() {
  local forward
  for forward in ${forwards[@]+"${forwards[@]}"}; do
    kill "$forward" 2>/dev/null || true
    wait "$forward" 2>/dev/null || true
  done
  [ -n "$is_applied" ] || return 0
  "${kubectl[@]}" delete namespace "$namespace" --wait=false >/dev/null ||
    fail "the namespace $namespace could not be deleted"
}

print_logs() {
  local id
  [ -n "$is_applied" ] || return 0
  for id in "${ids[@]}"; do
    printf '\n-- %s\n' "$(pod "$id")"
    kube describe pod "$(pod "$id")" 2>&1 | sed -n '/^Events/,$p' || true
    kube logs "$(pod "$id")" 2>&1 || true
  done
}

require_cluster
begin_checks
take_ports
printf 'Using %s in the namespace %s\n' "$image" "$namespace"
fail_over
