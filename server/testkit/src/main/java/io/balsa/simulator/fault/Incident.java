package io.balsa.simulator.fault;

import io.balsa.raft.testkit.fault.Fault;

import java.util.List;
import java.util.stream.Stream;

/// One fault of a simulation.
///
/// @param kind one of [#KINDS]
/// @param atNanos when it begins
/// @param nanos how long it lasts
/// @param seed decides its victim and its details
public record Incident(Enum<?> kind, long atNanos, long nanos, long seed) {
    /// Each [Fault] and each [ServerFault].
    public static final List<Enum<?>> KINDS =
            Stream.<Enum<?>>concat(Stream.of(Fault.values()), Stream.of(ServerFault.values()))
                    .toList();
}
