#!/usr/bin/env bash
# Prints the number of tests per module, the reason for each skipped test, and the slowest classes,
# from the JUnit reports.
#
#   scripts/test-summary.sh [SINCE]    ignores reports older than SINCE, such as 2026-01-31T12:00:00Z
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# A build does not delete the reports of tests that it does not run, or that no longer exist.
since=$(mktemp)
trap 'rm -f "$since"' EXIT
touch -d "${1:-1970-01-01T00:00:00Z}" "$since"

printf '\n== Tests, by module ==\n'
# shellcheck disable=SC2016
find . -path '*-reports/TEST-*.xml' -newer "$since" | sort | xargs awk '
  function attribute(name) {
    return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
  }
  FNR == 1 { module = FILENAME; sub(/^[.][/]/, "", module); sub(/[/]target[/].*/, "", module) }
  /^ *<testcase / {
    if (!(module in run)) modules[++count] = module
    run[module]++
    class = attribute("classname")
    sub(/.*[.]/, "", class)
    seconds[module " " class] += attribute("time")
  }
  /^ *<failure/ { failures[module]++ }
  /^ *<error/ { errors[module]++ }
  /^ *<skipped/ {
    skipped[module]++
    # A disabled test has a message; a failed assumption has a stack trace.
    reason = attribute("message")
    if (reason == "") { reason = $0; sub(/.*(Assumption failed|Exception): /, "", reason) }
    gsub(/&apos;|&quot;/, "\"", reason)
    gsub(/&lt;/, "<", reason)
    gsub(/&gt;/, ">", reason)
    gsub(/&#10;/, " ", reason)
    gsub(/&amp;/, "\\&", reason)
    reasons[class ": " reason]++
  }
  END {
    for (at = 1; at <= count; at++) {
      module = modules[at]
      printf "%s: Tests run: %d, Failures: %d, Errors: %d, Skipped: %d\n",
          module, run[module], failures[module], errors[module], skipped[module]
    }
    for (reason in reasons) printf "Skipped %d in %s\n", reasons[reason], reason
    print "\n== The slowest classes, some of which ran at the same time =="
    for (at = 1; at <= 15; at++) {
      slowest = ""
      for (class in seconds) if (slowest == "" || seconds[class] > seconds[slowest]) slowest = class
      if (slowest != "") printf "%4d s  %s\n", seconds[slowest], slowest
      delete seconds[slowest]
    }
  }' /dev/null
