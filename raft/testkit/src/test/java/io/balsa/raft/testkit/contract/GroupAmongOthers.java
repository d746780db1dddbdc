package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.commandsOfSize;

import io.balsa.base.Disk;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import java.io.IOException;
import java.util.List;

/// One group's store in a shared log. Each of its writes is batched with one of a neighbour, which
/// produces so much garbage that the group's entries are moved again and again.
final class GroupAmongOthers implements LogStore {
    private final SharedLog shared;
    private final LogStore store;
    private final LogStore neighbour;
    private final int noiseBytes;
    private long noiseIndex;

    private GroupAmongOthers(SharedLog shared, int noiseBytes) throws IOException {
        this.shared = shared;
        this.noiseBytes = noiseBytes;
        store = shared.open(7);
        neighbour = shared.open(8);
        noiseIndex = neighbour.recovery().log().lastIndex();
    }

    static LogStore open(Disk disk, int segmentBytes) throws IOException {
        return new GroupAmongOthers(SharedLog.openIntact(disk, segmentBytes), segmentBytes / 3);
    }

    @Override
    public RecoveredLog recovery() {
        return store.recovery();
    }

    @Override
    public void write(LogWrite write) throws IOException {
        noiseIndex++;
        var noise = commandsOfSize(noiseBytes, noiseIndex + 1, 1);
        neighbour.submit(
                new LogWrite(null, new EntryId(1, noiseIndex), noiseIndex, noise), _ -> {});
        store.write(write);
    }

    @Override
    public void purge(EntryId through) throws IOException {
        store.purge(through);
        shared.flush();
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        return store.read(firstIndex, lastIndex, bytesMax);
    }

    @Override
    public void close() throws IOException {
        store.close();
        neighbour.close();
        shared.close();
    }
}
