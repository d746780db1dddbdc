package io.balsa.raft.testkit.simulation;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.testkit.checker.PropertyChecker;

import java.io.IOException;
import java.util.List;

/// A member's log store, observed by the [PropertyChecker].
record ObservedLogStore(LogStore store, MemberId member, PropertyChecker checker, Coverage coverage)
        implements LogStore {
    @Override
    public RecoveredLog recovery() {
        return store.recovery();
    }

    @Override
    public void write(LogWrite write) throws IOException {
        onBegun(write);
        store.write(write);
        onWritten(write);
    }

    @Override
    public void submit(LogWrite write, Completion done) {
        onBegun(write);
        store.submit(
                write,
                failure -> {
                    if (failure == null) {
                        onWritten(write);
                    }
                    done.onComplete(failure);
                });
    }

    private void onBegun(LogWrite write) {
        if (write.reset() != null) {
            coverage.count("logs reset to a snapshot");
        } else if (write.keepThrough() < checker.groupLogs().of(member).onDisk().lastIndex()) {
            coverage.count("truncations");
        }
        checker.onWriteBegun(member, write);
    }

    private void onWritten(LogWrite write) {
        checker.onWritten(member, write);
        coverage.count("writes");
    }

    @Override
    public void purge(EntryId through) throws IOException {
        checker.onPurged(member, through);
        store.purge(through);
        coverage.count("purges");
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        return store.read(firstIndex, lastIndex, bytesMax);
    }

    @Override
    public void markUnusable(String reason) throws IOException {
        store.markUnusable(reason);
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
