/// Runs five members with many faults, while clients read and write. Each member has its own
/// network and disk. Members are separated, killed, paused and restarted, their disks become full,
/// and voters change.
///
/// Start with [FaultPlan], which chooses the faults from a seed, and [ChaosCluster], in which they
/// happen. A [ClientHistory] records the results of the clients and is checked at the end.
/// `scripts/chaos.sh` runs the test for any length of time.
@NullMarked
package io.balsa.scenarios.chaos;

import org.jspecify.annotations.NullMarked;
