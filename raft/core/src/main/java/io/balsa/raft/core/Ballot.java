package io.balsa.raft.core;

import static io.balsa.raft.core.Check.check;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// What a member must never forget about elections: its term, and its vote in that term (Figure 2,
/// `currentTerm` and `votedFor`). It is on disk before any answer that depends on it.
///
/// @param unproven may the member have acknowledged something that it has lost? True while it is
///   empty, because it may have lost its disk, and from then on until a leader has brought it up to
///   date: see `OwnLogTrust`
/// @param lost the last entry that the member had before its data was damaged, or [#UNKNOWN]; null
///   if it has lost nothing that it knows of. While there is one, the member is unproven too, and
///   votes only for candidates whose log does not end before it
public record Ballot(
        long term, @Nullable MemberId votedFor, boolean unproven, @Nullable EntryId lost) {
    /// The largest term and index. With an election every microsecond, it would be reached after
    /// 146,000 years.
    public static final long TERM_MAX = 1L << 62;

    /// Nobody knows where a damaged log ended. No candidate has more than that.
    public static final EntryId UNKNOWN = new EntryId(Long.MAX_VALUE, Long.MAX_VALUE);

    /// The ballot of a member that is new or has lost its disk.
    public static final Ballot NONE = new Ballot(0, null, true);

    /// The ballot of a member whose data is not damaged.
    public Ballot(long term, @Nullable MemberId votedFor, boolean unproven) {
        this(term, votedFor, unproven, null);
    }

    /// The ballot of a proven member.
    public Ballot(long term, @Nullable MemberId votedFor) {
        this(term, votedFor, false);
    }

    /// The ballot of the same member after it has removed damaged data.
    ///
    /// @param last the last entry that it had, or [#UNKNOWN]
    public Ballot withCorruption(EntryId last) {
        return new Ballot(
                term, votedFor, true, lost == null || last.compareTo(lost) > 0 ? last : lost);
    }

    /// Does the member know that it has lost something, because its data was damaged?
    public boolean repairing() {
        return lost != null;
    }

    /// Can the vote of this term still be given to `candidate`?
    boolean canVoteFor(MemberId candidate) {
        return votedFor == null || votedFor.equals(candidate);
    }

    /// If `other` is found after a crash, are all promises of this ballot kept? The member may be
    /// unproven again.
    boolean hasSameTermAndVote(Ballot other) {
        return term == other.term && Objects.equals(votedFor, other.votedFor);
    }

    /// The next ballot of the same member.
    Ballot next(long term, @Nullable MemberId votedFor) {
        check(term >= this.term, "terms only grow");
        check(
                term > this.term || this.votedFor == null || this.votedFor.equals(votedFor),
                "one vote per term");
        return new Ballot(term, votedFor, unproven, lost);
    }

    Ballot proven(boolean proven) {
        return new Ballot(term, votedFor, !proven, proven ? null : lost);
    }

    @Override
    public String toString() {
        var trust = repairing() ? " repairing" : unproven ? " unproven" : "";
        return "term=%d vote=%s%s".formatted(term, votedFor == null ? "-" : votedFor, trust);
    }
}
