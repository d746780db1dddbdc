/// Injects faults into a cluster while clients read and write. Each member has its own network
/// namespace and disk. Members are partitioned, killed, paused and restarted, their disks fill up,
/// stall, rot and lose power, and the set of voters changes.
///
/// Start with [ChaosRun]. [FaultPlan] derives the faults from a seed, and [Nemesis] injects them
/// into a [ChaosCluster]. [ClientHistory] records the clients' results, and checks them at the end.
///
/// [HostileApplicationsIT] uses the same networks to test the Java client inside applications.
@NullMarked
package io.balsa.scenarios.chaos;

import org.jspecify.annotations.NullMarked;
