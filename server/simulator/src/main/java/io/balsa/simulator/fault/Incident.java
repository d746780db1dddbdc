package io.balsa.simulator.fault;

/// One fault of a simulation.
///
/// @param atNanos when it begins
/// @param nanos how long it lasts
/// @param seed decides its victim and its details
public record Incident(FaultKind kind, long atNanos, long nanos, long seed) {}
