package io.balsa.raft.testkit.simulation;

import io.balsa.raft.testkit.checker.Violation;

import org.jspecify.annotations.Nullable;

/// The result of a simulation.
///
/// @param digest two runs have the same digest only if the same things happened
/// @param violation the violated rule; null if there was none
/// @param text all events, one line each; empty unless requested
public record Report(
        long seed, long digest, Coverage coverage, @Nullable Violation violation, String text) {}
