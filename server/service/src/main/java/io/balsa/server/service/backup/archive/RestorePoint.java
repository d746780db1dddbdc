package io.balsa.server.service.backup.archive;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;
import io.balsa.server.service.backup.archive.Timeline.Kind;
import io.balsa.server.service.backup.snapshot.Progress;

import java.io.IOException;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The state at one revision, without history: a checkpoint and the changes that follow it.
///
/// Opening it reads the changes once, to learn which version of each changed key survives. Only
/// those keys stay in memory. [#keyValues] then streams the checkpoint's values and the surviving
/// changes, so no value is held for longer than its object.
public final class RestorePoint implements StoreContent {
    /// For a lease that was granted and ended between two uploads.
    private static final long UNKNOWN_TTL_MILLIS = 60_000;

    private static final int PREFETCHED_OBJECTS = 4;

    private final Timeline timeline;
    private final Progress progress;
    private final List<ValueObject> values;
    private final SortedMap<Long, Long> leases;

    /// The last change of each key that has changed since the checkpoint.
    private final Map<Bytes, Change> changed = new HashMap<>();

    private RevisionMark mark;
    private AuthState auth;
    private long revision;

    /// @param index its position in `object`
    private record Change(ObjectName object, int index, boolean isPut, long lease) {}

    private RestorePoint(Timeline timeline, CheckpointObject checkpoint, Progress progress) {
        this.timeline = timeline;
        this.progress = progress;
        this.values = checkpoint.values();
        this.leases = new TreeMap<>(checkpoint.leases());
        this.mark = checkpoint.mark();
        this.auth = requireNonNull(mark.auth());
        this.revision = mark.revision();
    }

    /// The cluster that wrote the backup.
    public long cluster() {
        return timeline.cluster();
    }

    /// @param changes follow the checkpoint without a gap; only the last may go beyond the target
    static RestorePoint open(
            Timeline timeline,
            CheckpointObject checkpoint,
            List<ObjectName> changes,
            RestoreTarget target,
            Progress progress)
            throws IOException {
        var point = new RestorePoint(timeline, checkpoint, progress);
        var last = point.findRevision(changes, target);
        for (var i = 0; i < changes.size(); i++) {
            progress.report("reading the changes of", (double) i / changes.size());
            point.prefetch(Kind.CHANGES, changes, i);
            point.replay(changes.get(i), last, target);
        }
        for (var change : point.changed.values()) {
            if (change.lease != 0) {
                point.leases.putIfAbsent(change.lease, UNKNOWN_TTL_MILLIS);
            }
        }
        return point;
    }

    /// An object may end between two marks, so the last mark before a time may be in any of them.
    private long findRevision(List<ObjectName> changes, RestoreTarget target) throws IOException {
        if (target instanceof RestoreTarget.Revision(var wanted)) {
            return wanted;
        }
        if (target instanceof RestoreTarget.Latest) {
            return Long.MAX_VALUE;
        }
        for (var name : changes.reversed()) {
            var marks =
                    timeline.readChanges(name).marks().stream()
                            .takeWhile(each -> !target.precedes(each.revision(), each.time()))
                            .toList();
            if (!marks.isEmpty()) {
                return marks.getLast().revision();
            }
        }
        return revision;
    }

    private void replay(ObjectName name, long last, RestoreTarget target) throws IOException {
        var object = timeline.readChanges(name);
        for (var i = 0; i < object.keyValues().size(); i++) {
            var each = object.keyValues().get(i);
            if (each.modRevision() > revision && each.modRevision() <= last) {
                changed.put(each.key(), new Change(name, i, each.version() != 0, each.lease()));
            }
        }
        revision = Math.clamp(name.revision(), revision, Math.max(revision, last));
        for (var each : object.marks()) {
            if (each.revision() > revision || target.precedes(each.revision(), each.time())) {
                break;
            }
            mark = each;
            auth = requireNonNullElse(each.auth(), auth);
        }
        if (target.precedes(name.revision(), name.time())) {
            // Leases have no times. One too many merely expires.
            object.leases().ttlMillis().entrySet().stream()
                    .filter(lease -> lease.getValue() > 0)
                    .forEach(lease -> leases.merge(lease.getKey(), lease.getValue(), Math::max));
        } else {
            object.leases().applyTo(leases);
        }
    }

    /// Announces the objects that follow the one at `index`.
    private void prefetch(Kind kind, List<?> fileNames, int index) {
        var end = Math.min(fileNames.size(), index + 1 + PREFETCHED_OBJECTS);
        for (var next : fileNames.subList(index + 1, end)) {
            timeline.store().prefetch(timeline.path(kind, next));
        }
    }

    /// When a leader last saw this revision or, if none did, the one before it that was seen.
    public Instant time() {
        return mark.time();
    }

    /// The [KvStore#keyValueHash] that the leader recorded; empty if it did not see this revision.
    public OptionalLong recordedHash() {
        return mark.revision() == revision
                ? OptionalLong.of(mark.keyValueHash())
                : OptionalLong.empty();
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public long compactedRevision() {
        return revision;
    }

    @Override
    public List<Lease> leases() {
        return leases.entrySet().stream()
                .map(each ->
                        new Lease(each.getKey(), Math.max(1, each.getValue()), each.getValue(), 1))
                .toList();
    }

    @Override
    public AuthState auth() {
        return auth;
    }

    /// Downloads the key-values, and compares them with the [#recordedHash].
    ///
    /// @throws DamagedObjectException if an object is missing or damaged
    @Override
    public void keyValues(Consumer<KeyValue> consumer) throws IOException {
        var hash = new long[1];
        var hashing = consumer.andThen(keyValue -> hash[0] += StateHash.of(keyValue));
        var fileNames = values.stream().map(ValueObject::fileName).toList();
        for (var i = 0; i < values.size(); i++) {
            progress.report("reading the values of", (double) i / values.size());
            prefetch(Kind.VALUES, fileNames, i);
            timeline.readValues(values.get(i)).stream()
                    .filter(keyValue -> !changed.containsKey(keyValue.key()))
                    .forEach(hashing);
        }
        survivingChanges(hashing);
        if (recordedHash().orElse(hash[0]) != hash[0]) {
            throw new IOException(
                    ("the key-values of revision %d have the hash %016x, but the cluster"
                                    + " recorded %016x: restore an earlier time")
                            .formatted(revision, hash[0], mark.keyValueHash()));
        }
    }

    private void survivingChanges(Consumer<KeyValue> consumer) throws IOException {
        var survivors = new TreeMap<ObjectName, BitSet>();
        for (var change : changed.values()) {
            if (change.isPut) {
                survivors.computeIfAbsent(change.object, _ -> new BitSet()).set(change.index);
            }
        }
        var names = List.copyOf(survivors.keySet());
        var done = 0;
        for (var object : survivors.entrySet()) {
            progress.report("applying the changes of", (double) done / names.size());
            prefetch(Kind.CHANGES, names, done++);
            var keyValues = timeline.readChanges(object.getKey()).keyValues();
            object.getValue().stream().mapToObj(keyValues::get).forEach(consumer);
        }
    }

    @Override
    public void changes(Consumer<KeyValue> consumer) {}

    @Override
    public void keyValuesAt(long wanted, Consumer<KeyValue> consumer) throws IOException {
        if (wanted != revision) {
            throw new IllegalArgumentException("it has only revision " + revision);
        }
        keyValues(consumer);
    }
}
