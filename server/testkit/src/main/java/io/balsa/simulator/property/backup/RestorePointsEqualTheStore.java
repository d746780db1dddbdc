package io.balsa.simulator.property.backup;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.lease.Lease;
import io.balsa.server.features.backup.ContinuousBackup.BackupStatus;
import io.balsa.server.features.backup.archive.BackupReader;
import io.balsa.server.features.backup.archive.BackupReader.Span;
import io.balsa.server.features.backup.archive.Branch;
import io.balsa.server.features.backup.archive.RestorePoint;
import io.balsa.server.features.backup.archive.Timeline;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.Choice;
import io.balsa.simulator.world.Host;
import io.balsa.simulator.world.World;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// If all disks were lost now, the continuous backup would restore what the leader's status
/// promises, unless it was damaged after its last check. Every restore that is not partial equals
/// the store at that revision, and a restore to a time has no later write. Without damage, every
/// revision in the spans can be restored. The objects of a clone stay, and stay apart.
public final class RestorePointsEqualTheStore implements Property {
    /// Covers the drift of a monotonic clock.
    private static final double AGE_TOLERANCE = 1.01;

    private static final long CLOCK_TOLERANCE_NANOS = MILLISECONDS.toNanos(2);

    private final SimulatedCluster cluster;
    private final World world;
    private final BackupsEqualTheStore contents;
    private final BackupTampering tampering;
    private final RandomGenerator random;

    /// The revision that the first member had applied, by the world's time.
    private final NavigableMap<Long, Long> revisions = new TreeMap<>();

    /// Includes those of former members, whose times stay in the backup.
    private final Set<Host> hosts = new LinkedHashSet<>();

    private long committedTerm;

    public RestorePointsEqualTheStore(
            SimulatedCluster cluster, BackupTampering tampering, RandomGenerator random) {
        this.tampering = tampering;
        this.cluster = cluster;
        this.world = cluster.world();
        this.contents = new BackupsEqualTheStore(cluster);
        this.random = random;
        cluster.members().forEach(member -> hosts.add(member.host()));
        cluster.onStart(member -> hosts.add(member.host()));
        revisions.put(Long.MIN_VALUE, KvStore.FIRST_REVISION);
        cluster.ledger()
                .listen(commit -> {
                    revisions.put(world.now(), cluster.ledger().revision());
                    committedTerm = commit.id().term();
                });
    }

    /// The status of the leader's backup; null without a leader, or if it has yet to learn of a
    /// successor, which may have expired what it promises.
    public @Nullable BackupStatus status() {
        var leader = cluster.leader();
        var backup =
                leader == null || leader.state().term() < committedTerm
                        ? null
                        : leader.running().backups();
        return backup == null ? null : backup.status();
    }

    @Override
    public void check() {
        var status = status();
        var promised = status == null ? null : status.span();
        if (status == null || promised == null) {
            return;
        }
        var since =
                world.now()
                        - (long) (AGE_TOLERANCE * status.age().toNanos())
                        - CLOCK_TOLERANCE_NANOS;
        if (hasAccurateClocks() && promised.revision() < revisionAt(since)) {
            fail(
                    "the status %s hides that revision %d is missing"
                            .formatted(status, revisionAt(since)));
        }
        if (!cluster.objectStore().objects().keySet().containsAll(tampering.cloneObjects())) {
            fail("an object of a clone is deleted");
        }
        var damaged = tampering.damagedNanos();
        try {
            var reader = new BackupReader(ownBranch(status.timeline()));
            restore(reader, new RestoreTarget.Revision(promised.revision()));
        } catch (IOException failure) {
            if (damaged == null || (hasAccurateClocks() && !precedesDamage(promised))) {
                fail(
                        "the status is %s, but a restore fails: %s"
                                .formatted(status, failure.getMessage()));
            }
        }
        try {
            var reader = new BackupReader(ownBranch(status.timeline()));
            var spans = reader.spans();
            if (!spans.isEmpty()) {
                restoreWithin(reader, Choice.any(spans, random));
                restoreEnd(reader, spans.getLast(), damaged == null ? promised.revision() : 0);
                restorePartially(reader);
            }
            if (spans.size() > 1) {
                world.count("continuous backup: a gap");
            }
        } catch (IOException failure) {
            if (damaged == null) {
                fail("a restore fails: " + failure.getMessage());
            }
        }
    }

