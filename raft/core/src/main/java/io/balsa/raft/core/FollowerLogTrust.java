package io.balsa.raft.core;

/// Which followers a leader can count on. It detects those that lost acknowledged entries, and
/// isolates them until an operator accepts them again. It brings unproven ones up to date, and then
/// tells them that they are proven. [OwnLogTrust] is the member's side.
final class FollowerLogTrust {
    private final CoreState state;
    private final Followers followers;

    FollowerLogTrust(CoreState state, Followers followers) {
        this.state = state;
        this.followers = followers;
    }

    // ---- Unproven followers ----

    /// Ends the unproven state of a follower that has everything that was committed when it was
    /// first heard, after a quorum has confirmed that this member still led then. Repeats the
    /// message with heartbeats. Returns whether the follower should be asked at once for a new
    /// answer.
    boolean prove(MemberId member, Progress follower, boolean withHeartbeat) {
        var unproven = follower.unproven();
        if (!unproven.hasCaughtUp() || !unproven.isConfirmedBy(followers.stampOfQuorum())) {
            return false;
        }
        var isFirst = !unproven.isNotified();
        if (isFirst || withHeartbeat) {
            state.outbox().send(member, unproven.provenMessage(state.term()));
        }
        return isFirst;
    }

    // ---- Isolated followers ----

    /// The follower has lost entries that it had acknowledged. It is isolated, unless an operator
    /// has accepted that, or the follower knows it: then it votes for nobody who lacks what it had.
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

    /// Tells an isolated member that it is isolated. It may have been restarted, or may not have
    /// heard it.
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

    /// An operator accepts a member again, now or when it next turns out to have lost entries; or
    /// takes that back.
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

    /// What a leader knows about one unproven follower. Its answers count for no quorum until the
    /// leader has sent it everything that is committed.
    ///
    /// The leader itself may have been replaced, and may not know what a later leader committed
    /// together with this follower before it forgot. So a quorum must have confirmed the leader
    /// after the follower came back.
    static final class Unproven {
        /// The number that the follower has chosen for this. Another number means that the follower
        /// was restarted. Late answers still contain it after the end.
        private long id = Message.NO_UNPROVEN_ID;

        private boolean isProven = true;

        /// The stamp of the last message before its first answer, and the index up to which it must
        /// have the log.
        private long sinceStamp;

        private long needed;

        /// The acknowledged index since it forgot. Earlier acknowledgements do not count.
        private long held;

        private boolean isRoundWanted;
        private boolean isNotified;

        /// May the follower have lost something, as far as is known now?
        boolean isActive() {
            return !isProven;
        }

        /// The follower has answered. Returns false if the answer was sent before the follower
        /// forgot, and must be ignored.
        ///
        /// @param sentStamp the stamp of the last message to it
        /// @param needed everything that is committed, this leader's first entry, and everything
        ///   that the follower has acknowledged to this leader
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

        /// An answer to a snapshot has no stamp. It only confirms committed entries, which the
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

        /// Does the follower have everything that it may have forgotten, if this leader still
        /// leads?
        boolean hasCaughtUp() {
            return isActive() && held >= needed;
        }

        /// Has a quorum answered a message with this stamp, and so confirmed the leader?
        boolean isConfirmedBy(long quorumStamp) {
            return quorumStamp > sinceStamp;
        }

        /// Is a round of heartbeats needed to confirm the leader? Returns true once.
        boolean takeRound() {
            var isWanted = isRoundWanted;
            isRoundWanted = false;
            return isWanted;
        }

        /// The message that tells the follower that it is proven.
        Message.Proven provenMessage(long term) {
            isNotified = true;
            return new Message.Proven(term, id);
        }

        /// Was the follower told that it is proven?
        boolean isNotified() {
            return isNotified;
        }

        /// The follower is isolated. If it comes back, it starts as unproven again.
        void forget() {
            id = Message.NO_UNPROVEN_ID;
            isProven = true;
        }
    }
}
