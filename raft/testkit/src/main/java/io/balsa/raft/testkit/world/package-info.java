/// The simulated environment: time, machines, disks and a network. Everything happens in one order,
/// on one thread.
///
/// Start with [SimulatedTime], on which everything else depends. A [SimulatedMachine] has a clock
/// and a disk that survive the end of a process. Each start of a process is a [SimulatedRuntime].
/// Machines communicate through a [SimulatedNetwork]. All random numbers come from seeded
/// generators, so a run can be repeated exactly; [Trace] proves it.
@NullMarked
package io.balsa.raft.testkit.world;

import org.jspecify.annotations.NullMarked;
