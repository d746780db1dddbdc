#!/usr/bin/env bash
# The failover scenario (failover.sh) with local processes: the leader is killed with SIGKILL, and
# restarted on its data.
#
# Exits with 0 if every check passes, and always stops what it started. failover.sh and cluster.sh
# list the environment variables.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/failover.sh"

start_node() {
  local options=("${node_options[@]}")
  [ "$1" = 1 ] || options+=(--set cluster.join=true --set "cluster.peers=1=$(peer 1)")
  start "$1" "${options[@]}"
}

stop_node() {
  kill_member "$1"
}

begin
fail_over
