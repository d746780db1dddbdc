package io.balsa.raft.testkit.property;

import io.balsa.raft.core.Effect;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.List;

/// At most the last membership in a log is uncommitted. Voters change only through a joint
/// membership: from one set to both sets, and from there to the other set (§6).
public final class OneMembershipChangeAtATime implements Property {
    private final GroupLogs groupLogs;

    public OneMembershipChangeAtATime(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onEffects(MemberId member, List<Effect> effects) {
        for (var effect : effects) {
            if (effect instanceof Effect.Persist persist
                    && persist.log() != null
                    && !persist.log().entries().memberships().isEmpty()) {
                check(member);
            }
        }
    }

    private void check(MemberId member) {
        var entries = groupLogs.of(member).memberships().entries();
        for (var number = 1; number < entries.size(); number++) {
            var before = entries.get(number - 1);
            var next = entries.get(number);
            if (!groupLogs.isCommitted(before)) {
                throw new Violation(
                        getClass(),
                        "the log of %s holds the memberships %s and %s, and the first is not"
                                        .formatted(member, before.id(), next.id())
                                + " committed");
            }
            if (!isStep(before.membership(), next.membership())) {
                throw new Violation(
                        getClass(),
                        "the log of %s goes from the membership %s to %s"
                                .formatted(member, before, next));
            }
        }
    }

    private static boolean isStep(Membership before, Membership next) {
        var from = before.voterSets();
        var to = next.voterSets();
        if (before.isJoint()) {
            return to.equals(List.of(from.getLast()));
        }
        return to.equals(from)
                || (to.size() == 2
                        && to.getFirst().equals(from.getFirst())
                        && !to.getLast().equals(from.getFirst()));
    }
}
