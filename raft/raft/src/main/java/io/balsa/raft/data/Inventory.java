package io.balsa.raft.data;

import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;

/// What is intact of a member's log and snapshot, and can be lent to another member.
///
/// @param spans in the order in which they were written; at most [#SPANS_MAX]
/// @param snapshot null if it has none
public record Inventory(List<Span> spans, @Nullable Snapshot snapshot) {
    public static final int SPANS_MAX = 1_000;

    public Inventory {
        spans = List.copyOf(spans);
    }

    /// Consecutive entries of one term.
    ///
    /// @param previousTerm that of the entry before the first; 0 if it is unknown
    public record Span(long term, long first, long last, long previousTerm) {}

    /// A whole state, without deltas. Pass its two encoded parts on as they are.
    ///
    /// @param checksum the CRC32C of its content
    /// @param membership the encoded membership of `membershipEntry`
    /// @param charter the encoded identity and format version of the group; empty if it has none
    public record Snapshot(
            EntryId last,
            long bytes,
            int checksum,
            EntryId membershipEntry,
            ByteBuffer membership,
            ByteBuffer charter) {
        /// @throws IllegalArgumentException if it is invalid
        public Snapshot {
            if (last.index() <= 0 || bytes < 0) {
                throw new IllegalArgumentException(
                        "invalid snapshot: %,d bytes up to entry %s".formatted(bytes, last));
            }
            var unusedMembership = MembershipFormat.decode(membership.duplicate());
            if (charter.hasRemaining()) {
                var unusedCharter = CharterFormat.decode(charter.duplicate());
            }
        }
    }
}
