package io.balsa.raft.model;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// A member's persistent election state: its term and its vote in that term (Figure 2,
/// `currentTerm` and `votedFor`; etcd's `HardState`). It is durable before any response that
/// depends on it is sent.
///
/// @param unproven whether the member may have lost entries or votes that it acknowledged. An empty
///   member cannot tell whether it is new or has lost its disk, so it is unproven until a leader
///   has caught it up: see `OwnLogTrust`
/// @param lost the member's last entry before its data was corrupted, or [#UNKNOWN]; null if it
///   knows of no loss. While this is set, the member is also unproven, and votes only for
///   candidates whose log does not end before this entry
public record Ballot(
        long term, @Nullable MemberId votedFor, boolean unproven, @Nullable EntryId lost) {
    /// The largest term and index. At one election per microsecond, it is reached after 146,000
    /// years.
    public static final long TERM_MAX = 1L << 62;

    /// The end of a corrupt log when it cannot be determined. No candidate's log reaches it.
    public static final EntryId UNKNOWN = new EntryId(Long.MAX_VALUE, Long.MAX_VALUE);

    /// The ballot of a member that is new or has lost its disk.
    public static final Ballot NONE = new Ballot(0, null, true);

    /// The ballot of a member without corrupt data.
    public Ballot(long term, @Nullable MemberId votedFor, boolean unproven) {
        this(term, votedFor, unproven, null);
    }

    /// The ballot of a proven member.
    public Ballot(long term, @Nullable MemberId votedFor) {
        this(term, votedFor, false);
    }

    /// The ballot of the same member after it has discarded corrupt data.
    ///
    /// @param last the last entry that it had, or [#UNKNOWN]
    public Ballot withCorruption(EntryId last) {
        return new Ballot(
                term, votedFor, true, lost == null || last.compareTo(lost) > 0 ? last : lost);
    }

    /// Whether the member knows that it has lost data to corruption.
    public boolean repairing() {
        return lost != null;
    }

    /// Whether this term's vote can still be granted to `candidate`.
    public boolean canVoteFor(MemberId candidate) {
        return votedFor == null || votedFor.equals(candidate);
    }

    /// Whether recovering `other` after a crash preserves this ballot's term and vote. The member
    /// may be unproven again.
    public boolean hasSameTermAndVote(Ballot other) {
        return term == other.term && Objects.equals(votedFor, other.votedFor);
    }

    /// A copy for a member that has, or has not, everything that it ever acknowledged.
    public Ballot proven(boolean proven) {
        return new Ballot(term, votedFor, !proven, proven ? null : lost);
    }

    @Override
    public String toString() {
        var trust = repairing() ? " repairing" : unproven ? " unproven" : "";
        return "term=%d vote=%s%s".formatted(term, votedFor == null ? "-" : votedFor, trust);
    }
}
