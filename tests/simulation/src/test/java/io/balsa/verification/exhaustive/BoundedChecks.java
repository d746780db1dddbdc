package io.balsa.verification.exhaustive;

import static io.balsa.verification.exhaustive.Bounds.Requests.ADD_VOTER;
import static io.balsa.verification.exhaustive.Bounds.Requests.LOST_DISK;
import static io.balsa.verification.exhaustive.Bounds.Requests.PROPOSALS_ONLY;
import static io.balsa.verification.exhaustive.Bounds.Requests.READ_ON_ANY_MEMBER;
import static io.balsa.verification.exhaustive.Bounds.Requests.READ_ON_LEADER;
import static io.balsa.verification.exhaustive.Bounds.Requests.REMOVE_VOTER;
import static io.balsa.verification.exhaustive.Bounds.Requests.TRANSFER;

import java.util.function.Function;

/// The bounds that are explored, and a check that runs the small ones.
public final class BoundedChecks implements Function<String, String> {
    /// These take seconds each.
    static final Bounds[] SMALL = {
        new Bounds(3, 2, 1, 1, 2, false, false, PROPOSALS_ONLY),
        new Bounds(3, 2, 1, 2, 0, true, false, PROPOSALS_ONLY),
        new Bounds(3, 2, 0, 1, 0, false, true, PROPOSALS_ONLY),
        new Bounds(3, 3, 0, 1, 0, false, false, PROPOSALS_ONLY),
        new Bounds(3, 2, 1, 1, 0, false, false, ADD_VOTER),
        new Bounds(3, 2, 1, 0, 0, false, false, REMOVE_VOTER),
        new Bounds(2, 3, 2, 1, 0, false, false, TRANSFER),
        new Bounds(3, 3, 0, 0, 0, false, false, READ_ON_LEADER),
        new Bounds(2, 3, 1, 0, 0, false, false, READ_ON_ANY_MEMBER),
        new Bounds(3, 2, 0, 1, 0, false, false, LOST_DISK)
    };

    /// These take up to some minutes each.
    static final Bounds[] LARGE = {
        new Bounds(3, 3, 1, 1, 0, false, false, PROPOSALS_ONLY),
        new Bounds(3, 3, 1, 0, 0, true, false, PROPOSALS_ONLY),
        new Bounds(3, 3, 0, 1, 1, false, false, PROPOSALS_ONLY),
        new Bounds(3, 3, 1, 0, 1, false, false, PROPOSALS_ONLY),
        new Bounds(3, 3, 1, 0, 0, false, false, TRANSFER),
        new Bounds(3, 3, 1, 1, 0, false, false, ADD_VOTER),
        new Bounds(3, 3, 1, 0, 0, false, false, REMOVE_VOTER),
        new Bounds(3, 3, 1, 0, 0, false, false, READ_ON_LEADER),
        new Bounds(3, 3, 0, 0, 0, false, false, READ_ON_ANY_MEMBER),
        new Bounds(3, 3, 0, 1, 0, false, false, LOST_DISK)
    };

    /// All bounds, whatever requests they allow.
    public static final String ANYTHING = "";

    /// Returns the rule that a small group violates, or what the exploration should have covered
    /// and did not. Empty if there is neither.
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
                if (!report.uncovered().isEmpty()) {
                    return "NothingMissed: " + report.uncovered();
                }
            }
        }
        return "";
    }
}
