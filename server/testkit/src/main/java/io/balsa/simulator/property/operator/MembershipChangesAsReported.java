package io.balsa.simulator.property.operator;

import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.simulator.cluster.CommittedMemberships;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// An acknowledged membership change took effect, and a rejected one did not.
///
/// Each step that an acknowledged request promises is done in a committed membership that was not
/// yet superseded when the request was sent. Each step between two committed memberships was
/// allowed by an earlier request that was not rejected.
public final class MembershipChangesAsReported implements Property {
    private final World world;
    private final CommittedMemberships history;
    private final List<Attempt> attempts = new ArrayList<>();

    /// What the operator was told.
    public enum Outcome {
        ACKNOWLEDGED,
        REJECTED,
        UNKNOWN
    }

    private static final class Attempt {
        final long sentAt;
        final List<MembershipStep> promised;
        final List<MembershipStep> allowed;
        Outcome outcome = Outcome.UNKNOWN;

        Attempt(long sentAt, List<MembershipStep> promised, List<MembershipStep> allowed) {
            this.sentAt = sentAt;
            this.promised = promised;
            this.allowed = allowed;
        }
    }

    public MembershipChangesAsReported(World world, CommittedMemberships history) {
        this.world = world;
        this.history = history;
    }

    /// Records a request, and returns the receiver of its outcome.
    ///
    /// @param promised the steps that are done when it is acknowledged
    /// @param following the steps that the cluster may then take on its own
    public Consumer<Outcome> onRequest(
            List<MembershipStep> promised, List<MembershipStep> following) {
        var allowed = Stream.concat(promised.stream(), following.stream()).toList();
        var attempt = new Attempt(world.now(), promised, allowed);
        attempts.add(attempt);
        return outcome -> attempt.outcome = outcome;
    }

    @Override
    public void check() {
        var memberships = history.entries().stream().map(MembershipEntry::membership).toList();
        for (var attempt : attempts) {
            if (attempt.outcome == Outcome.ACKNOWLEDGED) {
                attempt.promised.forEach(step -> checkDone(step, attempt.sentAt, memberships));
            }
        }
        for (var i = 1; i < memberships.size(); i++) {
            for (var step : MembershipStep.between(memberships.get(i - 1), memberships.get(i))) {
                checkAllowed(step, history.timeOf(i));
            }
        }
    }

    private void checkDone(MembershipStep step, long sentAt, List<Membership> memberships) {
        for (var i = memberships.size() - 1; i >= 0; i--) {
            if (step.isDoneIn(memberships.get(i))) {
                return;
            } else if (history.timeOf(i) < sentAt) {
                break;
            }
        }
        world.fail(getClass(), step + " was acknowledged, but did not take effect");
    }

    private void checkAllowed(MembershipStep step, long doneAt) {
        world.count("membership: " + step.kind().name().toLowerCase(Locale.ROOT));
        var outcomes =
                attempts.stream()
                        .filter(attempt ->
                                attempt.sentAt <= doneAt && attempt.allowed.contains(step))
                        .map(attempt -> attempt.outcome)
                        .toList();
        if (outcomes.stream().allMatch(Outcome.REJECTED::equals)) {
            world.fail(
                    getClass(),
                    "%s took effect, but was %s"
                            .formatted(step, outcomes.isEmpty() ? "not requested" : "rejected"));
        }
    }
}
