package io.balsa.kv.store.files;

import io.balsa.base.DiskFile;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.model.ValueAddress;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// The sparse table that finds a revision in a file. A block is a few consecutive records, and is
/// what one read fetches. A finished file ends with its table:
///
///     table = blocks, each: revision u64, subRevision u32, position u64
///             the end of the records u64, blocks u32, a hash of the records' addresses u32,
///             version u32, CRC-32C of all this u32
///
/// Thread-safe, because the table of the last file is read while it grows.
final class BlockTable {
    /// Only a block of a single record can be larger.
    static final int BLOCK_BYTES_MAX = 8 << 10;

    private static final int VERSION = 2;

    private static final int BLOCK_RECORDS_MAX = 32;
    private static final int ENTRY_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final int TRAILER_BYTES = Long.BYTES + 4 * Integer.BYTES;

    /// The size of a finished file without records.
    static final int EMPTY_FILE_BYTES = TRAILER_BYTES;

    // A block's revision and sub revision are at most those of its first record, and greater
    // than those of every earlier one.
    private final Column revisions = new Column();
    private final Column subRevisions = new Column();
    private final Column positions = new Column();
    private int blocks;
    private long end;
    private int addressHash;

    private int recordsInBlock;
    private long lastRevision;
    private int nextSubRevision;

    /// Registers the next record.
    synchronized void add(long revision, int subRevision, int bytes) {
        nextSubRevision = nextSubRevision(revision);
        if (blocks == 0
                || recordsInBlock == BLOCK_RECORDS_MAX
                || end + bytes - positions.get(blocks - 1) > BLOCK_BYTES_MAX) {
            addBlock(revision, nextSubRevision, end);
            recordsInBlock = 0;
        }
        recordsInBlock++;
        addressHash = hash(addressHash, revision, subRevision);
        lastRevision = revision;
        nextSubRevision = Math.max(nextSubRevision, subRevision + 1);
        end += bytes;
    }

    static int hash(int before, long revision, int subRevision) {
        return (int) StateHash.mix(StateHash.mix(before, revision), subRevision);
    }

    /// Tells a file from one that consists of the parts of two with the same name.
    synchronized int addressHash() {
        return addressHash;
    }

    synchronized void add(ChangeReader record) {
        add(record.revision(), record.subRevision(), record.recordBytes());
        continueAt(record.after());
    }

    synchronized void addGap(ValueAddress.Range gap, int bytes) {
        add(gap.start().revision(), gap.start().subRevision(), bytes);
        continueAt(gap.end());
    }

    /// Registers damaged bytes as a block of their own, so that no other read has to pass them.
    synchronized void addUnreadable(ValueAddress first, long bytes) {
        addBlock(first.revision(), first.subRevision(), end);
        recordsInBlock = BLOCK_RECORDS_MAX;
        continueAt(first);
        end += bytes;
    }

    private void continueAt(ValueAddress next) {
        lastRevision = next.revision();
        nextSubRevision = next.subRevision();
    }

    /// The sub revision of the next record, if it is of this revision.
    synchronized int nextSubRevision(long revision) {
        return revision == lastRevision ? nextSubRevision : 0;
    }

    private void addBlock(long revision, int subRevision, long position) {
        revisions.set(blocks, revision);
        subRevisions.set(blocks, subRevision);
        positions.set(blocks++, position);
    }

    synchronized int blocks() {
        return blocks;
    }

    /// The position of a block, or for [#blocks] the end of the records.
    synchronized long position(int block) {
        return block < blocks ? positions.get(block) : end;
    }

    synchronized int blockBytes(int block) {
        return Math.toIntExact(position(block + 1) - position(block));
    }

    /// The size of the file once it ends with this table.
    synchronized long fileBytes() {
        return end + (long) blocks * ENTRY_BYTES + TRAILER_BYTES;
    }

    /// The end of the records.
    synchronized long end() {
        return end;
    }

    /// The only block that can hold this record. For a negative `subRevision`, the first block that
    /// can hold a change at or after `revision`.
    synchronized int find(long revision, int subRevision) {
        var low = 1;
        var high = blocks;
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (revisions.get(middle) < revision
                    || (revisions.get(middle) == revision
                            && subRevisions.get(middle) <= subRevision)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    synchronized ByteBuffer encode() {
        var bytes = ByteBuffer.allocate(blocks * ENTRY_BYTES + TRAILER_BYTES);
        for (var i = 0; i < blocks; i++) {
            bytes.putLong(revisions.get(i))
                    .putInt((int) subRevisions.get(i))
                    .putLong(positions.get(i));
        }
        bytes.putLong(end).putInt(blocks).putInt(addressHash).putInt(VERSION);
        return bytes.putInt(ChangeFormat.checksum(bytes, 0, bytes.position())).flip();
    }

    /// Reads the table at the end of a finished file.
    ///
    /// @throws IOException if it is corrupt
    static BlockTable read(DiskFile file, long size) throws IOException {
        var trailer = ByteBuffer.allocate(TRAILER_BYTES);
        file.read(Math.max(0, size - TRAILER_BYTES), trailer);
        var end = trailer.getLong(0);
        var blocks = trailer.getInt(Long.BYTES);
        var length = (long) blocks * ENTRY_BYTES + TRAILER_BYTES;
        if (blocks < 0 || end < 0 || length > Integer.MAX_VALUE || end + length != size) {
            throw new CorruptFileException("its block table is truncated or corrupt");
        }
        var bytes = ByteBuffer.allocate((int) length);
        file.read(end, bytes);
        var checksumAt = bytes.capacity() - Integer.BYTES;
        if (bytes.getInt(checksumAt) != ChangeFormat.checksum(bytes, 0, checksumAt)) {
            throw new CorruptFileException("checksum mismatch in its block table");
        }
        if (bytes.getInt(checksumAt - Integer.BYTES) != VERSION) {
            throw new IOException(
                    "its format is not supported: use the version of Balsa that wrote it");
        }
        var table = new BlockTable();
        for (bytes.rewind(); table.blocks < blocks; ) {
            table.addBlock(bytes.getLong(), bytes.getInt(), bytes.getLong());
        }
        table.end = end;
        table.addressHash = bytes.getInt(checksumAt - 2 * Integer.BYTES);
        return table;
    }

    /// Numbers that are usually all zero, or close to the first, and then take little memory.
    private static final class Column {
        private long first;

        // The halves of each number's difference from the first. Missing ones are zero.
        private int[] low = {};
        private int[] high = {};

        void set(int index, long number) {
            first = index == 0 ? number : first;
            low = with(low, index, (int) (number - first));
            high = with(high, index, (int) ((number - first) >>> Integer.SIZE));
        }

        private static int[] with(int[] halves, int index, int half) {
            if (half == 0) {
                return halves;
            }
            var grown =
                    index < halves.length ? halves : Arrays.copyOf(halves, 8 + index + index / 16);
            grown[index] = half;
            return grown;
        }

        long get(int index) {
            var lowHalf = index < low.length ? Integer.toUnsignedLong(low[index]) : 0;
            return first + (index < high.length ? (long) high[index] << Integer.SIZE : 0) + lowHalf;
        }
    }
}
