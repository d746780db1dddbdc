package io.balsa.simulator.property;

import io.balsa.simulator.world.World;

/// A guarantee of the server. It observes a run, and reports a violation to the [World] under the
/// name of its class.
public interface Property {
    /// The run is over: the faults have ended, and the workloads have finished.
    default void check() {}
}
