#!/usr/bin/env bash
# Builds the documentation and the javadoc into a searchable site. A broken link fails the build.
#
#   scripts/site.sh [DIRECTORY]      # default: target/site
#
# Needs MkDocs with the Material theme (Debian: apt install mkdocs mkdocs-material).
set -euo pipefail
tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
site=$(realpath -m "${1:-$tree/target/site}")
cd "$tree"
command -v mkdocs >/dev/null || {
  echo 'site.sh: MkDocs is missing. On Debian: apt install mkdocs mkdocs-material' >&2
  exit 1
}

# Pages link to each other and to source files by their paths in the repository, so the site
# mirrors these paths.
copy_pages() {
  git ls-files '*.md' docs | xargs cp --parents -t "$1"
  local page link
  git ls-files '*.md' | while read -r page; do
    { grep -oP '\]\(\K(?!\w+:)[^)#]+' "$page" || true; } | while read -r link; do
      link=$(realpath -m --relative-to=. "$(dirname "$page")/$link")
      [ ! -f "$link" ] || cp --parents "$link" "$1"
    done
  done
}

# The packages that a module exports. A module without a descriptor exports all.
packages() {
  local sources=$1/src/main/java
  if [ -e "$sources/module-info.java" ]; then
    sed -n 's/^ *exports \([a-z0-9.]*\);$/\1/p' "$sources/module-info.java"
  else
    (cd "$sources" && find . -name package-info.java -printf '%h\n' | sed 's|^\./||; s|/|.|g')
  fi
}

write_javadoc() {
  local module package build jdk files=()
  ./balsa --version >/dev/null
  { read -r build && read -r _ && read -r jdk; } <target/app/current
  shopt -s nullglob # Generated packages have no sources here.
  for module in client raft/{core,raft,micrometer} raft/transport*; do
    for package in $(packages "$module"); do
      files+=("$module/src/main/java/${package//.//}"/*.java)
    done
  done
  "$jdk/bin/javadoc" -quiet -Xdoclint:none -encoding UTF-8 -notimestamp -d "$1" \
    -windowtitle Balsa -doctitle 'Balsa API' \
    -group 'Java client' 'io.balsa.client*' -group 'Raft library' 'io.balsa.raft*' \
    -classpath "target/app/$build/lib/*" "${files[@]}"
}

pages=target/site-pages
rm -rf "$pages"
mkdir -p "$pages"
copy_pages "$pages"
write_javadoc "$pages/javadoc"
mkdocs build --strict --config-file docs/mkdocs.yml --site-dir "$site"
echo "To browse and search it: python3 -m http.server --bind 127.0.0.1 --directory $site"
