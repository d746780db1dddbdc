package io.balsa.raft.core;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;

/// The messages between members. Each carries the term of its sender; a pre-vote carries the term
/// in which the sender would campaign.
///
/// The protocol stays safe if messages are lost, duplicated, delayed or reordered. A `stamp` is the
/// send time on the leader's clock, made unique. It is only compared with other stamps of the same
/// leader, to tell how recent a response is.
public sealed interface Message {
    /// Earlier than every stamp.
    long NO_STAMP = Long.MIN_VALUE;

    /// The `unprovenId` of a proven member.
    long NO_UNPROVEN_ID = 0;

    /// The sender's term. In a pre-vote, the term in which it would campaign.
    long term();

    /// Requests a pre-vote for `term`. A member sends this before it increments its term, so that a
    /// member that cannot win does not disrupt the group (Raft thesis §9.6). Members that may not
    /// campaign also send it when they have no leader, because the response may be [Removed].
    record RequestPreVote(long term, EntryId lastEntry) implements Message {}

    /// The response to [RequestPreVote]. If granted, `term` is the requested term; otherwise the
    /// voter's own.
    ///
    /// @param unproven whether the voter may have lost data (see `Ballot`)
    record PreVote(long term, boolean granted, boolean unproven, EntryId lastEntry)
            implements Message {
        @Override
        public String toString() {
            return "PreVote[term=%d, granted=%s, lastEntry=%s%s]"
                    .formatted(term, granted, lastEntry, unproven ? ", unproven" : "");
        }
    }

    /// Requests a vote. The voter uses `lastEntry` to check that the candidate's log is up to date
    /// (§5.4.1).
    ///
    /// @param transfer whether this election is a leadership transfer, which bypasses leader
    ///   stickiness (Raft thesis §4.2.3)
    /// @param unprovenId 0, or the id that an unproven candidate has chosen. It may have campaigned
    ///   in this term, with a different log, before it lost its data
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

    /// The response to [RequestVote]. `lastEntry` is the voter's; a candidate with a shorter log
    /// backs off.
    ///
    /// @param unproven whether the voter may have lost data (see `Ballot`). Its vote then counts
    ///   only if all voters agree
    /// @param unprovenId the id in the request; a vote for an earlier incarnation of the candidate
    ///   does not count for the current one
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

    /// Appends entries after `entries.previous()`. Sent by the leader. Without entries, it is a
    /// probe for the point where the logs match (§5.3).
    record AppendEntries(long term, LogSlice entries, long commit, long stamp) implements Message {
        public AppendEntries {
            check(
                    entries.lastEntry().term() <= term,
                    "a leader has no entry with a higher term than its own");
        }
    }

    /// A follower's response that reports how much of the leader's log it has.
    sealed interface Acknowledgement extends Message {
        /// The follower has the leader's log on disk up to this index.
        long matched();

        /// The stamp of the message that this responds to.
        long stamp();

        /// 0, or the id that an unproven follower has chosen. Its responses do not count until it
        /// receives [Proven] with this id.
        long unprovenId();

        /// Whether the follower is fit to lead and to be promoted.
        Readiness readiness();
    }

    /// The successful response to [AppendEntries]: the follower has the leader's log on disk up to
    /// `matched`.
    record Appended(long term, long matched, long stamp, long unprovenId, Readiness readiness)
            implements Acknowledgement {
        /// The response of a follower with the default readiness.
        public Appended(long term, long matched, long stamp, long unprovenId) {
            this(term, matched, stamp, unprovenId, Readiness.DEFAULT);
        }

        /// The response of a proven follower.
        public Appended(long term, long matched, long stamp) {
            this(term, matched, stamp, NO_UNPROVEN_ID);
        }

        @Override
        public String toString() {
            return "Appended[term=%d, matched=%d, stamp=%d%s%s]"
                    .formatted(
                            term,
                            matched,
                            stamp,
                            unprovenId == NO_UNPROVEN_ID ? "" : ", unproven",
                            readiness.suffix());
        }
    }

    /// A follower has the leader's log up to `index`, but only in memory, because its disk is slow.
    /// This opens the leader's window, and counts towards no quorum.
    record Buffered(long term, long index, long stamp) implements Message {}

