package io.balsa.simulator.property.backup;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.lease.Lease;
import io.balsa.server.service.backup.BackupStatus;
import io.balsa.server.service.backup.archive.BackupReader;
import io.balsa.server.service.backup.archive.BackupReader.Span;
import io.balsa.server.service.backup.archive.RestorePoint;
import io.balsa.server.service.backup.archive.RestoreTarget;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.Choice;
import io.balsa.simulator.world.Host;
import io.balsa.simulator.world.World;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// If all disks were lost now, the continuous backup would restore what the leader's status
/// promises. Every revision in its spans equals the store at that revision, and a restore to a time
/// has no later write.
public final class RestorePointsEqualTheStore implements Property {
    /// Covers the drift of a monotonic clock.
    private static final double AGE_TOLERANCE = 1.01;

    private final SimulatedCluster cluster;
    private final World world;
    private final BackupsEqualTheStore contents;
    private final RandomGenerator random;

    /// The revision that the first member had applied, by the world's time.
    private final NavigableMap<Long, Long> revisions = new TreeMap<>();

    /// Includes those of former members, whose times stay in the backup.
    private final Set<Host> hosts = new LinkedHashSet<>();

    public RestorePointsEqualTheStore(SimulatedCluster cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.contents = new BackupsEqualTheStore(cluster);
        this.random = random;
        cluster.members().forEach(member -> hosts.add(member.host()));
        cluster.onStart(member -> hosts.add(member.host()));
        revisions.put(Long.MIN_VALUE, KvStore.FIRST_REVISION);
        cluster.ledger().listen(_ -> revisions.put(world.now(), cluster.ledger().revision()));
    }

    /// The status of the leader's backup; null without a leader.
    public @Nullable BackupStatus status() {
        var leader = cluster.leader();
        var backup = leader == null ? null : leader.running().member().backups();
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
                        - MILLISECONDS.toNanos(2);
        if (hasAccurateClocks() && promised.revision() < revisionAt(since)) {
            fail(
                    "the status %s hides that revision %d is missing"
                            .formatted(status, revisionAt(since)));
        }
        try {
            var reader = BackupReader.open(cluster.objectStore());
            var spans = reader.spans();
            if (spans.isEmpty() || spans.getLast().last().revision() < promised.revision()) {
                fail("the status is %s, but the backup has %s".formatted(status, spans));
                return;
            }
            restoreEnd(reader, spans.getLast(), promised.revision());
            restoreWithin(reader, Choice.any(spans, random));
            if (spans.size() > 1) {
                world.count("continuous backup: a gap");
            }
        } catch (IOException failure) {
            fail("a restore fails: " + failure.getMessage());
        }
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
        if (hasAccurateClocks()) {
            var millis =
                    random.nextLong(
                            span.first().time().toEpochMilli(),
                            span.last().time().toEpochMilli() + 1);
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
                    contents.verifyLastingLeases("the restore of " + target, point);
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
