#!/usr/bin/env bash
# Runs the programs of docs/use/client.md on Java 17 against three members, with the client and what it depends on alone.
#
#   JAVA17_HOME=/path/to/jdk-17 tests/compatibility/java17/run.sh
#
# Also lists the libraries that the client needs. scripts/cluster.sh lists the variables that it reads. With ETCD_PORT,
# the programs run against a server that is there already, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"

tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd -P)
page=$tree/docs/use/client.md
programs=3

# Builds the client, and copies it and its libraries to one folder.
copy_client() {
  (cd "$tree" && mvn -B -ntp -q -DskipChecks -Dmaven.test.skip -pl client -am package \
    dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory=target/runtime)
  mkdir "$folder/lib"
  cp "$tree"/client/target/runtime/*.jar "$tree"/client/target/unchecked/balsa-client-*.jar "$folder/lib"
  printf 'The client needs %s libraries with %s KiB:\n' "$(find "$folder/lib" -type f | wc -l)" \
    "$(du -sk "$folder/lib" | cut -f1)"
  (cd "$folder/lib" && printf '  %s\n' *.jar)
}

# The block of a kind (java, text) with this number on the client's page.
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
    block java "$number" >"$folder/Program.java"
    printed=$("$JAVA17_HOME/bin/java" -cp "$folder/lib/*" "$folder/Program.java" "$@" 2>"$folder/errors.txt") || true
    if [ "$printed" = "$(block text "$number")" ]; then
      ok "program $number prints what the page shows"
    else
      wrong "program $number printed: $printed $(head -c 1000 "$folder/errors.txt")"
    fi
  done
}

# Runs the first program again, as a module: run_module ADDRESS...
run_module() {
  local printed
  mkdir -p "$folder/module/shop"
  printf 'module shop { requires io.balsa.client; }\n' >"$folder/module/module-info.java"
  printf 'package shop;\n%s\n' "$(block java 1)" >"$folder/module/shop/Shop.java"
  "$JAVA17_HOME/bin/javac" --module-path "$folder/lib" -d "$folder/module/classes" \
    "$folder/module/module-info.java" "$folder/module/shop/Shop.java"
  printed=$("$JAVA17_HOME/bin/java" --module-path "$folder/module/classes:$folder/lib" -m shop/shop.Shop "$@" \
    2>"$folder/errors.txt") || true
  if [ "$printed" = "$(block text 1)" ]; then
    ok 'the first program prints the same on the module path'
  else
    wrong "on the module path, the first program printed: $printed $(head -c 1000 "$folder/errors.txt")"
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
