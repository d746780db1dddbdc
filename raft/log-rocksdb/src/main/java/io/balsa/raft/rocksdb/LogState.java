package io.balsa.raft.rocksdb;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The log's metadata. It is written with each change, so it determines which entries must exist.
///
/// @param base the entry after which the log begins
/// @param last the last entry, or `base` if there are none
record LogState(Ballot ballot, EntryId base, EntryId last) {
    private static final int VERSION = 1;
    private static final int BYTES = Integer.BYTES + 8 * Long.BYTES;

    /// Marks an unproven ballot in its term, and a repairing one in its vote.
    private static final long MARK = Long.MIN_VALUE;

    byte[] encoded() {
        var vote = ballot.votedFor() == null ? 0 : ballot.votedFor().value();
        var lost = ballot.lost() == null ? EntryId.NONE : ballot.lost();
        return ByteBuffer.allocate(BYTES)
                .putInt(VERSION)
                .putLong(ballot.unproven() ? ballot.term() | MARK : ballot.term())
                .putLong(ballot.repairing() ? vote | MARK : vote)
                .putLong(lost.term())
                .putLong(lost.index())
                .putLong(base.term())
                .putLong(base.index())
                .putLong(last.term())
                .putLong(last.index())
                .array();
    }

    /// Null if `bytes` are missing or malformed.
    ///
    /// @throws IOException for a later format version. RocksDB checksums its values, so this is not
    ///   corruption, and the log must not be quarantined.
    static @Nullable LogState decoded(byte @Nullable [] bytes) throws IOException {
        if (bytes == null || bytes.length < Integer.BYTES) {
            return null;
        }
        var content = ByteBuffer.wrap(bytes);
        var version = content.getInt();
        if (version > VERSION) {
            throw new IOException(
                    "the RocksDB log has format version %d: upgrade Balsa".formatted(version));
        }
        if (version != VERSION || bytes.length != BYTES) {
            return null;
        }
        var term = content.getLong();
        var vote = content.getLong();
        var votedFor = (vote & ~MARK) == 0 ? null : MemberId.of(vote & ~MARK);
        var lost = id(content);
        var ballot =
                new Ballot(
                        term & ~MARK,
                        votedFor,
                        (term & MARK) != 0,
                        (vote & MARK) == 0 ? null : lost);
        return new LogState(ballot, id(content), id(content));
    }

    private static EntryId id(ByteBuffer content) {
        var term = content.getLong();
        return new EntryId(term, content.getLong());
    }
}
