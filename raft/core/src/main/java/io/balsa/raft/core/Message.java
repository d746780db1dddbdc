package io.balsa.raft.core;

import static io.balsa.raft.core.Check.check;

/// The messages between members. Each contains the term of its sender; a pre-vote contains the term
/// in which the sender would campaign.
///
/// Messages may be lost, repeated, delayed and reordered, and the protocol stays safe. A `stamp` is
/// the time of sending on the leader's clock, made unique. It is only compared with other stamps of
/// the same leader, to tell how recent an answer is.
public sealed interface Message {
    /// Earlier than every stamp.
    long NO_STAMP = Long.MIN_VALUE;

    /// The `unprovenId` of a proven member.
    long NO_UNPROVEN_ID = 0;

    /// The sender's term. In a pre-vote, the term in which it would campaign.
    long term();

    /// "Would you vote for me in `term`?" A member asks this before it raises its term, so that one
    /// that cannot win disturbs nobody (Raft thesis §9.6). Members that may not campaign also ask
    /// when they hear no leader, because the answer may be [Removed].
    record RequestPreVote(long term, EntryId lastEntry) implements Message {}

    /// The answer to [RequestPreVote]. If granted, `term` is the requested term; otherwise the
    /// voter's own.
    ///
    /// @param unproven may the voter have lost something (see [Ballot])?
    record PreVote(long term, boolean granted, boolean unproven, EntryId lastEntry)
            implements Message {
        @Override
        public String toString() {
            return "PreVote[term=%d, granted=%s, lastEntry=%s%s]"
                    .formatted(term, granted, lastEntry, unproven ? ", unproven" : "");
        }
    }

    /// "Vote for me." With `lastEntry`, the voter checks whether the candidate's log is complete
    /// enough (§5.4.1).
    ///
    /// @param transfer did the leader ask the candidate to take over? Then loyalty to the leader
    ///   does not matter (Raft thesis §4.2.3)
    /// @param unprovenId 0, or the number that an unproven candidate has chosen. It may have been a
    ///   candidate in this term before it forgot, with another log
    record RequestVote(long term, EntryId lastEntry, boolean transfer, long unprovenId)
            implements Message {
        /// A request of a proven candidate.
        public RequestVote(long term, EntryId lastEntry, boolean transfer) {
            this(term, lastEntry, transfer, NO_UNPROVEN_ID);
        }

        @Override
        public String toString() {
            return "RequestVote[term=%d, lastEntry=%s, transfer=%s%s]"
                    .formatted(
                            term,
                            lastEntry,
                            transfer,
                            unprovenId == NO_UNPROVEN_ID ? "" : ", unproven");
        }
    }

    /// The answer to [RequestVote]. `lastEntry` is the voter's. A candidate with a shorter log lets
    /// others go first.
    ///
    /// @param unproven may the voter have lost something (see [Ballot])? Then its vote counts only
    ///   if all voters agree
    /// @param unprovenId the number in the request; a vote for an earlier run of the candidate does
    ///   not count for the present one
    record Vote(long term, boolean granted, boolean unproven, EntryId lastEntry, long unprovenId)
            implements Message {
        /// A vote for a proven candidate.
        public Vote(long term, boolean granted, boolean unproven, EntryId lastEntry) {
            this(term, granted, unproven, lastEntry, NO_UNPROVEN_ID);
        }

        @Override
        public String toString() {
            return "Vote[term=%d, granted=%s, lastEntry=%s%s]"
                    .formatted(term, granted, lastEntry, unproven ? ", unproven" : "");
        }
    }

    /// "Append these entries after `entries.previous()`." Sent by the leader. Without entries, it
    /// is a probe that finds where both logs agree (§5.3).
    record AppendEntries(long term, LogSlice entries, long commit, long stamp) implements Message {
        public AppendEntries {
            check(
                    entries.lastEntry().term() <= term,
                    "a leader has no entry of a later term than its own");
        }
    }

    /// A follower's answer that says how much of the leader's log it has.
    sealed interface Acknowledgement extends Message {
        /// The follower has the leader's log on disk up to this index.
        long matched();

        /// The stamp of the message that this answers.
        long stamp();

        /// 0, or the number that an unproven follower has chosen. Its answers do not count until it
        /// gets [Proven] with this number.
        long unprovenId();
    }

