package io.balsa.raft.core;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

/// Decides which followers count towards a leader's quorum. It isolates followers that lost
/// acknowledged entries until an operator readmits them. It catches up unproven followers, and then
/// notifies them that they are proven. [OwnLogTrust] is the follower's side.
final class FollowerLogTrust {
    private final CoreState state;
    private final Followers followers;

    FollowerLogTrust(CoreState state, Followers followers) {
        this.state = state;
        this.followers = followers;
    }

    // ---- Unproven followers ----

    /// Sends [Message.Proven] to a follower that holds everything that was committed at its first
    /// response, once a quorum has confirmed that this member was still the leader then. Resends it
    /// with each heartbeat. Returns whether to send a heartbeat now to get a fresh response.
    ///
    /// An unproven leader proves nobody. So a group with a proven member has committed, and until
    /// then a member that loses its disk can begin again.
    boolean prove(MemberId member, Progress follower, boolean withHeartbeat) {
        var unproven = follower.unproven();
        if (!unproven.hasCaughtUp()
                || !unproven.isConfirmedBy(followers.stampOfQuorum())
                || state.ballot().unproven()) {
            return false;
        }
        var isFirst = !unproven.isNotified();
        if (isFirst || withHeartbeat) {
            state.outbox().send(member, unproven.provenMessage(state.term()));
        }
        return isFirst;
    }

    // ---- Isolated followers ----

    /// The follower has lost entries that it had acknowledged. It is isolated unless an operator
    /// has allowed the revert, or the follower is aware of the loss: then it votes for no candidate
    /// that lacks what it had.
    void onReverted(MemberId member, Progress follower, Message.Conflict response) {
        if (response.repairing() || state.allowedReverts().remove(member)) {
            follower.readmit(state.log().lastIndex() + 1);
        } else {
            isolate(member, follower, response.hint());
        }
    }

    private void isolate(MemberId member, Progress follower, EntryId found) {
        var acknowledged = follower.matched();
        follower.isolate();
        state.outbox().emit(new Effect.ReportRevert(member, acknowledged, found));
        remind(member);
    }

    /// Resends the isolation notice: the member may have restarted or missed it.
    void remind(MemberId member) {
        state.outbox().send(member, new Message.Isolate(state.term()));
    }

    /// A member reports that it was isolated, by this leader or an earlier one.
    void onIsolated(MemberId member, Message.Isolated notice) {
        var follower = followers.of(member);
        if (follower == null || follower.isIsolated()) {
            return;
        }
        if (follower.isReadmitted()) {
            state.outbox().send(member, new Message.Readmit(state.term()));
        } else if (state.allowedReverts().remove(member)) {
            readmit(member, follower);
        } else {
            isolate(member, follower, notice.lastEntry());
        }
    }

    /// An operator allows a member to rejoin, now or when it is next found to have lost entries; or
    /// revokes that.
    void onRevertAllowed(Event.RevertAllowed event) {
        var member = event.member();
        var follower = followers.of(member);
        if (follower == null) {
            var reason = new ChangeRejection.UnknownMember(member);
            state.outbox().emit(new Effect.RejectChange(event.change(), reason));
            return;
        }
        if (!event.allowed()) {
            state.allowedReverts().remove(member);
        } else if (follower.isIsolated()) {
            readmit(member, follower);
        } else {
            state.allowedReverts().add(member);
        }
        state.outbox().emit(new Effect.RevertNoted(event.change()));
    }

    private void readmit(MemberId member, Progress follower) {
        follower.readmit(state.log().lastIndex() + 1);
        state.outbox().send(member, new Message.Readmit(state.term()));
    }

    /// A leader's state for one unproven follower. Its responses count towards no quorum until the
    /// leader has sent it everything that is committed.
    ///
    /// The leader may itself be deposed, and unaware of what a later leader committed with this
    /// follower before the follower lost its data. So a quorum must confirm the leader after the
    /// follower came back.
    static final class Unproven {
        /// The follower's `unprovenId`. A different one means that the follower has restarted. Late
        /// responses still carry it after the follower is proven.
        private long id = Message.NO_UNPROVEN_ID;

        private boolean isProven = true;

        /// The stamp of the last message sent before its first response, and the index that it must
        /// reach.
        private long sinceStamp;

        private long needed;

        /// The highest index acknowledged since the data loss. Earlier acknowledgements do not
        /// count.
        private long held;

        private boolean isRoundWanted;
        private boolean isNotified;

        /// Whether the follower is currently known to be unproven.
        boolean isActive() {
            return !isProven;
        }

        /// Processes a response. Returns false if it predates the follower's data loss and must be
        /// ignored.
        ///
        /// @param sentStamp the stamp of the last message sent to the follower
        /// @param needed covers everything that is committed, this leader's first entry, and
        ///   everything that the follower has acknowledged to this leader
        boolean onResponse(Message.Acknowledgement response, long sentStamp, long needed) {
            if (response.unprovenId() == id) {
                held = Math.max(held, response.matched());
                return true;
            }
            if (isFromEarlierIncarnation(response)) {
                return false;
            }
            isProven = response.unprovenId() == Message.NO_UNPROVEN_ID;
            if (!isProven) {
                begin(response, sentStamp, needed);
            }
            return true;
        }

        /// A response to a snapshot has no stamp. It only confirms committed entries, which the
        /// follower has once it is proven.
        private boolean isFromEarlierIncarnation(Message.Acknowledgement response) {
            var isSnapshotResponse = response.stamp() == Message.NO_STAMP;
            return id != Message.NO_UNPROVEN_ID
                    && response.stamp() <= sinceStamp
                    && !(isProven && isSnapshotResponse);
        }

        private void begin(Message.Acknowledgement response, long sentStamp, long needed) {
            id = response.unprovenId();
            held = response.matched();
            sinceStamp = sentStamp;
            this.needed = needed;
            isRoundWanted = true;
            isNotified = false;
        }

        /// Whether the follower has everything that it may have lost, provided that this member is
        /// still the leader.
        boolean hasCaughtUp() {
            return isActive() && held >= needed;
        }

        /// Whether the stamp that a quorum has acknowledged is recent enough to confirm the leader.
        boolean isConfirmedBy(long quorumStamp) {
            return quorumStamp > sinceStamp;
        }

        /// Whether a round of heartbeats is needed to confirm the leader. Returns true once.
        boolean takeRound() {
            var isWanted = isRoundWanted;
            isRoundWanted = false;
            return isWanted;
        }

        /// The message that notifies the follower that it is proven.
        Message.Proven provenMessage(long term) {
            isNotified = true;
            return new Message.Proven(term, id);
        }

        /// Whether the follower was notified that it is proven.
        boolean isNotified() {
            return isNotified;
        }

        /// The follower is isolated. If it rejoins, it starts as unproven again.
        void forget() {
            id = Message.NO_UNPROVEN_ID;
            isProven = true;
        }
    }
}
