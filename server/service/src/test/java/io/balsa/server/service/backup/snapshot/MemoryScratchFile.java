package io.balsa.server.service.backup.snapshot;

import io.balsa.raft.log.DiskFullException;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/// A temporary file in the heap, which a test can inspect and corrupt.
final class MemoryScratchFile implements ScratchFile {
    private final Content content = new Content();
    private long capacityBytes = Long.MAX_VALUE;
    private boolean isOpen;

    /// Exposes its array, to avoid a copy for each read.
    private static final class Content extends ByteArrayOutputStream {
        byte[] array() {
            return buf;
        }
    }

    /// A space for a single sort, which uses this file.
    SortSpace space(long heapBytesMax) {
        return new SortSpace(
                heapBytesMax,
                () -> {
                    isOpen = true;
                    return this;
                });
    }

    void limitCapacity(long bytes) {
        capacityBytes = bytes;
    }

    void flipLastBit() {
        content.array()[content.size() - 1] ^= 1;
    }

    boolean isOpen() {
        return isOpen;
    }

    @Override
    public OutputStream append(long expectedBytes) throws DiskFullException {
        if (size() + expectedBytes > capacityBytes) {
            throw new DiskFullException("no space left");
        }
        return content;
    }

    @Override
    public long size() {
        return content.size();
    }

    @Override
    public int read(long position, ByteBuffer target) {
        var count = (int) Math.min(target.remaining(), size() - position);
        target.put(content.array(), (int) position, count);
        return position == size() ? -1 : count;
    }

    @Override
    public void close() {
        isOpen = false;
    }
}
