#!/usr/bin/env bash
# Balsa beside OpenRaft, the Raft library for Rust, in turns. As in its own benchmark: a group of
# three in one process without disk or sockets, a state machine that does nothing, empty commands.
#
#   benchmarks/compare-with-openraft.sh [OPTION=VALUE …]      # as of benchmarks/in-process.sh
#
# Needs a JDK 25, Rust (cargo) and crates.io.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

cargo build -q --release --locked --manifest-path "$here/openraft/Cargo.toml"
exec "$here/in-process.sh" contenders='balsa-in-memory;balsa-one-thread;openraft' rounds=5 \
  program.openraft="$here/openraft/target/release/openraft-in-memory" "$@"
