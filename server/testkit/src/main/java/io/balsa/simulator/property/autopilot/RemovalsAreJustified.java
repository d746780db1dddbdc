package io.balsa.simulator.property.autopilot;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.features.autopilot.Autopilot.AutopilotSettings;
import io.balsa.simulator.property.Property;

/// Members are removed one at a time, and only if they did not respond. A voter is removed only for
/// its successor, or as dead while there are more than the minimum.
public record RemovalsAreJustified(AutomaticChanges history, AutopilotSettings settings)
        implements Property {
    /// How long a removal may take to begin while there is a leader.
    private static final long DELAY_NANOS = SECONDS.toNanos(2);

    @Override
    public void check() {
        for (var change : history.changes()) {
            for (var departure : change.departures()) {
                var violation = violation(change, departure);
                if (!violation.isEmpty()) {
                    history.cluster()
                            .world()
                            .fail(
                                    getClass(),
                                    "member %s was removed %s"
                                            .formatted(departure.member(), violation));
                }
            }
        }
    }

    private String violation(AutomaticChanges.Change change, AutomaticChanges.Departure departure) {
        if (change.departures().size() > 1) {
            return "together with another";
        } else if (departure.silentNanosAgo() > DELAY_NANOS) {
            return "although it responded";
        } else if (departure.mayHaveSuccessor() || !change.before().isVoter(departure.member())) {
            history.cluster().world().count("autopilot: a member is replaced");
            return "";
        } else if (!settings.removesDeadMembers()) {
            return "although dead members are to be kept";
        }
        history.cluster().world().count("autopilot: a dead voter is removed");
        return change.after().voters().size() < settings.votersMin()
                ? "and left too few voters"
                : "";
    }
}
