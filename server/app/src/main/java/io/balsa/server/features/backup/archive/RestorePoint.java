package io.balsa.server.features.backup.archive;

import static java.util.Objects.requireNonNullElse;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.Archive.Decoded;
import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.kernel.lifecycle.TimelineNames;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.service.backup.format.Contents;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The state at one revision, without history: a checkpoint and the changes that follow it.
///
/// Opening it reads the changes once, to learn which version of each changed key survives. Only
/// hashes of those keys stay in memory. [#keyValues] then streams the checkpoint's values and the
/// surviving changes, so no value is held for longer than its object.
public final class RestorePoint implements StoreContent {
    private static final int PREFETCHED_OBJECTS = 2;

    private final Timeline timeline;
    private final Plan plan;
    private final Progress progress;
    private final List<String> missing = new ArrayList<>();
    private final NavigableMap<Long, Long> leases = new TreeMap<>();

    /// The users and roles that may be needed, by their revision.
    private final NavigableMap<Long, AuthState> auths = new TreeMap<>();

    /// The last change of each key that has changed since the checkpoint.
    private final Map<KeyHash, Change> changed = new HashMap<>();

    private List<ValueObject> values = List.of();
    private String timelineName = "";
    private long revision = KvStore.FIRST_REVISION;
    private long millis;
    private long authRevision;
    private OptionalLong hash = OptionalLong.empty();

    /// Which state is read.
    ///
    /// @param number of the object with the leases and users; [#ANY] for the last of that revision
    /// @param doubt why it may not be the state at the requested time; null if it is
    record Goal(long revision, long number, @Nullable String doubt) {
        static final long ANY = Long.MAX_VALUE;

        /// Whether all of an object precedes the state.
        boolean includes(ObjectName name) {
            return name.revision() < revision
                    || (name.end().equals(ValueAddress.startOf(revision + 1))
                            && name.number() <= number);
        }

        boolean isReachedBy(ObjectName name) {
            return name.revision() >= revision && (number == ANY || name.number() >= number);
        }
    }

    /// What it is read from.
    ///
    /// @param checkpoint [ObjectName#ROOT] for none
    /// @param isPartial whether to go on without what is missing or damaged
    record Plan(Goal goal, ObjectName checkpoint, List<ObjectName> changes, boolean isPartial) {}

    /// @param object its position in the plan; negative for a deletion
    /// @param hidesValue whether the checkpoint may have the key
    private record Change(int object, int index, long lease, boolean hidesValue) {}

    private record KeyHash(long high, long low) {
        static KeyHash of(KeyValue keyValue) {
            var digest = Timeline.sha256(keyValue.key().buffer());
            return new KeyHash(digest.getLong(), digest.getLong());
        }
    }

    /// Reads the checkpoint and the changes.
    RestorePoint(Timeline timeline, Plan plan, Progress progress) throws IOException {
        this.timeline = timeline;
        this.plan = plan;
        this.progress = progress;
        var previous = plan.checkpoint;
        if (!previous.equals(ObjectName.ROOT)) {
            var checkpoint = timeline.open(Kind.CHECKPOINTS, previous);
            values = checkpoint.values();
            timelineName = checkpoint.envelope().getTimeline();
            replay(previous, -1, timeline.decode(checkpoint));
        }
        for (var i = 0; i < plan.changes.size(); i++) {
            var name = plan.changes.get(i);
            progress.report("reading the changes of", (double) i / plan.changes.size());
            prefetch(Kind.CHANGES, plan.changes, i);
            var object = read(Kind.CHANGES, name);
            if (object != null) {
                noteChangesBetween(previous, name.isGap() ? name : name.predecessor());
                replay(name, i, object);
                previous = name;
            }
        }
        if (!plan.goal.isReachedBy(previous)) {
            missing.add("all changes after revision " + previous.revision());
        }
        finish(previous);
    }

    private void noteChangesBetween(ObjectName previous, ObjectName next) {
        if (next.number() != previous.number() && next.revision() > KvStore.FIRST_REVISION) {
            missing.add(
                    "the changes after revision %d, up to %d"
                            .formatted(previous.revision(), next.revision()));
        }
    }

    /// Null if it is damaged, and a partial state will do.
    private @Nullable Decoded read(Kind kind, ObjectName name) throws IOException {
        try {
            return timeline.read(kind, name);
        } catch (DamagedObjectException damage) {
            if (!plan.isPartial) {
                throw damage;
            }
            return null;
        }
    }

    private void replay(ObjectName name, int position, Decoded object) {
        var contents = object.contents();
        var last = plan.goal.revision;
        for (var i = 0;
                i < object.keyValues().size() && object.keyValues().get(i).modRevision() <= last;
                i++) {
            note(object.keyValues().get(i), position, i);
        }
        var reached = Math.min(name.revision(), last);
        if (object.auth() != null) {
            auths.put(object.auth().revision(), object.auth());
        }
        if (plan.goal.includes(name)) {
            takeState(object);
            millis = name.millis();
        } else {
            // Leases have no times. One too many merely expires.
            object.forEachLease((id, ttl) ->
                    leases.compute(
                            id,
                            (_, old) ->
                                    ttl == 0
                                            ? old
                                            : Long.valueOf(
                                                    Math.max(ttl, requireNonNullElse(old, 0L)))));
            if (reached > revision) {
                hash = OptionalLong.empty();
                millis =
                        contents.getMarksList().stream()
                                .filter(mark -> mark.getRevision() >= reached)
                                .mapToLong(Contents.Mark::getUntilUnixMs)
                                .findFirst()
                                .orElse(name.millis());
            }
        }
        revision = Math.max(revision, reached);
    }

