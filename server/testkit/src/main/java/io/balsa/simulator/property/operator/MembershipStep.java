package io.balsa.simulator.property.operator;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// What a membership change does to one member.
public record MembershipStep(Kind kind, MemberId member) {
    public enum Kind {
        ADDITION,
        PROMOTION,
        DEMOTION,
        REMOVAL;

        public MembershipStep of(MemberId member) {
            return new MembershipStep(this, member);
        }
    }

    /// Whether `membership` shows the result of this step.
    public boolean isDoneIn(Membership membership) {
        var isRetired = membership.retired().contains(member);
        return switch (kind) {
            case ADDITION -> membership.isMember(member) || isRetired;
            case PROMOTION -> membership.isVoter(member);
            case DEMOTION -> membership.learners().contains(member) && !membership.isVoter(member);
            case REMOVAL -> isRetired;
        };
    }

    /// The steps that lead from one membership to a later one.
    static List<MembershipStep> between(Membership before, Membership after) {
        return Stream.concat(after.members().stream(), after.retired().stream())
                .flatMap(member -> Stream.of(Kind.values()).map(kind -> kind.of(member)))
                .filter(step -> step.isDoneIn(after) && !step.isDoneIn(before))
                .filter(step -> step.kind != Kind.DEMOTION || before.isVoter(step.member))
                .toList();
    }

    @Override
    public String toString() {
        return "the %s of member %s".formatted(kind.name().toLowerCase(Locale.ROOT), member);
    }
}
