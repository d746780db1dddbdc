package io.balsa.raft.core;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

/// Replication on a follower: accepts the leader's log (§5.3).
final class FollowerReplication {
    private final CoreState state;
    private EntryId recalled = EntryId.NONE;

    FollowerReplication(CoreState state) {
        this.state = state;
    }

    void recall(EntryId committed) {
        recalled = committed;
    }

    void onAppendEntries(MemberId leader, Message.AppendEntries message) {
        if (rejects(leader, message)) {
            return;
        }
        var followerState = follow(leader);
        var entries = message.entries();
        if (!agreesAt(entries.previous())) {
            var rejected = entries.previous().index();
            var hint = state.log().lastAgreeing(rejected, entries.previous().term());
            state.outbox()
                    .send(
                            leader,
                            new Message.Conflict(
                                    state.term(),
                                    rejected,
                                    hint,
                                    message.stamp(),
                                    state.ballot().repairing()));
            return;
        }
        var isProbe = entries.previous().index() != followerState.matched();
        state.adopt(entries);
        followerState.match(entries.lastIndex());
        learnCommit(followerState, message.commit());
        acknowledge(leader, entries.lastIndex(), message.stamp());
        var unreported = followerState.unreported();
        unreported.add(followerState.matched(), 0);
        unreported.arrive(state.durability().index());
        if (isProbe || unreported.size() >= state.config().limits().halfWindowMessages()) {
            sendReceipt(leader, followerState, message.stamp());
        }
    }

    private void acknowledge(MemberId leader, long index, long stamp) {
        var response =
                new Message.Appended(
                        state.term(), index, stamp, state.unprovenId(), state.readiness());
        state.outbox().send(leader, response);
    }

    /// Lets the leader send more, if the acknowledgement has to wait behind earlier writes.
    private void sendReceipt(MemberId leader, FollowerState followerState, long stamp) {
        if (state.durability().isBusy()
                && followerState.matched() > acknowledgeable(followerState)
                && state.runsAhead()) {
            followerState.unreported().clear();
            state.outbox()
                    .send(
                            leader,
                            new Message.Buffered(state.term(), followerState.matched(), stamp));
        }
    }

    /// Entries are acknowledged in a term, which must be durable too.
    private long acknowledgeable(FollowerState followerState) {
        return state.isBallotDurable()
                ? Math.min(followerState.matched(), state.durability().index())
                : 0;
    }

    /// Committed entries agree with every leader's log (§5.4), so they need no comparison.
    private boolean agreesAt(EntryId previous) {
        return previous.index() <= state.commit() || state.log().contains(previous);
    }

    void onHeartbeat(MemberId leader, Message.Heartbeat message) {
        if (rejects(leader, message)) {
            return;
        }
        var followerState = follow(leader);
        followerState.onHeartbeat(message);
        if (recalled.index() > state.commit() && state.log().contains(recalled)) {
            state.commit(recalled.index());
        }
        learnCommit(followerState, message.commit());
        sendReceipt(leader, followerState, message.stamp());
        if (!state.ownLogTrust().isDurable() && followerState.matched() > 0) {
            // Tells the leader that this member is proven, as soon as that is durable.
            acknowledge(leader, followerState.matched(), message.stamp());
        }
        state.outbox()
                .send(
                        leader,
                        new Message.HeartbeatResponse(
                                state.term(),
                                acknowledgeable(followerState),
                                message.stamp(),
                                state.ownLogTrust().durableUnprovenId(),
                                state.disk(),
                                state.readiness()));
    }

    void onCommitNotice(MemberId leader, Message.CommitNotice message) {
        if (message.term() == state.term() && !state.ownLogTrust().isIsolated()) {
            learnCommit(follow(leader), message.commit());
        }
    }

    /// Rejects the message if its sender is a stale leader, or if this member is isolated. Returns
    /// whether it did.
    private boolean rejects(MemberId leader, Message message) {
        if (message.term() < state.term()) {
            notifyStaleLeader(leader);
            return true;
        }
        if (state.ownLogTrust().isIsolated()) {
            var last = state.log().lastEntry();
            state.outbox().send(leader, new Message.Isolated(state.term(), last));
            return true;
        }
        return false;
    }

    /// Notifies a leader of an earlier term that it was deposed. The response does not echo its
    /// stamp: it may lead again after a restart that set its clock back, and the old stamp would
    /// then confirm it for too long.
    private void notifyStaleLeader(MemberId formerLeader) {
        state.outbox()
                .send(
                        formerLeader,
                        new Message.HeartbeatResponse(state.term(), 0, Message.NO_STAMP));
    }

    /// The sender of entries or heartbeats of this term is its leader.
    FollowerState follow(MemberId leader) {
        check(!(state.roleState() instanceof LeaderState), "one leader per term (§5.2)");
        if (state.roleState() instanceof FollowerState followerState
                && leader.equals(followerState.leader())) {
            followerState.onLeaderContact(state);
            return followerState;
        }
        check(
                !(state.roleState() instanceof FollowerState other && other.leader() != null),
                "one leader per term (§5.2)");
        var followerState = FollowerState.of(leader, state);
        state.campaignPolicy().onLeader();
        state.become(followerState);
        return followerState;
    }

    /// Advances the commit index to the leader's, as far as the logs are known to match.
    void learnCommit(FollowerState followerState, long leaderCommit) {
        state.commit(Math.min(leaderCommit, followerState.matched()));
    }
}