    private void takeState(Decoded object) {
        var contents = object.contents();
        if (contents.getHasAllLeases()) {
            leases.clear();
        }
        contents.getEndedLeaseIdsList().forEach(leases::remove);
        object.forEachLease(leases::put);
        hash = OptionalLong.empty();
        if (contents.hasSummary()) {
            hash = OptionalLong.of(contents.getSummary().getKeyValueHash());
            authRevision = contents.getSummary().getAuthRevision();
            auths.headMap(requireNonNullElse(auths.floorKey(authRevision), 0L), false).clear();
        }
    }

    /// Forgets a key that came and went after the checkpoint.
    private void note(KeyValue change, int object, int index) {
        var isPut = change.version() != 0;
        changed.compute(
                KeyHash.of(change),
                (_, earlier) -> {
                    var hidesValue =
                            plan.isPartial
                                    || (earlier == null
                                            ? change.version() != 1
                                            : earlier.hidesValue);
                    return isPut || hidesValue
                            ? new Change(isPut ? object : -1, index, change.lease(), hidesValue)
                            : null;
                });
    }

    private void finish(ObjectName last) throws IOException {
        if (last.equals(ObjectName.ROOT)) {
            throw new IOException("no object of it can be read: if it is encrypted, check the key");
        }
        if (!auths.containsKey(authRevision)) {
            lack("changes of the users and roles", timeline.path(Kind.CHANGES, last));
        }
        // A lease may be granted and end between two uploads.
        for (var change : changed.values()) {
            if (change.lease != 0) {
                leases.putIfAbsent(change.lease, UNKNOWN_TTL_MILLIS);
            }
        }
    }

    private void lack(String what, String object) throws DamagedObjectException {
        if (!plan.isPartial) {
            throw new DamagedObjectException(
                    object, "needs %s, which the backup has lost".formatted(what), null);
        } else if (!missing.contains(what)) {
            missing.add(what);
        }
    }

    /// Announces the objects that follow the one at `index`.
    private void prefetch(Kind kind, List<ObjectName> names, int index) {
        var end = Math.min(names.size(), index + 1 + PREFETCHED_OBJECTS);
        for (var next : names.subList(index + 1, end)) {
            timeline.store().prefetch(timeline.path(kind, next));
        }
    }

    /// The cluster that wrote the backup; 0 if that is not known.
    public long cluster() {
        var name = timeline.name().isEmpty() ? timelineName : timeline.name();
        return name.matches(TimelineNames.PATTERN)
                ? HexFormat.fromHexDigitsToLong(name, 0, 2 * Long.BYTES)
                : 0;
    }

    /// A time at which this revision existed.
    public Instant time() {
        return Instant.ofEpochMilli(millis);
    }

    /// Why this may not be the state at the requested time; null if it is.
    public @Nullable String doubt() {
        return plan.goal.doubt;
    }

    /// What a partial state lacks. Complete once the [#keyValues] have been read.
    public List<String> missing() {
        return List.copyOf(missing);
    }

    /// The [KvStore#keyValueHash] that the leader recorded; empty if it did not see this state.
    public OptionalLong recordedHash() {
        return missing.isEmpty() ? hash : OptionalLong.empty();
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
        var found =
                requireNonNullElse(
                        auths.ceilingKey(authRevision), auths.isEmpty() ? 0 : auths.lastKey());
        return auths.getOrDefault(found, AuthState.EMPTY);
    }

    /// Downloads the key-values, and compares them with the [#recordedHash].
    ///
    /// @throws DamagedObjectException if an object is missing or damaged
    @Override
    public void keyValues(Consumer<KeyValue> consumer) throws IOException {
        var sum = new long[1];
        var hashing = consumer.andThen(keyValue -> sum[0] += StateHash.of(keyValue));
        var names = values.stream().map(ValueObject::name).toList();
        for (var i = 0; i < values.size(); i++) {
            progress.report("reading the values of", (double) i / values.size());
            prefetch(Kind.VALUES, names, i);
            live(values.get(i)).stream()
                    .filter(keyValue -> !changed.containsKey(KeyHash.of(keyValue)))
                    .forEach(hashing);
        }
        survivingChanges(hashing);
        if (recordedHash().orElse(sum[0]) != sum[0]) {
            throw new IOException(
                    ("the key-values of revision %d have the hash %016x, but the cluster"
                                    + " recorded %016x: restore an earlier time")
                            .formatted(revision, sum[0], hash.orElseThrow()));
        }
    }

    /// A replacement lacks what had been compacted.
    private List<KeyValue> live(ValueObject object) throws IOException {
        var found = read(Kind.VALUES, object.name());
        var live = found == null ? List.<KeyValue>of() : object.liveOf(found.keyValues());
        if (live.size() < object.liveCount()) {
            lack(
                    "up to %d keys that were last written from revision %d to %d"
                            .formatted(
                                    object.liveCount() - live.size(),
                                    object.first().revision(),
                                    object.last().revision()),
                    timeline.path(Kind.CHECKPOINTS, plan.checkpoint));
        }
        return live;
    }

    private void survivingChanges(Consumer<KeyValue> consumer) throws IOException {
        var survivors = new TreeMap<Integer, BitSet>();
        for (var change : changed.values()) {
            if (change.object >= 0) {
                survivors.computeIfAbsent(change.object, _ -> new BitSet()).set(change.index);
            }
        }
        var names = survivors.keySet().stream().map(plan.changes::get).toList();
        var done = 0;
        for (var indexes : survivors.values()) {
            progress.report("applying the changes of", (double) done / names.size());
            prefetch(Kind.CHANGES, names, done);
            var keyValues = timeline.read(Kind.CHANGES, names.get(done++)).keyValues();
            indexes.stream().mapToObj(keyValues::get).forEach(consumer);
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
