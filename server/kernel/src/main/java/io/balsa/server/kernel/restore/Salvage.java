package io.balsa.server.kernel.restore;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;
import io.balsa.base.disk.TolerantDisk;
import io.balsa.base.thread.OpenResources;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.codec.CommandReader;
import io.balsa.kv.store.codec.CommandReader.MalformedCommandException;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.files.Checkpoint;
import io.balsa.kv.store.files.LatestInFiles;
import io.balsa.kv.store.files.OtherFiles;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.data.StoredLog;
import io.balsa.raft.managed.DataFiles;
import io.balsa.raft.managed.SalvagedLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.server.kernel.lifecycle.RecoveryFiles;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Saves all that is readable in the data of stopped members: the latest intact snapshot, each
/// value from any member that has it, and then the [SalvagedLog]. A log that has all entries
/// replaces the snapshot and the revision files. With neither, it saves the [LatestInFiles].
///
/// The last entries may never have been committed. If the other members are permanently lost there
/// is no way to tell, and keeping them loses no acknowledged write.
public final class Salvage {
    private final KvStore store;
    private final List<String> missing = new ArrayList<>();
    private EntryId last = EntryId.NONE;

    /// Otherwise the members have rejected a command that needs a lost value, too.
    private boolean hasLostMore;

    private boolean isBridged;

    /// The data directory of one member, whose disk may have unreadable sectors.
    ///
    /// @param cluster 0 if it is not known
    public record Source(
            long cluster, StoredLog log, Disk snapshots, Disk revisions, Disk recovery) {
        public Source {
            snapshots = new TolerantDisk(snapshots);
            revisions = new TolerantDisk(revisions);
            recovery = new TolerantDisk(recovery);
        }
    }

    private record Base(Source source, EntryId last) {}

    private Salvage(KvStore store) {
        this.store = store;
    }

    /// What was saved.
    ///
    /// @param cluster 0 if it is not known
    /// @param missing as sentences
    public record Result(StoreContent content, long cluster, EntryId last, List<String> missing) {}

    /// Uses a [Result], which is readable only during the call.
    @FunctionalInterface
    public interface Reader<T, X extends Exception> {
        T read(Result result) throws IOException, X;
    }

