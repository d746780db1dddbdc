#!/usr/bin/env bash
# Builds the documentation of the classes that users of the Java client and of the Raft library
# touch, as one site to browse.
#
#   scripts/javadoc.sh [FOLDER]      # target/javadoc unless given
set -euo pipefail

tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
# shellcheck source=scripts/jdk.sh
. "$tree/scripts/jdk.sh"
jdk=$(find_jdk)
site=${1:-$tree/target/javadoc}
"$tree/balsa" --version >/dev/null
read -r current <"$tree/target/app/current"

# The packages that a module exports. A module without a descriptor exports all.
packages() {
  local sources=$tree/$1/src/main/java
  if [ -e "$sources/module-info.java" ]; then
    sed -n 's/^ *exports \([a-z0-9.]*\);$/\1/p' "$sources/module-info.java"
  else
    (cd "$sources" && find . -name package-info.java -printf '%h\n' | sed 's|^\./||; s|/|.|g')
  fi
}

modules=(client raft-core raft-log raft-node raft-transport raft-grpc raft-http raft-member
  raft-micrometer tls)
files=()
shopt -s nullglob # Packages of generated classes have no sources here.
for module in "${modules[@]}"; do
  for package in $(packages "$module"); do
    files+=("$tree/$module/src/main/java/${package//.//}"/*.java)
  done
done

rm -rf "$site"
"$jdk/bin/javadoc" -quiet -Xdoclint:none -encoding UTF-8 -notimestamp -d "$site" \
  -windowtitle Balsa -doctitle 'Balsa: the Java client, and the Raft library' \
  -group 'Java client' 'io.balsa.client*' -group 'Raft library' 'io.balsa.raft*' \
  -classpath "$tree/target/app/$current/lib/*" "${files[@]}"
echo "$site/index.html"
