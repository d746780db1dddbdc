# shellcheck shell=bash
# Runs Maven for a person who waits. Sourced by ./balsa and scripts/release.sh.

# maven_with_progress LOG ARGUMENT ...: prints a line for each module to standard error, and Maven's
# own output only if it fails. The caller sets pipefail.
maven_with_progress() {
  local line module='^\[INFO\] Building ([^ ]+) .*\[([0-9]+)/([0-9]+)\]$'
  mvn -B -ntp "${@:2}" 2>&1 | tee "$1" | while IFS= read -r line; do
    if [[ $line =~ $module ]]; then
      printf '  %3d s  module %2d of %d: %s\n' "$SECONDS" "${BASH_REMATCH[2]}" "${BASH_REMATCH[3]}" "${BASH_REMATCH[1]}" >&2
    fi
  done || {
    grep -v '^\[INFO\]' "$1" >&2
    return 1
  }
}