    /// Whether the checks that the status reports may have missed the last damage. False if the
    /// clocks cannot tell.
    public boolean precedesDamage(BackupStatus.Span promised) {
        var damaged = tampering.damagedNanos();
        return damaged != null
                && hasAccurateClocks()
                && damaged >= Host.worldTimeOf(promised.checked()) - CLOCK_TOLERANCE_NANOS;
    }

    /// The one that an operator would choose; without a clone's objects if they end the only one.
    private Branch ownBranch(String timeline) throws IOException {
        var branches = cluster.objectStore().archive(timeline).branches();
        var own =
                branches.stream()
                        .filter(each -> withoutClone(each).equals(each))
                        .max(Comparator.comparingInt(each -> each.changes().size()));
        var first = branches.getFirst();
        if (own.isEmpty()
                && !first.changes()
                        .subList(0, first.changes().size() - 1)
                        .equals(withoutClone(first).changes())) {
            fail("one history has the objects of both the cluster and its clone: " + first);
        }
        return own.orElse(withoutClone(first));
    }

    private Branch withoutClone(Branch branch) {
        var changes =
                branch.changes().stream()
                        .filter(name ->
                                !tampering
                                        .cloneObjects()
                                        .contains(
                                                branch.timeline()
                                                        .path(Timeline.Kind.CHANGES, name)))
                        .toList();
        return new Branch(
                branch.timeline(), branch.name(), branch.checkpoints(), changes, branch.notices());
    }

    private void restorePartially(BackupReader reader) throws IOException {
        reader.read(
                new RestoreTarget.Latest(),
                true,
                Progress.IGNORED,
                point -> {
                    new KvStore().restore(point);
                    if (point.missing().isEmpty()) {
                        contents.verifyKeys("a restore that lacks nothing", point);
                    } else {
                        world.count("continuous backup: restored partially");
                    }
                    return point;
                });
    }

    private void restoreEnd(BackupReader reader, Span span, long promisedRevision)
            throws IOException {
        var target =
                span.interruption() == null
                        ? new RestoreTarget.Latest()
                        : new RestoreTarget.Revision(span.last().revision());
        var point = restore(reader, target);
        // An upload that has not caught up has the leases of both its beginning and its end.
        if (span.last().revision() == promisedRevision) {
            contents.verifyLeasesAndUsers("the restore of " + target, point);
        }
        if (point.revision() < span.last().revision()) {
            fail("%s has only revision %d of %s".formatted(target, point.revision(), span));
        }
    }

    private void restoreWithin(BackupReader reader, Span span) throws IOException {
        var revision = random.nextLong(span.first().revision(), span.last().revision() + 1);
        if (restore(reader, new RestoreTarget.Revision(revision)).revision() != revision) {
            fail("the restore of revision %d has another one".formatted(revision));
        }
        // An object after a gap may have the time of the last one before it.
        if (hasAccurateClocks() && span.first().millis() < span.last().millis()) {
            var millis = random.nextLong(span.first().millis(), span.last().millis());
            var time = Instant.ofEpochMilli(millis);
            var found = restore(reader, new RestoreTarget.Time(time)).revision();
            if (found > revisionAt(Host.worldTimeOf(time))) {
                fail("the restore to %s has the later revision %d".formatted(time, found));
            }
            world.count("continuous backup: restored to a time");
        }
    }

    private RestorePoint restore(BackupReader reader, RestoreTarget target) throws IOException {
        return reader.read(
                target,
                Progress.IGNORED,
                point -> {
                    contents.verifyKeys("the restore of " + target, point);
                    if (tampering.damagedNanos() == null) {
                        contents.verifyLastingLeases("the restore of " + target, point);
                    }
                    var leases = point.leases().stream().map(Lease::id).collect(Collectors.toSet());
                    point.keyValues(keyValue -> {
                        if (keyValue.lease() != 0 && !leases.contains(keyValue.lease())) {
                            fail("%s lacks the lease of %s".formatted(target, keyValue));
                        }
                    });
                    return point;
                });
    }

    private boolean hasAccurateClocks() {
        return hosts.stream()
                .allMatch(host -> host.hasAccurateClock() && host.hasAccurateTimeOfDay());
    }

    private long revisionAt(long nanos) {
        return requireNonNull(revisions.floorEntry(nanos)).getValue();
    }

    private void fail(String problem) {
        world.fail(getClass(), problem);
    }
}
