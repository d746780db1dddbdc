/// Simulates whole groups. The Raft core, the event loop, the log format and the recovery are the
/// real ones; disk, network and clock are simulated.
///
/// Start with [Simulation]. One seed chooses a [Scenario] and runs it in two phases: during faults
/// the group must stay safe, and afterwards it must recover.
@NullMarked
package io.balsa.raft.testkit.simulation;

import org.jspecify.annotations.NullMarked;
