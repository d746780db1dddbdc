package io.balsa.server.kernel.watch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.files.Pin;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.testkit.world.DirectTransfer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// A store's change log, plus a record of all changes that compaction does not affect. Few of them
/// stay in memory, so watches that are behind read the revision files.
final class LoggedChanges {
    /// A revision with more is large.
    static final int RECENT_CHANGES = 64;

    private final MemoryDisk disk = new MemoryDisk();
    private final KvStore store =
            new KvStore(
                    disk,
                    StoreOptions.DEFAULT
                            .withCacheBytes(4 << 10)
                            .withRecentChangesMax(RECENT_CHANGES)
                            .withFileBytes(64 << 10));
    private final List<RevisionChanges> all = new ArrayList<>();
    private long index;

    KeyChangeLog log() {
        return store.changes();
    }

    List<RevisionChanges> all() {
        return all;
    }

    void put(String key, int times) {
        for (var i = 0; i < times; i++) {
            put(key);
        }
    }

    void put(String key) {
        write(
                new Operation.Put(
                        Bytes.of(key), Bytes.of("at " + (store.revision() + 1) + "."), false));
    }

    void delete(String key) {
        delete(KeyRange.of(Bytes.of(key)));
    }

    /// Deletes the existing keys of a range, in one revision.
    void delete(KeyRange range) {
        write(new Operation.DeleteRange(range, false));
    }

    /// Puts and deletes in one revision.
    void commit(List<Operation> operations) {
        write(new Operation.Txn(List.of(), operations, List.of()));
    }

    Pin pin() {
        return store.pin();
    }

    int pins() {
        return store.upkeep().statistics().pins();
    }

    /// How often a value of the index was not cached.
    long diskReads() {
        return store.upkeep().statistics().cacheMisses();
    }

    /// Overwrites the value that a revision has put, in the files.
    void damage(long revision) throws IOException {
        var value = "at " + revision;
        for (var name : disk.list()) {
            try (var file = disk.open(name)) {
                var bytes = ByteBuffer.allocate((int) file.size());
                file.read(0, bytes);
                var position = new String(bytes.array(), ISO_8859_1).indexOf(value + ".");
                if (position >= 0) {
                    file.write(position, ISO_8859_1.encode("AT"));
                }
            }
        }
    }

    /// Declares the changes of a revision lost.
    void lose(long revision) {
        var range =
                new ValueAddress.Range(
                        ValueAddress.startOf(revision), ValueAddress.startOf(revision + 1));
        apply(new Command.DeclareLost(List.of(range)));
    }

    void compact(long revision) {
        apply(new Command.Compact(revision));
    }

    /// Restores a snapshot of a store that is ahead.
    void installSnapshotOf(LoggedChanges other) throws IOException {
        var snapshot = new ByteArrayOutputStream();
        other.store.view().writeTo(snapshot);
        DirectTransfer.send(other.store.files(), store.files());
        store.restore(new ByteArrayInputStream(snapshot.toByteArray()));
    }

    private void write(Operation operation) {
        var next = store.revision() + 1;
        apply(new Command.Execute(operation, null, WorkLimits.NONE));
        try {
            all.addAll(log().since(next, 1));
        } catch (CompactedRevisionException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private void apply(Command command) {
        var _ = store.apply(new EntryId(1, ++index), CommandFormat.encode(command));
    }
}
