package io.balsa.verification.exhaustive;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.SortedSet;

/// The result of an exploration.
///
/// @param states number of states of the whole group
/// @param transitions number of steps between states
/// @param depth length of the longest path from the initial state
/// @param memberStates number of states of single members
/// @param coreSteps number of steps that the real core took
/// @param items number of messages, and of facts that the rules need
/// @param seen the kinds of messages and facts, the terms that had a leader, and the stages of
///   joint memberships
/// @param violation the rule that was violated, or null
/// @param path the steps that led to the violation, one per line
record ExplorationReport(
        Bounds bounds,
        long states,
        long transitions,
        int depth,
        int memberStates,
        long coreSteps,
        int items,
        SortedSet<String> seen,
        Duration time,
        @Nullable String violation,
        String path) {

    /// What these bounds should cover and did not. If this is not empty, the exploration no longer
    /// tests what it was written for.
    List<String> uncovered() {
        return bounds.purpose().stream().filter(kind -> !seen.contains(kind)).toList();
    }

    @Override
    public String toString() {
        return "%s%n%,d states, %,d transitions, depth %,d; %,d states of single members, "
                        .formatted(bounds, states, transitions, depth, memberStates)
                + "%,d steps of the core, %,d messages and facts; %.1f s%s"
                        .formatted(
                                coreSteps,
                                items,
                                time.toMillis() / 1e3,
                                violation == null ? "" : "%n%s%n%s".formatted(violation, path));
    }
}
