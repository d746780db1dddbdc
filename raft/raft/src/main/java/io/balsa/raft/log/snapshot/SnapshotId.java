package io.balsa.raft.log.snapshot;

import io.balsa.raft.model.EntryId;

/// Identifies the content of a snapshot. Snapshots with the same id have the same bytes on all
/// members, so an interrupted transfer can continue from any of them.
///
/// Snapshots of the same entry contain the same state on all members, but may have different bytes
/// and thus different ids.
///
/// @param after 0 for a whole state; for deltas, a snapshot that they follow covers the entries up
///   to this index, or more
/// @param last the last entry that it covers
/// @param bytes the size of the content
/// @param checksum the CRC32C of the content
public record SnapshotId(long after, EntryId last, long bytes, int checksum) {
    public SnapshotId {
        if (after < 0 || last.index() <= after || bytes < 0) {
            throw new IllegalArgumentException(
                    "invalid snapshot id: %,d bytes covering the entries from %d to %s"
                            .formatted(bytes, after + 1, last));
        }
    }

    /// The id of a whole state.
    public SnapshotId(EntryId last, long bytes, int checksum) {
        this(0, last, bytes, checksum);
    }

    /// Whether the content is a delta rather than a full state.
    public boolean isDelta() {
        return after > 0;
    }

    /// The id of this content and then that of `more`, as one.
    public SnapshotId followedBy(SnapshotId more) {
        return new SnapshotId(
                after,
                more.last,
                bytes + more.bytes,
                Crc32c.joined(checksum, more.checksum, more.bytes));
    }

    @Override
    public String toString() {
        return "%s (%s%,d bytes, %08x)"
                .formatted(last, isDelta() ? "after " + after + ", " : "", bytes, checksum);
    }

    /// Combines CRC32C checksums without the underlying bytes.
    ///
    /// A checksum is the remainder of a polynomial over GF(2) divided by a fixed one. Appending
    /// bytes multiplies the earlier ones by a power of x, so the checksum of a concatenation
    /// follows from those of both parts and the size of the second. As usual with CRC32C, the
    /// highest bit is the coefficient of x^0.
    static final class Crc32c {
        private static final int POLYNOMIAL = 0x82F63B78;
        private static final int ONE = 1 << 31;
        private static final int X_TO_THE_8 = 1 << 23;

        private Crc32c() {}

        /// The checksum of the concatenation of two parts.
        ///
        /// @param secondBytes the size of the second part
        static int joined(int first, int second, long secondBytes) {
            var shift = ONE;
            var power = X_TO_THE_8;
            for (var left = secondBytes; left > 0; left >>>= 1) {
                if ((left & 1) != 0) {
                    shift = product(shift, power);
                }
                power = product(power, power);
            }
            return product(first, shift) ^ second;
        }

        private static int product(int a, int b) {
            var product = 0;
            var shifted = b;
            for (var bit = ONE; bit != 0; bit >>>= 1) {
                if ((a & bit) != 0) {
                    product ^= shifted;
                }
                shifted = (shifted & 1) != 0 ? (shifted >>> 1) ^ POLYNOMIAL : shifted >>> 1;
            }
            return product;
        }
    }
}
