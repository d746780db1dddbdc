package io.balsa.simulator.property.autopilot;

import io.balsa.simulator.property.Property;

/// A member that joins becomes a voter no sooner than the stabilization time after it started.
public record LearnersStabilize(AutomaticChanges history, long stabilizationNanos)
        implements Property {
    /// For the drift of clocks.
    private static final double MARGIN = 0.95;

    @Override
    public void check() {
        var cluster = history.cluster();
        if (!cluster.members().stream().allMatch(member -> member.host().hasAccurateClock())) {
            return;
        }
        for (var change : history.changes()) {
            for (var voter : change.after().voters()) {
                var start = history.startOf(voter);
                if (change.before().learners().contains(voter)
                        && (start == null
                                || change.nanos() - start.nanos() < MARGIN * stabilizationNanos)) {
                    cluster.world()
                            .fail(getClass(), "member %s was promoted too early".formatted(voter));
                }
            }
        }
    }
}