    /// The answer to [AppendEntries] when the follower has the leader's log on disk up to
    /// `matched`.
    record Appended(long term, long matched, long stamp, long unprovenId)
            implements Acknowledgement {
        /// The answer of a proven follower.
        public Appended(long term, long matched, long stamp) {
            this(term, matched, stamp, NO_UNPROVEN_ID);
        }

        @Override
        public String toString() {
            return "Appended[term=%d, matched=%d, stamp=%d%s]"
                    .formatted(
                            term, matched, stamp, unprovenId == NO_UNPROVEN_ID ? "" : ", unproven");
        }
    }

    /// The answer to [AppendEntries] when the follower does not have the entry before them, at
    /// index `rejected`. `hint` is its last entry that may agree with the leader's log.
    ///
    /// @param repairing does the follower know that it has lost entries (see [Ballot])?
    record Conflict(long term, long rejected, EntryId hint, long stamp, boolean repairing)
            implements Message {
        /// The answer of a follower whose data is not damaged.
        public Conflict(long term, long rejected, EntryId hint, long stamp) {
            this(term, rejected, hint, stamp, false);
        }

        @Override
        public String toString() {
            return "Conflict[term=%d, rejected=%d, hint=%s, stamp=%d%s]"
                    .formatted(term, rejected, hint, stamp, repairing ? ", repairing" : "");
        }
    }

    /// "I lead this term." Sent regularly, so that no follower starts an election. It is small, so
    /// that nothing delays it.
    record Heartbeat(long term, long commit, long stamp) implements Message {}

    /// The answer to [Heartbeat]. `matched` replaces lost answers to [AppendEntries].
    ///
    /// @param disk whether the follower's disk accepts writes
    record HeartbeatResponse(long term, long matched, long stamp, long unprovenId, DiskState disk)
            implements Acknowledgement {
        /// The answer of a follower whose disk accepts writes.
        public HeartbeatResponse(long term, long matched, long stamp, long unprovenId) {
            this(term, matched, stamp, unprovenId, DiskState.WRITABLE);
        }

        /// The answer of a proven follower whose disk accepts writes.
        public HeartbeatResponse(long term, long matched, long stamp) {
            this(term, matched, stamp, NO_UNPROVEN_ID);
        }

        @Override
        public String toString() {
            return "HeartbeatResponse[term=%d, matched=%d, stamp=%d%s%s]"
                    .formatted(
                            term,
                            matched,
                            stamp,
                            unprovenId == NO_UNPROVEN_ID ? "" : ", unproven",
                            disk == DiskState.WRITABLE ? "" : ", disk=" + disk);
        }
    }

    /// "Everything up to `commit` is committed." Needs no answer, because a later heartbeat repeats
    /// it.
    record CommitNotice(long term, long commit) implements Message {}

    /// A follower asks for the index that a linearizable read must see (Raft thesis §6.4).
    ///
    /// @param lease may the leader's lease confirm it?
    /// @param proven has the follower everything that it ever acknowledged (see [Ballot])? Only
    ///   then does the question prove that it has not voted in a later term
    record RequestReadIndex(long term, long read, boolean lease, boolean proven)
            implements Message {
        @Override
        public String toString() {
            return "RequestReadIndex[term=%d, read=%d, lease=%s%s]"
                    .formatted(term, read, lease, proven ? "" : ", unproven");
        }
    }

    /// The answer to [RequestReadIndex], after a quorum has confirmed the leader. It also says that
    /// `index` is committed, so the reads need not wait for a [CommitNotice].
    record ReadIndex(long term, long read, long index) implements Message {}

    /// "Start an election now." Sent by a leader that transfers leadership, to a follower that has
    /// all its entries (Raft thesis §3.10).
    record TimeoutNow(long term) implements Message {}

    /// "You are no longer a member: the committed membership at `index` retired your id." The
    /// answer to any request of a removed member that does not know it yet.
    record Removed(long term, long index) implements Message {}

    /// "You have lost entries that you had acknowledged." Sent by the leader. The receiver is
    /// unproven, accepts no entries, and does not campaign until it gets [Readmit].
    record Isolate(long term) implements Message {}

    /// "I am isolated." The answer of an isolated member to a leader that may not know it.
    /// `lastEntry` is the last entry of its log.
    record Isolated(long term, EntryId lastEntry) implements Message {}

    /// "Continue with what you have." Sent by the leader after an operator has allowed it.
    record Readmit(long term) implements Message {}

    /// "You have everything that was committed when you came back." The leader sends this to an
    /// unproven follower, after a quorum has confirmed the leader. From now on the follower's
    /// answers count.
    record Proven(long term, long unprovenId) implements Message {}
}
