package io.balsa.raft.testkit.world;

import static io.balsa.raft.testkit.world.SimulatedDisk.SECTOR_BYTES;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/// The content of one file of a [SimulatedDisk]. A process that has the file open keeps it, even
/// after the file was deleted.
final class FileContents {
    private byte[] bytes;
    private int size;
    private int durable;
    private int firstFlipped = Integer.MAX_VALUE;

    /// A durable file of zeros.
    FileContents(int size) {
        bytes = new byte[size];
        this.size = size;
        durable = size;
    }

    FileContents copy() {
        var copy = new FileContents(0);
        copy.bytes = bytes.clone();
        copy.size = size;
        copy.durable = durable;
        copy.firstFlipped = firstFlipped;
        return copy;
    }

    int size() {
        return size;
    }

    /// Overwrites bytes. Durable.
    void write(int position, byte[] source, int from, int count) {
        System.arraycopy(source, from, bytes, position + from, count);
    }

    void append(byte[] source, int count) {
        if (size + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + count, 2 * bytes.length));
        }
        System.arraycopy(source, 0, bytes, size, count);
        size += count;
    }

    void truncate(int newSize) {
        Arrays.fill(bytes, newSize, size, (byte) 0);
        size = newSize;
        durable = Math.min(durable, size);
        firstFlipped = firstFlipped < size ? firstFlipped : Integer.MAX_VALUE;
    }

    void sync() {
        durable = size;
    }

    /// Removes what a power failure can destroy: any unsynced sectors, and any part of an unsynced
    /// end.
    void losePower(RandomGenerator random) {
        if (durable == size) {
            return;
        }
        truncate(durable + random.nextInt(size - durable + 1));
        for (var from = durable; from < size; ) {
            var end = Math.min(size, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
            if (random.nextInt(4) == 0) {
                Arrays.fill(bytes, from, end, (byte) 0);
            }
            from = end;
        }
        durable = size;
    }

    void read(long position, ByteBuffer target) {
        var start = (int) Math.min(position, size);
        target.put(bytes, start, Math.min(target.remaining(), size - start));
    }

    void flipBit(long bit) {
        var position = Math.toIntExact(bit / Byte.SIZE);
        bytes[position] ^= (byte) (1 << (bit % Byte.SIZE));
        firstFlipped = Math.min(firstFlipped, position);
    }

    boolean hasFlippedBit() {
        return firstFlipped < size;
    }
}
