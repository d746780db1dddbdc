package io.balsa.raft.node.loop;

import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.apply.RejectionExceptions;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletionException;

/// Checks the leader's state until a follower has caught up, or no longer can.
public final class CatchUpWait {
    private final MemberId member;
    private final long lagEntriesMax;

    private boolean hasLed;

    public CatchUpWait(MemberId member, long lagEntriesMax) {
        this.member = member;
        this.lagEntriesMax = lagEntriesMax;
    }

    /// Whether the follower has caught up.
    ///
    /// @throws CompletionException with the rejection, if the wait can no longer succeed
    public boolean isFinished(RaftState state) {
        var rejection = rejection(state);
        if (rejection != null) {
            throw new CompletionException(rejection);
        }
        hasLed = true;
        return isCaughtUp(state);
    }

    private RaftException.@Nullable ChangeRejected rejection(RaftState state) {
        var membership = state.membership();
        if (!(state.role() instanceof Role.Leader)) {
            return hasLed
                    ? new RaftException.ChangeRejected(
                            new ChangeRejection.LeadershipLost(),
                            ("this member is no longer the leader, so it cannot track the"
                                            + " progress of member %s; retry on the next leader")
                                    .formatted(member))
                    : RejectionExceptions.asException(
                            new ChangeRejection.NotLeader(state.leader()), membership);
        }
        return membership.addresses().containsKey(member)
                ? null
                : RejectionExceptions.asException(
                        new ChangeRejection.UnknownMember(member), membership);
    }

    private boolean isCaughtUp(RaftState state) {
        var follower = state.followers().get(member);
        if (follower == null) {
            return member.equals(state.member());
        }
        return state.lastEntry().index() - follower.matchedIndex() <= lagEntriesMax;
    }

    @Override
    public String toString() {
        return "member %s to lag behind by at most %d entries".formatted(member, lagEntriesMax);
    }
}
