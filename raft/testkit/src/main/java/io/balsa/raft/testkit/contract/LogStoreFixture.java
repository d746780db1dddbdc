package io.balsa.raft.testkit.contract;

import io.balsa.raft.model.LogSlice;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import java.io.IOException;
import java.util.List;

/// Opens a [LogStore] for each test.
public abstract class LogStoreFixture extends StoreFixture<LogStore> {
    static final long NO_LIMIT = Long.MAX_VALUE;

    @Override
    final void close(LogStore store) throws IOException {
        store.close();
    }

    final RecoveredLog recovery() {
        return store().recovery();
    }

    final LogSlice log() {
        return store().recovery().log();
    }

    final List<Entry> append(long keepThrough, List<Entry> entries) throws IOException {
        store().write(new LogWrite(null, keepThrough, entries));
        return entries;
    }

    final List<Entry> read(long firstIndex, long lastIndex) throws IOException {
        return store().read(firstIndex, lastIndex, NO_LIMIT);
    }
}
