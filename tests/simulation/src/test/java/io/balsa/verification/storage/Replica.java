package io.balsa.verification.storage;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.files.OtherFiles;
import io.balsa.kv.store.files.Rebuild;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.testkit.world.DirectTransfer;
import io.balsa.raft.testkit.world.SimulatedDisk;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A store on a simulated disk, with what a Raft node would keep for it: a log, and the latest
/// snapshot. It has no cache and tiny files, so everything goes through the disk.
final class Replica {
    private static final StoreOptions OPTIONS =
            StoreOptions.DEFAULT.withCacheBytes(0).withFileBytes(1_500).withRecentChangesMax(1);

    final SimulatedDisk disk;
    KvStore store;

    /// See [ObservedDisk].
    ObjIntConsumer<String> beforeRead = (_, _) -> {};

    private final List<Command> log;
    private int applied;
    private byte[] snapshot = {};
    private int snapshotIndex;

    Replica(List<Command> log, long seed) {
        this.log = log;
        this.disk = new SimulatedDisk(new SplittableRandom(seed));
        this.store = newStore();
    }

    private KvStore newStore() {
        return new KvStore(
                new ObservedDisk(disk, (name, bytes) -> beforeRead.accept(name, bytes)), OPTIONS);
    }

    /// Writes to hot and cold keys, some of which depend on values, and compactions.
    static List<Command> randomLog(long seed, int size) {
        var random = new SplittableRandom(seed);
        var model = new KvStore();
        var log = new ArrayList<Command>();
        while (log.size() < size) {
            var command =
                    random.nextInt(12) == 0
                            ? compaction(model.revision(), random)
                            : new Command.Execute(write(random), null, WorkLimits.NONE);
            var isBump = command instanceof Command.BumpRevision;
            for (var each :
                    isBump ? List.of(new Command.RequireBump(), command) : List.of(command)) {
                log.add(each);
                var _ = model.apply(new EntryId(1, log.size()), CommandFormat.encode(each));
            }
        }
        return log.subList(0, size);
    }

    private static Command compaction(long revision, SplittableRandom random) {
        return random.nextInt(6) == 0
                ? new Command.BumpRevision(revision + (1L << random.nextInt(44)))
                : new Command.Compact(revision - random.nextInt(10));
    }

    private static Operation write(SplittableRandom random) {
        var key = Bytes.of("key-" + random.nextInt(random.nextInt(1, 30)));
        var value = Bytes.of(Integer.toString(random.nextInt(1_000)).repeat(random.nextInt(60)));
        var put = new Operation.Put(key, value, false);
        return switch (random.nextInt(10)) {
            case 0 -> new Operation.DeleteRange(KeyRange.prefix(key), false);
            case 1 -> new Operation.Put(key, null, false);
            case 2, 3 ->
                    new Operation.Txn(
                            List.of(
                                    new Compare.OfValue(
                                            KeyRange.of(key), Compare.Relation.LESS, value)),
                            List.of(
                                    new Operation.DeleteRange(
                                            KeyRange.of(Bytes.of("other")), false),
                                    put),
                            List.of(put, new Operation.Put(Bytes.of("other"), value, false)));
            default -> put;
        };
    }

    void applyThrough(int index) {
        for (; applied < index; applied++) {
            var _ =
                    store.apply(
                            new EntryId(1, applied + 1), CommandFormat.encode(log.get(applied)));
        }
    }

    /// Applies commands, with snapshots and cleaning in between.
    void runThrough(int index) throws IOException {
        while (applied < index) {
            applyThrough(applied + 1);
            if (applied % 15 == 0) {
                checkpoint();
            }
            var _ = store.upkeep().clean(500);
        }
    }

    void checkpoint() throws IOException {
        var delta = store.delta();
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(delta == null ? new byte[0] : snapshot);
        try (var view = delta == null ? store.view() : delta) {
            view.writeTo(bytes);
            snapshot = bytes.toByteArray();
            snapshotIndex = applied;
            view.onStored();
        }
    }

