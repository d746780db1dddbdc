#!/usr/bin/env bash
# Shows that each feature of the server can be deleted. In a copy of the sources, it deletes the feature's directories
# and its lines of wiring, compiles the server and the command line, and writes and reads on a cluster of three.
#
#   scripts/without-features.sh [FEATURE ...]    by default each, and then all together
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/jdk.sh
jdk=$(. scripts/jdk.sh && find_jdk)
work=$(mktemp -d)
members=()
trap 'stop_members; rm -rf "$work"' EXIT

# The libraries of a build, without the modules that are compiled here.
libraries() {
  ./balsa --version >&2
  local build
  read -r build <target/app/current
  find "$PWD/target/app/$build/lib" "$PWD/target/app/$build/lib/"{optional,s3} -maxdepth 1 -name '*.jar' \
    ! -name 'balsa-app-*' ! -name 'balsa-cli-*' ! -name 'balsa-s3-*' -printf '%p:'
}

copy_sources() {
  rm -rf "${work:?}"/*
  mkdir "$work/sources" "$work/classes"
  cp -R server/{app,cli,s3}/src/main/java/io "$work/sources"
  cp -R server/app/target/unchecked/generated-sources/protobuf/io "$work/sources"
  cp -R server/{app,cli}/src/main/resources/. "$work/classes"
  cp config.toml.example "$work/classes"
}

# delete FEATURE: its directory, its command if it has one, and the lines that name them.
delete() {
  local sources=$work/sources/io/balsa
  rm -r "$sources/server/features/$1"
  rm -rf "$work/classes/io/balsa/server/features/$1"
  sed -i "/\b$1Feature\b/Id" "$sources/server/main/FeatureList.java"
  if [ -d "$sources/cli/$1" ]; then
    rm -r "$sources/cli/$1"
    sed -i "/\b$1Command\b/Id" "$sources/cli/Commands.java"
  fi
  # These are apart because of their dependencies: the store in S3, and what protoc generates.
  [ "$1" != backup ] || rm -r "$sources/s3" "$sources/server/service"
}

compile() {
  find "$work/sources" -name '*.java' >"$work/files"
  "$jdk/bin/javac" -J-XX:TieredStopAtLevel=1 -nowarn -proc:none -parameters -classpath "$classpath" -d "$work/classes" "@$work/files"
}

stop_members() {
  [ ${#members[@]} = 0 ] || { kill -KILL "${members[@]}" && wait "${members[@]}"; } 2>/dev/null || true
  members=()
}

# A write through the first member must be readable through the others.
serve() {
  local n list=m1=http://127.0.0.1:23481,m2=http://127.0.0.1:23482,m3=http://127.0.0.1:23483
  local balsa=("$jdk/bin/java" -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED
    --sun-misc-unsafe-memory-access=allow -classpath "$work/classes:$classpath" io.balsa.cli.Main)
  for n in 1 2 3; do
    "${balsa[@]}" serve --name "m$n" --data-dir "$work/m$n" --listen-addr "127.0.0.1:2348$n" --http-port "2347$n" \
      --set "cluster.initial_members=$list" >"$work/m$n.log" 2>&1 &
    members+=($!)
  done
  local curl=(curl --silent --fail --retry 60 --retry-delay 1 --retry-all-errors --noproxy '*')
  "${curl[@]}" --output /dev/null http://127.0.0.1:23471/health &&
    "${balsa[@]}" put key served --endpoints 127.0.0.1:23471 >/dev/null &&
    [[ $("${curl[@]}" http://127.0.0.1:23472/kv/key) = *"$(printf served | base64)"* ]] &&
    [[ $("${curl[@]}" http://127.0.0.1:23473/kv/key) = *"$(printf served | base64)"* ]] &&
    "${curl[@]}" --output /dev/null http://127.0.0.1:23473/metrics
}

# without FEATURE ...
without() {
  local feature
  copy_sources
  for feature in "$@"; do delete "$feature"; done
  if compile && serve; then
    echo "without $*: a cluster serves"
  else
    tail -n 20 "$work"/*.log 2>/dev/null || true
    echo "FAILED without $*"
    status=1
  fi
  stop_members
}

classpath=$(libraries)
status=0
mapfile -t all < <(find server/app/src/main/java/io/balsa/server/features -mindepth 1 -maxdepth 1 -type d -printf '%f\n' | sort)
for feature in "${@:-${all[@]}}"; do
  without "$feature"
done
[ $# -gt 0 ] || without "${all[@]}"
exit $status