    /// The rejection of [AppendEntries]: the follower lacks the previous entry, at index
    /// `rejected`. `hint` is its last entry that may match the leader's log.
    ///
    /// @param repairing whether the follower knows that it has lost entries (see `Ballot`)
    record Conflict(long term, long rejected, EntryId hint, long stamp, boolean repairing)
            implements Message {
        /// The response of a follower without corrupt data.
        public Conflict(long term, long rejected, EntryId hint, long stamp) {
            this(term, rejected, hint, stamp, false);
        }

        @Override
        public String toString() {
            return "Conflict[term=%d, rejected=%d, hint=%s, stamp=%d%s]"
                    .formatted(term, rejected, hint, stamp, repairing ? ", repairing" : "");
        }
    }

    /// Sent periodically by the leader so that no follower starts an election. It is small, so that
    /// bulk traffic does not delay it.
    ///
    /// @param lease whether the leader serves lease reads, and so relies on leader stickiness
    record Heartbeat(long term, long commit, long stamp, boolean lease) implements Message {
        /// The heartbeat of a leader without lease reads.
        public Heartbeat(long term, long commit, long stamp) {
            this(term, commit, stamp, false);
        }

        @Override
        public String toString() {
            return "Heartbeat[term=%d, commit=%d, stamp=%d%s]"
                    .formatted(term, commit, stamp, lease ? ", lease" : "");
        }
    }

    /// The response to [Heartbeat]. `matched` makes up for lost responses to [AppendEntries].
    ///
    /// @param disk whether the follower's disk accepts writes
    record HeartbeatResponse(
            long term,
            long matched,
            long stamp,
            long unprovenId,
            DiskState disk,
            Readiness readiness)
            implements Acknowledgement {
        /// The response of a follower with the default readiness.
        public HeartbeatResponse(
                long term, long matched, long stamp, long unprovenId, DiskState disk) {
            this(term, matched, stamp, unprovenId, disk, Readiness.DEFAULT);
        }

        /// The response of a follower whose disk accepts writes.
        public HeartbeatResponse(long term, long matched, long stamp, long unprovenId) {
            this(term, matched, stamp, unprovenId, DiskState.WRITABLE);
        }

        /// The response of a proven follower whose disk accepts writes.
        public HeartbeatResponse(long term, long matched, long stamp) {
            this(term, matched, stamp, NO_UNPROVEN_ID);
        }

        @Override
        public String toString() {
            return "HeartbeatResponse[term=%d, matched=%d, stamp=%d%s%s%s]"
                    .formatted(
                            term,
                            matched,
                            stamp,
                            unprovenId == NO_UNPROVEN_ID ? "" : ", unproven",
                            disk == DiskState.WRITABLE ? "" : ", disk=" + disk,
                            readiness.suffix());
        }
    }

    /// Announces that everything up to `commit` is committed. Needs no response, because the next
    /// heartbeat repeats it.
    record CommitNotice(long term, long commit) implements Message {}

    /// A follower's request for the index that a linearizable read must see (Raft thesis §6.4).
    ///
    /// @param lease whether the leader's lease may confirm it
    /// @param proven whether the follower has everything that it ever acknowledged (see `Ballot`).
    ///   Only then does the request prove that it has not voted in a later term
    record RequestReadIndex(long term, long read, boolean lease, boolean proven)
            implements Message {
        @Override
        public String toString() {
            return "RequestReadIndex[term=%d, read=%d, lease=%s%s]"
                    .formatted(term, read, lease, proven ? "" : ", unproven");
        }
    }

    /// The response to [RequestReadIndex], after a quorum has confirmed the leader. It also implies
    /// that `index` is committed, so the reads need not wait for a [CommitNotice].
    record ReadIndex(long term, long read, long index) implements Message {}

    /// Starts an election immediately. Sent by a leader that transfers leadership, to a follower
    /// that has all its entries (Raft thesis §3.10).
    record TimeoutNow(long term) implements Message {}

    /// Notifies the receiver that the committed membership at `index` retired its id. The response
    /// to any request from a removed member.
    record Removed(long term, long index) implements Message {}

    /// Notifies a follower that it has lost acknowledged entries. Sent by the leader. The receiver
    /// is unproven, accepts no entries, and does not campaign until it receives [Readmit].
    record Isolate(long term) implements Message {}

    /// An isolated member's response to a leader that may not know of the isolation. `lastEntry` is
    /// the last entry of its log.
    record Isolated(long term, EntryId lastEntry) implements Message {}

    /// Ends a member's isolation: it continues with the data that it has. Sent by the leader after
    /// an operator has allowed it.
    record Readmit(long term) implements Message {}

    /// Notifies an unproven follower that it has everything that was committed when it came back.
    /// The leader sends this after a quorum has confirmed its leadership. From then on the
    /// follower's responses count.
    record Proven(long term, long unprovenId) implements Message {}
}
