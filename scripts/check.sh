#!/usr/bin/env bash
# Checks what a change touches, as a quick stand-in for `.ci/run`.
#
#   scripts/check.sh [--list] [COMMIT]    the changes since COMMIT; by default those that are not committed
#
# It checks the format, and runs the architecture tests, the changed tests, the tests that name a changed file, and the unit
# tests of a changed package. After a change to the library or the server, each simulation runs a few seeds.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

lists=false
case ${1:-} in
  -h | --help) exec sed -n '2,7s/^# \{0,1\}//p' scripts/check.sh ;;
  --list) lists=true && shift ;;
esac
base=${1:-HEAD}
git rev-parse --quiet --verify "$base^{commit}" >/dev/null || {
  echo "check.sh: '$base' is not a commit; --help shows the usage." >&2
  exit 2
}

# Prints the test classes among the files that match these patterns.
tests_in() {
  git ls-files --cached --others --exclude-standard -- "$@" | grep -E '/src/test/.*(Test|IT)\.java$' || true
}

# Prints the test classes that contain this word.
tests_naming() {
  git grep --untracked -lwF "$1" -- '*/src/test/*Test.java' '*/src/test/*IT.java' || true
}

# Prints the test classes for a changed file.
tests_of() {
  local directory=${1%/*}
  case $1 in
    *Test.java | *IT.java) tests_in "$1" ;;
    *.java) tests_naming "$(basename "$1" .java)" && tests_in ":(glob)**/src/test/java/${directory#*/java/}/*Test.java" ;;
    README.md | docs/use/*.md) tests_in 'tests/scenarios/*/docs/*' ;;
    */resources/*) tests_naming "${directory##*/}" | grep "^${1%%/src/*}/" || true ;;
    *.sh) tests_naming "${1##*/}" ;;
  esac
  case $1 in
    raft/*/src/main/*) tests_in 'tests/simulation/*/SimulationTest.java' 'tests/simulation/*/HostSimulationTest.java' ;;
    server/*/src/main/* | client/src/main/*) tests_in 'tests/simulation/*/ServerSimulationTest.java' ;;
  esac
}

files=$(
  tests_in 'tests/integration/*/architecture/*'
  { git diff --name-only "$base" && git ls-files --others --exclude-standard; } | while read -r file; do tests_of "$file"; done
)
files=$(sort -u <<<"$files")
if $lists; then
  echo "$files"
  exit
fi
modules=$(sed 's|/src/test/.*||' <<<"$files" | sort -u | paste -sd, -)
classes=$(sed 's|.*/src/test/java/||' <<<"$files" | paste -sd, -)

mvn -B -ntp -q -N validate -Dformat=check
mvn -B -ntp -q test -DskipChecks -pl "$modules" -am -Dtest="$classes" -Dsurefire.failIfNoSpecifiedTests=false -Dsim.seeds=3
echo Passed.
