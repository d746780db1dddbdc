package io.balsa.raft.node;

import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/// A log whose disk is full or stalled on demand.
final class FailingLogStore implements LogStore {
    private final MemoryLog log = new MemoryLog();
    private volatile boolean isFull;
    private volatile CountDownLatch response = new CountDownLatch(0);

    void fill() {
        isFull = true;
    }

    /// From now on no write finishes.
    void hang() {
        response = new CountDownLatch(1);
    }

    /// The disk works again and has space.
    void heal() {
        isFull = false;
        response.countDown();
    }

    @Override
    public RecoveredLog recovery() {
        return log.recovery();
    }

    @Override
    public void write(LogWrite write) throws IOException {
        try {
            response.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        if (isFull && !write.entries().isEmpty()) {
            throw new DiskFullException("no space on the disk of this test");
        }
        log.write(write);
    }

    @Override
    public void purge(EntryId through) {
        log.purge(through);
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        return log.read(firstIndex, lastIndex, bytesMax);
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
