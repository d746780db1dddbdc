#!/usr/bin/env bash
# Runs the examples of docs/use/client.md on Java 17 against three members, with only the client and its dependencies.
#
#   JAVA17_HOME=/path/to/jdk-17 tests/compatibility/java17/run.sh
#
# Also lists the libraries that the client needs. scripts/cluster.sh lists the environment variables. With ETCD_PORT,
# the programs run against an existing server, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"

tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd -P)
page=$tree/docs/use/client.md
programs=3

# Builds the client, and copies it and its libraries to one directory.
copy_client() {
  (cd "$tree" && mvn -B -ntp -q -DskipChecks -Dmaven.test.skip -Dmaven.{install,javadoc,source}.skip \
    -pl deploy/shaded-client -am install \
    dependency:copy-dependencies -DincludeArtifactIds=jspecify,slf4j-api -DoutputDirectory=target/runtime)
  mkdir "$work_dir/lib"
  cp "$tree"/deploy/shaded-client/target/{runtime/*,unchecked/balsa-client-*}.jar "$work_dir/lib"
  rm -f "$work_dir"/lib/*-{javadoc,sources}.jar # Left by mvn install.
  printf 'The client needs %s libraries with %s KiB:\n' "$(find "$work_dir/lib" -type f | wc -l)" \
    "$(du -sk "$work_dir/lib" | cut -f1)"
  (cd "$work_dir/lib" && printf '  %s\n' *.jar)
}

# Prints a code block of the client's page: block java|text NUMBER
block() {
  awk -v kind="$1" -v number="$2" '
    $0 == "```" { shown = 0 }
    shown { print }
    $0 == "```" kind && ++count == number { shown = 1 }' "$page"
}

# Runs all programs: run_programs ADDRESS...
run_programs() {
  local number printed
  for number in $(seq "$programs"); do
    block java "$number" >"$work_dir/Program.java"
    printed=$("$JAVA17_HOME/bin/java" -cp "$work_dir/lib/*" "$work_dir/Program.java" "$@" 2>"$work_dir/errors.txt") || true
    if [ "$printed" = "$(block text "$number")" ]; then
      ok "program $number prints what the page shows"
    else
      fail "program $number printed: $printed $(head -c 1000 "$work_dir/errors.txt")"
    fi
  done
}

# Runs the first program again, as a module: run_module ADDRESS...
run_module() {
  local printed
  mkdir -p "$work_dir/module/shop"
  printf 'module shop { requires io.balsa.client; }\n' >"$work_dir/module/module-info.java"
  printf 'package shop;\n%s\n' "$(block java 1)" >"$work_dir/module/shop/Shop.java"
  "$JAVA17_HOME/bin/javac" --module-path "$work_dir/lib" -d "$work_dir/module/classes" \
    "$work_dir/module/module-info.java" "$work_dir/module/shop/Shop.java"
  printed=$("$JAVA17_HOME/bin/java" --module-path "$work_dir/module/classes:$work_dir/lib" -m shop/shop.Shop "$@" \
    2>"$work_dir/errors.txt") || true
  if [ "$printed" = "$(block text 1)" ]; then
    ok 'the first program prints the same on the module path'
  else
    fail "on the module path, the first program printed: $printed $(head -c 1000 "$work_dir/errors.txt")"
  fi
}

if ! grep -q '^JAVA_VERSION="17' "${JAVA17_HOME:-}/release" 2>/dev/null; then
  printf '%s: set JAVA17_HOME to a JDK 17\n' "${0##*/}" >&2
  exit 2
fi

if [ -n "${ETCD_PORT-}" ]; then
  begin_checks
  copy_client
  run_programs "$host:$ETCD_PORT"
  run_module "$host:$ETCD_PORT"
  exit
fi

begin
copy_client
start_three
step 'Run the programs'
run_programs "$host:${client_ports[1]}" "$host:${client_ports[2]}" "$host:${client_ports[3]}"
run_module "$host:${client_ports[1]}"