    /// Passes the data to `reader`. The revision files are read in place, and not changed.
    ///
    /// @param scratch an empty disk for the revisions that are repaired, or only in the log
    /// @throws IOException if there is no data, or it is of different clusters or histories
    public static <T, X extends Exception> T read(
            List<Source> sources, Disk scratch, Progress progress, Reader<T, X> reader)
            throws IOException, X {
        var cluster =
                sources.stream()
                        .mapToLong(Source::cluster)
                        .filter(id -> id != 0)
                        .findAny()
                        .orElse(0);
        if (sources.stream().anyMatch(source -> source.cluster != cluster && source.cluster != 0)) {
            throw new IOException("the directories belong to different clusters");
        }
        checkOneHistory(sources);
        try (var parts = new OpenResources()) {
            progress.report("reading the index for", 0);
            var log = parts.add(new SalvagedLog(sources.stream().map(Source::log).toList()));
            var snapshot = latestSnapshot(sources);
            var base = snapshot == null || log.hasAllUpTo(snapshot.last) ? null : snapshot;
            var revisions = (base == null ? sources.getFirst() : base.source).revisions;
            var salvage =
                    new Salvage(
                            parts.add(
                                    new KvStore(
                                            new OverlayDisk(revisions, scratch),
                                            StoreOptions.DEFAULT)));
            if (base != null) {
                salvage.restore(base, sources);
            }
            if (snapshot == null && log.needsSnapshot()) {
                salvage.restoreFromFiles(sources, parts.add(new LatestInFiles()));
            } else {
                var unreadable = salvage.store.upkeep().lost();
                salvage.replay(log, sources, progress);
                // What these entries have declared lost was found, or they have written it again.
                salvage.store.upkeep().setLost(unreadable);
            }
            salvage.listLostKeys();
            return reader.read(
                    new Result(
                            salvage.store.content(),
                            cluster,
                            salvage.last,
                            List.copyOf(salvage.missing)));
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private static void checkOneHistory(List<Source> sources) throws IOException {
        var histories = new ArrayList<RecoveryFiles>();
        for (var source : sources) {
            var next = new RecoveryFiles(source.recovery);
            for (var i = 0; i < histories.size(); i++) {
                if (next.conflictsWith(histories.get(i))) {
                    throw new IOException(
                            ("directories %d and %d of the list have different histories, because"
                                            + " a member returned with an older copy of its data."
                                            + " Salvage them separately")
                                    .formatted(i + 1, histories.size() + 1));
                }
            }
            histories.add(next);
        }
    }

    /// If another snapshot and the logs do not make up for a corrupt one, entries are missing.
    private static @Nullable Base latestSnapshot(List<Source> sources) throws IOException {
        Base best = null;
        for (var source : sources) {
            var last = DataFiles.intactSnapshot(source.snapshots);
            if (last.index() > (best == null ? 0 : best.last.index())) {
                best = new Base(source, last);
            }
        }
        return best;
    }

    private void restore(Base base, List<Source> sources) throws IOException {
        var _ =
                DataFiles.readSnapshot(
                        base.source.snapshots,
                        content -> {
                            store.restore(content);
                            return true;
                        });
        last = base.last;
        var declared = store.upkeep().lost().ranges();
        store.upkeep()
                .salvage(sources.stream().map(source -> OtherFiles.on(source.revisions)).toList());
        hasLostMore = !store.upkeep().lost().ranges().equals(declared);
    }

    /// Nothing tells which entries of the log the files lack, so it is not replayed.
    private void restoreFromFiles(List<Source> sources, LatestInFiles files) throws IOException {
        for (var source : sources) {
            files.add(source.revisions, true);
        }
        var keyValues = files.keyValues();
        if (keyValues.isEmpty()) {
            throw new IOException("there is no data: no snapshot, no complete log, and no values");
        }
        store.restore(
                new KeysOnly(
                        files.revision(),
                        keyValues.stream().filter(each -> each.lease() == 0).toList()));
        last = new EntryId(1, 1);
        missing.add(
                "the snapshot, with all users, roles and leases, and the keys that had a lease");
        missing.add(
                "the history, any change that is damaged, and any write after revision "
                        + files.revision());
        listCleanedDeletions(files, 0);
    }

    private void listCleanedDeletions(LatestInFiles files, long afterRevision) {
        if (files.cleanedAt() > afterRevision) {
            missing.add(
                    "deletions before revision %d: their keys may be back"
                            .formatted(files.cleanedAt()));
        }
    }

    private record KeysOnly(long revision, List<KeyValue> all) implements StoreContent {
        @Override
        public long compactedRevision() {
            return revision;
        }

        @Override
        public List<Lease> leases() {
            return List.of();
        }

        @Override
        public AuthState auth() {
            return AuthState.EMPTY;
        }

        @Override
        public void keyValues(Consumer<KeyValue> consumer) {
            all.forEach(consumer);
        }

        @Override
        public void keyValuesAt(long at, Consumer<KeyValue> consumer) {
            all.forEach(consumer);
        }

        @Override
        public void changes(Consumer<KeyValue> consumer) {}
    }

    private void replay(SalvagedLog log, List<Source> sources, Progress progress)
            throws IOException {
        if (!log.isProven()) {
            missing.add(
                    "perhaps the latest writes: none of these members is known to have had all");
        }
        var start = last.index();
        for (var entries = log.after(start);
                !entries.isEmpty();
                entries = log.after(last.index())) {
            var first = entries.getFirst().id().index();
            if (first > last.index() + 1) {
                bridge("%d to %d".formatted(last.index() + 1, first - 1), log, sources);
            }
            entries.stream()
                    .filter(entry -> entry.id().index() > last.index())
                    .toList()
                    .forEach(this::apply);
            store.upkeep().sync();
            progress.report(
                    "replaying the log for",
                    (double) (last.index() - start) / (log.lastIndex() - start));
        }
        var committed = 0L;
        for (var source : sources) {
            committed =
                    Math.max(
                            committed,
                            new RecoveryFiles(source.recovery).record().committed().index());
        }
        if (committed > last.index()) {
            bridge("%d to %d".formatted(last.index() + 1, committed), log, sources);
        } else if (!log.isProven() && hasKeptMore(sources)) {
            bridge("after " + last.index(), log, sources);
        }
    }

    /// Whether a member has later revisions: from a log that it has given up, or fetched since.
    private boolean hasKeptMore(List<Source> sources) throws IOException {
        var reached = new Checkpoint(store.revision(), store.compactedRevision());
        for (var source : sources) {
            if (reached.filesBeyond(source.revisions).stream()
                    .anyMatch(name -> name.matches(".*\\.(kept|received)"))) {
                return true;
            }
        }
        return false;
    }

    /// Makes up for missing entries, as far as the revision files have their writes. That can be
    /// done only once, because the revisions may differ from there on.
    private void bridge(String indexes, SalvagedLog log, List<Source> sources) throws IOException {
        var entries = "log entries " + indexes;
        var before = store.revision();
        if (isBridged) {
            missing.add(entries);
            return;
        }
        isBridged = true;
        try (var files = new LatestInFiles()) {
            var withAhead = last.index() == 0 || log.after(last.index()).isEmpty();
            for (var source : sources) {
                files.add(source.revisions, withAhead);
            }
            var lastPut = files.lastPut();
            if (lastPut != null && lastPut.modRevision() > before) {
                skipWrites(log, lastEntryWith(lastPut, log));
            }
            for (var change : files.changedAfter(before)) {
                skipTo(change.modRevision() - 1);
                write(change);
            }
            skipTo(files.revision());
            missing.add(
                    ("%s, with any changes of users, roles and leases. The revision files have"
                                    + " made up for the writes up to revision %d; later entries"
                                    + " may have had other results")
                            .formatted(entries, Math.max(before, files.revision())));
            listCleanedDeletions(files, before);
            if (store.compactedRevision() > before) {
                missing.add("the history before revision " + store.compactedRevision());
            }
        }
    }

    /// Leaves out overwritten changes. Clients have seen their revisions, which must not be used
    /// again.
    private void skipTo(long revision) {
        if (revision > store.revision()) {
            var _ = store.apply(last, CommandFormat.encode(new Command.RequireBump()));
            var _ = store.apply(last, CommandFormat.encode(new Command.BumpRevision(revision)));
        }
    }

    /// No file says which entry a revision came from, but a put has its key and its value. Returns
    /// 0 if it is in none of the remaining entries.
    private long lastEntryWith(KeyValue put, SalvagedLog log) throws IOException {
        var key = new String(put.key().array(), ISO_8859_1);
        var value = new String(put.value().array(), ISO_8859_1);
        var found = 0L;
        for (var entries = log.after(last.index());
                !entries.isEmpty();
                entries = log.after(entries.getLast().id().index())) {
            for (var entry : entries) {
                var payload = ISO_8859_1.decode(entry.payload()).toString();
                if (isWrite(entry) && payload.contains(key) && payload.contains(value)) {
                    found = entry.id().index();
                }
            }
        }
        return found;
    }

    /// The revision files have the results of these writes. Applied once more, at other revisions,
    /// their compares would fail.
    private void skipWrites(SalvagedLog log, long lastIndex) throws IOException {
        while (last.index() < lastIndex) {
            for (var entry : log.after(last.index())) {
                if (entry.id().index() <= lastIndex && isWrite(entry)) {
                    last = entry.id();
                } else if (entry.id().index() <= lastIndex) {
                    apply(entry);
                }
            }
        }
    }

    private static boolean isWrite(Entry entry) {
        try {
            var command =
                    entry.kind() == Entry.Kind.COMMAND ? CommandReader.read(entry.payload()) : null;
            return (command instanceof Command.OnBehalfOf(_, var inner) ? inner : command)
                    instanceof Command.Execute;
        } catch (MalformedCommandException _) {
            return false;
        }
    }

    private void write(KeyValue change) {
        if (change.isLost()) {
            missing.add("the latest write of key " + change.key());
            return;
        }
        var operation =
                change.version() == 0
                        ? new Operation.DeleteRange(KeyRange.of(change.key()), false)
                        : new Operation.Put(change.key(), change.value(), change.lease(), false);
        var command =
                new Command.OnBehalfOf(
                        Principal.CLUSTER, new Command.Execute(operation, null, WorkLimits.NONE));
        if (store.apply(last, CommandFormat.encode(command))
                instanceof KvResult.Rejected(_, var problem)) {
            missing.add(
                    "the latest write of key %s: %s".formatted(change.key(), problem.message()));
        }
    }

    private void apply(Entry entry) {
        last = entry.id();
        if (entry.kind() == Entry.Kind.COMMAND
                && needsLostValue(entry.payload())
                && hasLostMore
                && needsLostValue(withoutResponse(entry.payload()))) {
            missing.add(
                    "the write in log entry %d, which depends on a lost value"
                            .formatted(last.index()));
        }
        while (store.freeSome()) {
            // A running member does this between commands.
        }
    }

    /// Applies a command, unless it needs a lost value.
    private boolean needsLostValue(ByteBuffer command) {
        return store.apply(last, command) instanceof KvResult.Rejected(_, var problem)
                && problem == Problem.VALUE_LOST;
    }

    private static ByteBuffer withoutResponse(ByteBuffer command) {
        try {
            return CommandFormat.encode(withoutResponse(CommandReader.read(command)));
        } catch (MalformedCommandException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// A command that was applied before a value was lost may need it only for its response.
    private static Command withoutResponse(Command command) {
        return switch (command) {
            case Command.OnBehalfOf(var principal, var inner) ->
                    new Command.OnBehalfOf(principal, withoutResponse(inner));
            case Command.Execute(var operation, _, var limits) ->
                    new Command.Execute(withoutResponse(operation), null, limits);
            default -> command;
        };
    }

    private static Operation withoutResponse(Operation operation) {
        return switch (operation) {
            case Operation.Put(var key, var value, var lease, _) ->
                    new Operation.Put(key, value, lease, false);
            case Operation.DeleteRange(var keys, _) -> new Operation.DeleteRange(keys, false);
            case Operation.Txn(var compares, var success, var failure) ->
                    new Operation.Txn(
                            compares,
                            success.stream().map(Salvage::withoutResponse).toList(),
                            failure.stream().map(Salvage::withoutResponse).toList());
            case RangeQuery query -> query;
        };
    }

    private void listLostKeys() {
        var lostRevision = store.upkeep().lost().lastRevision();
        if (lostRevision > store.compactedRevision()) {
            missing.add("the history up to revision " + lostRevision);
        }
        store.scan(
                KeyRange.ALL,
                keyValue ->
                        !keyValue.isLost() || missing.add("the value of key " + keyValue.key()));
    }

    /// A disk that starts with the files of another one, but keeps its changes to itself. A file is
    /// copied only when it is appended to. Nothing may be written through [#open], and changes do
    /// not survive a crash. Not thread-safe.
    static final class OverlayDisk implements Disk {
        private static final int COPY_BYTES = 1 << 20;

        private final Disk base;
        private final Disk changes;

        /// For each unchanged file, its name on the base.
        private final Map<String, String> links = new HashMap<>();

        /// @param changes an empty disk
        OverlayDisk(Disk base, Disk changes) throws IOException {
            this.base = base;
            this.changes = changes;
            base.list().forEach(name -> links.put(name, name));
        }

        @Override
        public DiskFile open(String name) throws IOException {
            var original = links.get(name);
            return original == null ? changes.open(name) : base.open(original);
        }

        @Override
        public DiskFile create(String name, long bytes) throws IOException {
            links.remove(name);
            return changes.create(name, bytes);
        }

        @Override
        public GrowingFile grow(String name) throws IOException {
            var original = links.get(name);
            if (original != null) {
                copy(original, name);
                links.remove(name);
            }
            return changes.grow(name);
        }

        private void copy(String original, String name) throws IOException {
            try (var source = base.open(original);
                    var target = changes.grow(name)) {
                target.truncate(0);
                var buffer = ByteBuffer.allocate(COPY_BYTES);
                for (var position = 0L; position < source.size(); position += COPY_BYTES) {
                    source.read(position, buffer.clear());
                    target.append(buffer.flip());
                }
            }
        }

        @Override
        public boolean exists(String name) throws IOException {
            return links.containsKey(name) || changes.exists(name);
        }

        @Override
        public List<String> list() throws IOException {
            return Stream.concat(links.keySet().stream(), changes.list().stream())
                    .sorted()
                    .toList();
        }

        @Override
        public void rename(String from, String to) throws IOException {
            var original = links.remove(from);
            if (original == null) {
                changes.rename(from, to);
                links.remove(to);
            } else {
                changes.delete(to);
                links.put(to, original);
            }
        }

        @Override
        public void delete(String name) throws IOException {
            links.remove(name);
            changes.delete(name);
        }
    }
}
