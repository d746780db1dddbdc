#!/usr/bin/env bash
# Holds the flags of `balsa etcd` against real etcd programs: every flag in their help must be in Balsa's table, with a
# type that accepts what they accept.
#
#   tests/compatibility/flags/run.sh [ETCD ...]    the etcd on the PATH by default
#
# EtcdFlagTableTest does the same in every build, with a list of the flags of etcd 3.4 to 3.7.
set -uo pipefail

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../../scripts/cluster.sh"

# Prints "NAME TYPE" for each flag in a help text.
flags() {
  sed -n 's/^  --\([^ ]*\) *\([a-z]*\).*/\1 \2/p'
}

# With --version, etcd parses its arguments and exits: accepts ETCD ARGUMENT
accepts() {
  "$1" --version "$2" >/dev/null 2>&1
}

# The type of a flag, by the values that etcd accepts: type_in ETCD NAME
type_in() {
  if accepts "$1" "--$2"; then
    echo switch
  elif accepts "$1" "--$2=1.5s" && ! accepts "$1" "--$2=x"; then
    echo duration
  elif ! accepts "$1" "--$2=1" || accepts "$1" "--$2=x"; then
    echo text
  elif accepts "$1" "--$2=-1"; then
    echo signed
  else
    echo number
  fi
}

# check ETCD
check() {
  local name ours theirs count=0
  step "$("$1" --version | head -n 1)"
  while read -r name _; do
    ours=$(awk -v name="$name" '$1 == name { print ($2 == "list" ? "text" : $2) }' "$work_dir/table")
    theirs=$(type_in "$1" "$name")
    if [ "$ours" = "$theirs" ]; then
      count=$((count + 1))
    elif [ -n "$ours" ] && "$1" --version "--$name" 2>&1 | grep -q 'not defined'; then
      printf '   --%s is in the help, but this etcd does not have it\n' "$name"
    else
      fail "--$name is a $theirs in etcd, and ${ours:-missing} in Balsa"
    fi
  done < <("$1" --help 2>&1 | flags)
  if [ "$count" -gt 50 ]; then ok "$count flags agree"; else fail "only $count flags agree"; fi
}

begin_checks
"$balsa" etcd --help | flags >"$work_dir/table"
for etcd in "${@:-etcd}"; do
  check "$etcd"
done
