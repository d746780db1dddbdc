#!/usr/bin/env bash
# Runs ShellCheck, ESLint, go vet, Ruff and clang-tidy on the files that were added after Balsa 0.1.0, and
# the TypeScript checker on those of the console. A file of 0.1.0 is exempt, also if it has been moved.
#
# It installs a linter into target/tools once there is a file for it. Maven checks the Java sources.
# shellcheck disable=SC2317,SC2329 # The lint_ functions are called by a computed name.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/provide.sh
. scripts/provide.sh
exempt=3e5a2e0a7
ruff=0.17.5
console=server/app/src/main/resources/io/balsa/server/features/console

git cat-file -e "$exempt" 2>/dev/null || {
  echo "lint.sh: it needs the history since commit $exempt: run 'git fetch --unshallow'." >&2
  exit 2
}

# Each of these functions gets the files of its language.

lint_shell() {
  provide shellcheck && shellcheck --external-sources "$@"
}

lint_python() {
  local home=$tools/ruff-$ruff
  [ -x "$home/bin/ruff" ] ||
    { provide python && python3 -m venv "$home" && "$home/bin/pip" install --quiet "ruff==$ruff"; } || return
  "$home/bin/ruff" check --quiet --no-cache "$@"
}

lint_c() {
  provide clang-tidy && clang-tidy-22 --quiet --warnings-as-errors='*' \
    --checks='bugprone-*,-bugprone-easily-swappable-parameters,-bugprone-reserved-identifier' "$@" -- -std=c23 -Wall -Wextra
}

lint_go() {
  local directory status=0
  provide go || return
  while IFS= read -r directory; do
    go -C "$directory" vet . || status=1
  done < <(dirname "$@" | sort -u)
  return "$status"
}

# Node.js looks for a package near the file that imports it, hence the copy of the configuration.
install_node_tools() {
  provide npm && mkdir -p "$tools" && cp -R .ci/lint "$tools" &&
    npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$tools/lint"
}

lint_javascript() {
  install_node_tools &&
    "$tools/lint/node_modules/.bin/eslint" --max-warnings 0 --config "$tools/lint/eslint.config.js" "$@"
}

# The checker reads the files that these import too, but reports only on those that ask for it.
lint_console() {
  local file files=() status=0
  for file in "$@"; do
    files+=("\"$PWD/$file\"")
    [ "$(head -n 1 "$file")" = '// @ts-check' ] || { echo "$file: begin it with '// @ts-check'" && status=1; }
  done
  install_node_tools || return
  cat >"$tools/lint/tsconfig.json" <<JSON
{"files": [$(IFS=, && echo "${files[*]}")],
 "compilerOptions": {"allowJs": true, "noEmit": true, "strict": true, "skipLibCheck": true, "types": [],
   "target": "esnext", "module": "preserve", "rootDirs": ["$PWD/$console", "console"]}}
JSON
  "$tools/lint/node_modules/.bin/tsc" --project "$tools/lint" && return "$status"
}

languages_of() {
  case $1 in
    "$console"/*.js) echo javascript console ;;
    *.js | *.mjs | *.cjs) echo javascript ;;
    *.py) echo python ;;
    *.go) echo go ;;
    *.c) echo c ;;
    *.sh) echo shell ;;
    *) [ ! -x "$1" ] || ! head -n 1 "$1" | grep -qE '^#!.*\b(ba)?sh$' || echo shell ;;
  esac
}

mapfile -d '' added < <(
  git diff -z -l0 --find-renames --name-only --diff-filter=A "$exempt"
  git ls-files -z --others --exclude-standard
)
result=0
for language in shell javascript console go python c; do
  files=()
  for file in "${added[@]}"; do
    [[ " $(languages_of "$file") " != *" $language "* ]] || files+=("$file")
  done
  echo "New files to lint as $language: ${#files[@]}"
  [ ${#files[@]} = 0 ] || "lint_$language" "${files[@]}" || result=1
done
exit "$result"
