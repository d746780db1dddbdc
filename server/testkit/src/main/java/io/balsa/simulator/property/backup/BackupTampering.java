package io.balsa.simulator.property.backup;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.files.ChangeRecords;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.server.features.backup.archive.Archive.Decoded;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.features.backup.archive.Timeline;
import io.balsa.server.service.backup.format.BackupState;
import io.balsa.server.service.backup.format.Envelope;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedObjectStore;
import io.balsa.simulator.world.Choice;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Damages objects of the continuous backup, and adds to it as a copy of the cluster would.
public final class BackupTampering {
    private static final Bytes CLONE_KEY = Bytes.of("written by a clone");

    private final SimulatedCluster cluster;
    private final SimulatedObjectStore store;
    private final RandomGenerator random;
    private final Set<String> cloneObjects = new LinkedHashSet<>();
    private final Set<String> forkedTimelines = new HashSet<>();
    private @Nullable Long damagedNanos;

    public BackupTampering(SimulatedCluster cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.store = cluster.objectStore();
        this.random = random;
    }

    /// Flips a bit in an object, or deletes one, or the newest few.
    public void damage() {
        var names =
                store.objects().keySet().stream()
                        .filter(name -> !cloneObjects.contains(name) && !name.contains("notice"))
                        .toList();
        if (names.isEmpty()) {
            return;
        }
        var name = Choice.any(names, random);
        switch (random.nextInt(3)) {
            case 0 -> {
                var bytes = requireNonNull(store.objects().get(name)).toArray();
                bytes[random.nextInt(bytes.length)] ^= 1;
                store.objects().put(name, Bytes.owning(bytes));
            }
            case 1 -> store.objects().remove(name);
            default ->
                    names.reversed().stream()
                            .filter(each -> each.contains("/changes/"))
                            .limit(random.nextInt(1, 5))
                            .forEach(store.objects()::remove);
        }
        damagedNanos = cluster.world().now();
        cluster.world().narrate(() -> "the backup is damaged");
        cluster.world().count("continuous backup: damaged");
    }

    /// Uploads the object with which a copy of the cluster's present disks would go on.
    public void writeAsClone() {
        try {
            var state = BackupState.parseFrom(cluster.ledger().store().backupState().array());
            var latest = ObjectName.parse(state.getLatest());
            if (latest == null
                    || latest.end().subRevision() > 0
                    || !forkedTimelines.add(state.getTimeline())) {
                return;
            }
            var revision = latest.revision() + 1;
            var records = new ChangeRecords();
            records.add(KeyValue.created(CLONE_KEY, CLONE_KEY, revision, 0, 0));
            var timeline = store.archive("").timeline(state.getTimeline());
            var object =
                    timeline.seal(
                            Timeline.Kind.CHANGES,
                            Envelope.newBuilder(),
                            Decoded.with(records).build(),
                            hash ->
                                    latest.next(
                                            hash,
                                            ValueAddress.startOf(revision + 1),
                                            latest.millis()));
            timeline.put(object);
            cloneObjects.add(timeline.path(object.kind(), object.name()));
            cluster.world().count("continuous backup: a clone writes");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// The world's time of the last damage; null if there was none.
    @Nullable Long damagedNanos() {
        return damagedNanos;
    }

    /// Whether a clone has written to this timeline.
    public boolean isForked(String timeline) {
        return forkedTimelines.contains(timeline);
    }

    /// The names of the clones' objects.
    Set<String> cloneObjects() {
        return cloneObjects;
    }
}
