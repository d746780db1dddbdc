# Latency of an honest user while others attack the cluster
#
# The scenario of HostileUserIT, which docs/internals/testing.md describes, with warm members and longer phases. Prints
# p50 and p99 before, during and after the attacks. Fails if a p99 under attack is more than five times that before it.
# Needs an idle machine: `--attacks none` shows the noise of yours. Takes about three minutes.

option attacks all 'all, none, or names of attacks'
option seconds 30 'length of each phase, from 10 to 60'
option warmup 45 'seconds of warm-up, most of them under attack'

main() {
  # A p99 needs enough samples, and the run must finish before its first tokens expire.
  ((opt[seconds] >= 10 && opt[seconds] <= 60)) || usage_error '--seconds must be from 10 to 60'
  require mvn
  machine
  (cd "$tree" && mvn -q -B -ntp -pl tests/scenarios -am test -DskipChecks -Dtest=HostileUserMeasurement \
    -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.redirectTestOutputToFile=false \
    "-Dhostile.attacks=${opt[attacks]}" "-Dhostile.seconds=${opt[seconds]}" "-Dhostile.warmup=${opt[warmup]}")
}
