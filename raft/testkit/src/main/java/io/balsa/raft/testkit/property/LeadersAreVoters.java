package io.balsa.raft.testkit.property;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// The winner of an election is a voter of its latest membership, or of the one before as long as
/// it does not know that the latest is committed. And it has the votes of a majority of each set of
/// voters (§5.2, §6; TLA+ `BecomeLeader`).
public final class LeadersAreVoters implements Property {
    private final GroupLogs groupLogs;
    private final Map<Candidacy, SortedSet<MemberId>> votes = new HashMap<>();

    private record Candidacy(MemberId candidate, long term) {}

    public LeadersAreVoters(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onSent(MemberId from, MemberId to, Message message) {
        if (message instanceof Message.Vote vote && vote.granted()) {
            votes.computeIfAbsent(new Candidacy(to, vote.term()), unused -> new TreeSet<>())
                    .add(from);
        }
    }

    @Override
    public void onEffects(MemberId member, List<Effect> effects) {
        for (var effect : effects) {
            if (effect instanceof Effect.Blank(var first)) {
                onElected(member, first.term());
            }
        }
    }

    private void onElected(MemberId leader, long term) {
        var memberships = groupLogs.of(leader).memberships();
        var isCommitted = memberships.latestIndex() <= groupLogs.of(leader).commitKnown();
        var effective = memberships.latest();
        if (!effective.isVoter(leader)
                && (isCommitted || !memberships.previous().isVoter(leader))) {
            throw new Violation(
                    getClass(), "%s leads but is not a voter of %s".formatted(leader, effective));
        }
        var supporters = new TreeSet<MemberId>();
        supporters.add(leader);
        supporters.addAll(votes.getOrDefault(new Candidacy(leader, term), supporters));
        for (var voters : effective.voterSets()) {
            if (2 * voters.stream().filter(supporters::contains).count() <= voters.size()) {
                throw new Violation(
                        getClass(),
                        "%s leads term %d with the votes of %s, which are not a quorum of %s"
                                .formatted(leader, term, supporters, effective));
            }
        }
    }
}
