package io.balsa.verification.exhaustive;

import static io.balsa.verification.exhaustive.Bounds.Requests.ADD_A_VOTER;
import static io.balsa.verification.exhaustive.Bounds.Requests.A_LOST_DISK;
import static io.balsa.verification.exhaustive.Bounds.Requests.A_READ;
import static io.balsa.verification.exhaustive.Bounds.Requests.A_READ_OF_ANYBODY;
import static io.balsa.verification.exhaustive.Bounds.Requests.NOTHING_ELSE;
import static io.balsa.verification.exhaustive.Bounds.Requests.REMOVE_A_VOTER;
import static io.balsa.verification.exhaustive.Bounds.Requests.TRANSFER;

import java.util.function.Function;

/// The bounds that are tried, and a check whether the small ones find something.
public final class BoundedChecks implements Function<String, String> {
    /// These take seconds each.
    static final Bounds[] SMALL = {
        new Bounds(3, 2, 1, 1, 2, false, false, NOTHING_ELSE),
        new Bounds(3, 2, 1, 2, 0, true, false, NOTHING_ELSE),
        new Bounds(3, 2, 0, 1, 0, false, true, NOTHING_ELSE),
        new Bounds(3, 3, 0, 1, 0, false, false, NOTHING_ELSE),
        new Bounds(3, 2, 1, 1, 0, false, false, ADD_A_VOTER),
        new Bounds(3, 2, 1, 0, 0, false, false, REMOVE_A_VOTER),
        new Bounds(2, 3, 2, 1, 0, false, false, TRANSFER),
        new Bounds(3, 3, 0, 0, 0, false, false, A_READ),
        new Bounds(2, 3, 1, 0, 0, false, false, A_READ_OF_ANYBODY),
        new Bounds(3, 2, 0, 1, 0, false, false, A_LOST_DISK)
    };

    /// These take up to some minutes each.
    static final Bounds[] LARGE = {
        new Bounds(3, 3, 1, 1, 0, false, false, NOTHING_ELSE),
        new Bounds(3, 3, 1, 0, 0, true, false, NOTHING_ELSE),
        new Bounds(3, 3, 0, 1, 1, false, false, NOTHING_ELSE),
        new Bounds(3, 3, 1, 0, 1, false, false, NOTHING_ELSE),
        new Bounds(3, 3, 1, 0, 0, false, false, TRANSFER),
        new Bounds(3, 3, 1, 1, 0, false, false, ADD_A_VOTER),
        new Bounds(3, 3, 1, 0, 0, false, false, REMOVE_A_VOTER),
        new Bounds(3, 3, 1, 0, 0, false, false, A_READ),
        new Bounds(3, 3, 0, 0, 0, false, false, A_READ_OF_ANYBODY),
        new Bounds(3, 3, 0, 1, 0, false, false, A_LOST_DISK)
    };

    /// All bounds, whatever requests they allow.
    public static final String ANYTHING = "";

    /// Returns the rule that a small group breaks, or what the exploration should have met and did
    /// not. Empty when all is well.
    ///
    /// @param requests the name of one of [Bounds.Requests], or [#ANYTHING]
    @Override
    public String apply(String requests) {
        for (var bounds : SMALL) {
            if (requests.equals(ANYTHING) || bounds.requests().name().equals(requests)) {
                var report = Exploration.of(bounds);
                if (report.violation() != null) {
                    return report.violation();
                }
                if (!report.unmet().isEmpty()) {
                    return "NothingMissed: " + report.unmet();
                }
            }
        }
        return "";
    }
}
