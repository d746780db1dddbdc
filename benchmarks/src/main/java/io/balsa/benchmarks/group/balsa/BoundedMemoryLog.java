package io.balsa.benchmarks.group.balsa;

import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import java.util.List;

/// An in-memory log that retains roughly the last 100,000 entries, as if snapshots covered the
/// rest. In-process members never lag further than that.
final class BoundedMemoryLog implements LogStore {
    private static final int KEPT_MIN = 1 << 16;

    private final MemoryLog log = new MemoryLog();
    private EntryId mark = EntryId.NONE;

    @Override
    public RecoveredLog recovery() {
        return log.recovery();
    }

    @Override
    public void write(LogWrite write) {
        log.write(write);
        var last = write.entries().isEmpty() ? mark : write.entries().getLast().id();
        if (last.index() >= mark.index() + KEPT_MIN) {
            log.purge(mark);
            mark = last;
        }
    }

    @Override
    public void purge(EntryId through) {
        log.purge(through);
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) {
        return log.read(firstIndex, lastIndex, bytesMax);
    }

    @Override
    public void close() {
        log.close();
    }
}
