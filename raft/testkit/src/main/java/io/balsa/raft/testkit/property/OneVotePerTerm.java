package io.balsa.raft.testkit.property;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.HashMap;
import java.util.Map;

/// A member votes for at most one candidate in a term, even if it crashes in between (§5.2; TLA+
/// `votedFor`). A candidate votes for itself.
public final class OneVotePerTerm implements Property {
    private final Map<Ballot, MemberId> votes = new HashMap<>();

    private record Ballot(MemberId voter, long term) {}

    /// A member that lost its disk has forgotten its votes. The others must not count them.
    @Override
    public void onDiskLost(MemberId member) {
        votes.keySet().removeIf(ballot -> ballot.voter().equals(member));
    }

    @Override
    public void onSent(MemberId from, MemberId to, Message message) {
        if (message instanceof Message.Vote cast && cast.granted()) {
            vote(from, cast.term(), to);
        } else if (message instanceof Message.RequestVote requestVote) {
            vote(from, requestVote.term(), from);
        }
    }

    private void vote(MemberId voter, long term, MemberId candidate) {
        var earlier = votes.putIfAbsent(new Ballot(voter, term), candidate);
        if (earlier != null && !earlier.equals(candidate)) {
            throw new Violation(
                    getClass(),
                    "%s voted for both %s and %s in term %d"
                            .formatted(voter, earlier, candidate, term));
        }
    }
}