    void cleanAll() throws IOException {
        while (store.upkeep().clean(500)) {
            // Each call is one step.
        }
    }

    /// Receives the files that it lacks, and returns their bytes.
    long receiveFiles(Replica sender) throws IOException {
        return DirectTransfer.send(sender.store.files(), store.files());
    }

    /// Tries once to repair each damaged file. Returns what is still unreadable.
    List<ValueAddress.Range> repair(Replica... others) throws IOException {
        Supplier<List<OtherFiles>> files =
                () -> Stream.of(others).map(other -> new OtherFiles(other::serve)).toList();
        return rebuildEach(files).stream().flatMap(each -> each.unreadable().stream()).toList();
    }

    /// The same, with the outcome of each attempt.
    List<Rebuild.Outcome> rebuildEach(Supplier<List<OtherFiles>> others) throws IOException {
        var outcomes = new ArrayList<Rebuild.Outcome>();
        var tried = new HashSet<String>();
        for (var names = store.upkeep().recheck();
                !tried.containsAll(names);
                names = store.upkeep().recheck()) {
            var name = names.stream().filter(tried::add).findFirst().orElseThrow();
            try (var rebuild = requireNonNull(store.upkeep().rebuild(name, others.get()))) {
                outcomes.add(requireNonNull(rebuild.advance(Integer.MAX_VALUE)));
            }
        }
        return outcomes;
    }

    /// See [OtherFiles.Reader].
    CompletableFuture<ByteBuffer> serve(String file, long position, int bytes) {
        try {
            var content = ByteBuffer.allocate(bytes);
            store.files().read(file, position, content);
            return CompletableFuture.completedFuture(content.flip());
        } catch (IOException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /// Marks all files that are damaged.
    void scrub() {
        for (var isMore = true; isMore; ) {
            try {
                isMore = store.upkeep().scrub(1_000);
            } catch (IOException _) {
                // The next call goes on with the next file.
            }
        }
    }

    /// Installs the latest snapshot of `leader`, unless it has that much already.
    void install(Replica leader) throws IOException {
        if (applied < leader.snapshotIndex) {
            receiveFiles(leader);
            restoreSnapshotOf(leader);
        }
    }

    /// The second half of [#install].
    void restoreSnapshotOf(Replica leader) throws IOException {
        snapshot = leader.snapshot;
        snapshotIndex = leader.snapshotIndex;
        restore();
    }

    /// Starts again with its own files, and the checkpoint of an `earlier` self.
    void revertTo(Replica earlier) throws IOException {
        snapshot = earlier.snapshot;
        snapshotIndex = earlier.snapshotIndex;
        disk.cutPower();
        disk.powerOn();
        store = newStore();
        cleanAll(); // Upkeep begins while the snapshot is loaded.
        restore();
    }

    /// Starts again after a power failure.
    void restart() throws IOException {
        disk.cutPower();
        disk.powerOn();
        restartProcess();
    }

    /// Starts again after `kill -9`, which loses buffers but nothing that was written.
    void restartProcess() throws IOException {
        store = newStore();
        restore();
    }

    private void restore() throws IOException {
        applied = snapshotIndex;
        if (snapshotIndex > 0) {
            store.restore(new ByteArrayInputStream(snapshot));
        }
    }

    /// Everything that clients can read: all revisions and their changes, with their values.
    List<Object> content() throws CompactedRevisionException {
        var content =
                new ArrayList<Object>(
                        List.of(
                                store.stateDigest(),
                                store.space().sizeBytes(),
                                store.space().indexBytes()));
        for (var at = Math.max(2, store.compactedRevision()); at <= store.revision(); at++) {
            content.add(store.read(RangeQuery.of(KeyRange.ALL).at(at)));
            var next = store.changes().since(at, 1);
            for (var change : next.isEmpty() ? List.<KeyChange>of() : next.getFirst().list()) {
                content.add(change.keyValue().loaded());
                content.add(change.previous() == null ? "new" : change.previous().loaded());
            }
        }
        return content;
    }
}
