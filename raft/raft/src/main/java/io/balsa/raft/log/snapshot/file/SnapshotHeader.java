package io.balsa.raft.log.snapshot.file;

import static io.balsa.raft.log.snapshot.file.SnapshotFormat.corruption;

import io.balsa.base.DiskFile;
import io.balsa.raft.core.Charter;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The beginning of a snapshot file: its entry, membership and charter.
///
/// @param after see [SnapshotId]
/// @param expectedBytes the size of the content, if it is being received; otherwise [#UNKNOWN]
/// @param expectedChecksum the checksum of the content, if it is being received; otherwise 0
record SnapshotHeader(
        SnapshotMetadata metadata, long after, long expectedBytes, int expectedChecksum) {
    private static final long UNKNOWN = -1;

    private static final long MAGIC = 0x42414C5341534E50L; // BALSASNP
    private static final int FIXED_BYTES = 80;
    private static final int PAGE_BYTES = 4096;
    private static final int SUM_OFFSET = 12;

    /// The version of a header in which a charter follows the membership.
    static final int CHARTER_VERSION = SnapshotFormat.VERSION + 1;

    /// Larger than any membership.
    private static final int BYTES_MAX = 64 << 20;

    /// The header of a locally written snapshot.
    static SnapshotHeader ofDraft(SnapshotMetadata metadata, long after) {
        return new SnapshotHeader(metadata, after, UNKNOWN, 0);
    }

    /// The header of a snapshot from another member.
    static SnapshotHeader ofReceived(SnapshotId id, SnapshotMetadata metadata) {
        return new SnapshotHeader(metadata, id.after(), id.bytes(), id.checksum());
    }

    boolean names(SnapshotId id) {
        return id(expectedBytes, expectedChecksum).equals(id);
    }

    /// The id of the content after this header.
    SnapshotId id(long bytes, int checksum) {
        return new SnapshotId(after, metadata.last(), bytes, checksum);
    }

    /// The whole header. Its size is a multiple of a page.
    ByteBuffer encoded() {
        var membership = MembershipFormat.encode(metadata.membership().membership());
        var hasCharter = !metadata.charter().equals(Charter.NONE);
        var used = FIXED_BYTES + membership.remaining() + (hasCharter ? CharterFormat.BYTES : 0);
        var size = (used + PAGE_BYTES - 1) & -PAGE_BYTES;
        var bytes = ByteBuffer.allocate(size);
        bytes.putLong(MAGIC).putInt(hasCharter ? CHARTER_VERSION : SnapshotFormat.VERSION);
        bytes.putInt(0).putInt(size);
        bytes.putInt(membership.remaining());
        bytes.putLong(metadata.last().term()).putLong(metadata.last().index());
        var place = metadata.membership().id();
        bytes.putLong(place.term()).putLong(place.index());
        bytes.putLong(expectedBytes).putInt(expectedChecksum).putLong(after);
        bytes.position(FIXED_BYTES).put(membership);
        if (hasCharter) {
            bytes.put(CharterFormat.encode(metadata.charter()));
        }
        bytes.clear();
        return bytes.putInt(SUM_OFFSET, SnapshotFormat.sum(bytes));
    }

    /// The checksum in an encoded header.
    static int sumOf(ByteBuffer encoded) {
        return encoded.getInt(SUM_OFFSET);
    }

    /// The verified header of `file`.
    ///
    /// @throws CorruptSnapshotException when the header is corrupt
    /// @throws IOException when it has an unknown format version
    static ByteBuffer read(DiskFile file) throws IOException {
        var start = ByteBuffer.allocate(FIXED_BYTES);
        file.read(0, start);
        if (start.hasRemaining() || start.getLong(0) != MAGIC) {
            throw corruption(file.name(), "not a snapshot file");
        }
        var size = start.getInt(16);
        if (size < FIXED_BYTES || size > BYTES_MAX || size > file.size()) {
            throw corruption(file.name(), "the snapshot header is corrupt");
        }
        var bytes = ByteBuffer.allocate(size);
        file.read(0, bytes);
        var sum = bytes.getInt(SUM_OFFSET);
        if (bytes.hasRemaining()
                || sum != SnapshotFormat.sum(bytes.clear().putInt(SUM_OFFSET, 0))) {
            throw corruption(file.name(), "the snapshot header is corrupt");
        }
        if (bytes.getInt(8) != SnapshotFormat.VERSION && bytes.getInt(8) != CHARTER_VERSION) {
            throw new IOException(
                    ("%s has format version %d, but this version of Balsa reads"
                                    + " version %d: use the version that wrote it")
                            .formatted(file.name(), bytes.getInt(8), CHARTER_VERSION));
        }
        return bytes.putInt(SUM_OFFSET, sum);
    }

    /// Decodes a header.
    static SnapshotHeader decoded(ByteBuffer encoded, String file) throws CorruptSnapshotException {
        var length = encoded.getInt(20);
        var charterBytes = encoded.getInt(8) == CHARTER_VERSION ? CharterFormat.BYTES : 0;
        if (length < 0 || length > encoded.capacity() - FIXED_BYTES - charterBytes) {
            throw corruption(file, "the snapshot header is corrupt");
        }
        var last = new EntryId(encoded.getLong(24), encoded.getLong(32));
        var place = new EntryId(encoded.getLong(40), encoded.getLong(48));
        var after = encoded.getLong(68);
        if (after < 0 || after >= last.index()) {
            throw corruption(file, "the snapshot claims to follow entry %d".formatted(after));
        }
        try {
            var membership = MembershipFormat.decode(encoded.slice(FIXED_BYTES, length));
            var charter =
                    charterBytes == 0
                            ? Charter.NONE
                            : CharterFormat.decode(
                                    encoded.slice(FIXED_BYTES + length, charterBytes));
            return new SnapshotHeader(
                    new SnapshotMetadata(last, new MembershipEntry(place, membership), charter),
                    after,
                    encoded.getLong(56),
                    encoded.getInt(64));
        } catch (IllegalArgumentException unknown) {
            throw corruption(file, "the snapshot header: " + unknown.getMessage());
        }
    }
}
