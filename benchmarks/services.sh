#!/usr/bin/env bash
# Watches, leases and lists of one member of Balsa and one of etcd, in turns.
#
#   benchmarks/services.sh [OPTION=VALUE …]      # see io.balsa.benchmarks.service.ServiceComparison
#
# ETCD=etcd-current in the environment takes the current etcd, BALSA_STORAGE_ENGINE=rocksdb the other engine.
# Everything it starts it ends, and its data goes with it.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"
# shellcheck source=scripts/jdk.sh
. "$tree/scripts/jdk.sh"

jdk=$(find_jdk)
install_rocksdb
read -r current <"$tree/target/app/current"
libraries=$tree/target/app/$current/lib/*
"$jdk/bin/javac" -proc:none -nowarn -d "$scratch/classes" -classpath "$libraries" \
  "$tree"/benchmarks/src/main/java/io/balsa/benchmarks/service/{ServiceComparison,RunningServer,WatchCount}.java

size=1
start_etcd "$(etcd_program "${ETCD:-etcd}")" 24500 --enable-pprof
start_balsa "$tree/balsa" 24502
await_group 127.0.0.1:24500,127.0.0.1:24502
"$jdk/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Xmx512m \
  -Dio.netty.leakDetection.level=disabled -classpath "$scratch/classes:$libraries" \
  io.balsa.benchmarks.service.ServiceComparison \
  "etcd=127.0.0.1:24500@${members[0]}" "balsa=127.0.0.1:24502@${members[1]}" "$@"
