package io.balsa.cli.migrate;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.AlarmRequest.AlarmAction;
import io.balsa.wire.etcd.AlarmType;
import io.balsa.wire.etcd.HashKVRequest;
import io.balsa.wire.etcd.HashKVResponse;
import io.balsa.wire.etcd.MaintenanceGrpc;

import java.time.Duration;
import java.util.function.Consumer;

/// Replicates etcd's writes, revision by revision, to a new cluster that was restored from an etcd
/// snapshot, until clients switch over.
///
/// The new cluster's revision is the only progress marker, so a migration can be interrupted and
/// resumed.
final class Migration {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(5);

    private final EtcdConnection etcd;
    private final EtcdConnection balsa;
    private final RevisionWriter writer;
    private final CopiedLeases leases;
    private final Consumer<String> report;

    /// @param report receives progress messages
    Migration(EtcdConnection etcd, EtcdConnection balsa, Consumer<String> report) {
        this.etcd = etcd;
        this.balsa = balsa;
        this.writer = new RevisionWriter(balsa);
        this.leases = new CopiedLeases(etcd, balsa);
        this.report = report;
    }

    /// Compares the clusters, and reports what will not be copied.
    ///
    /// @throws CommandLineFailure if the new cluster was not restored from a snapshot of etcd
    void check() {
        var version = etcd.status().getVersion();
        var there = etcd.revision();
        var here = balsa.revision();
        report.accept("etcd %s is at revision %d, Balsa at %d".formatted(version, there, here));
        if (here > there || (here == 1 && there > 1) || differ(here)) {
            throw CommandLineFailure.failed(
                    "Balsa's data differs from etcd's at revision %d. Start from a snapshot of"
                                    .formatted(here)
                            + " etcd: `etcdctl snapshot save`, then `balsa snapshot restore"
                            + " --keep-revisions` for each member");
        }
        report.accept(
                "not copied: members and their settings, alarms, and changes to"
                        + " users and roles since the snapshot");
    }

    /// Whether the clusters differ at a revision. If they were compacted at different revisions,
    /// their hashes are not comparable, and they count as equal.
    private boolean differ(long revision) {
        var there = hash(etcd, revision);
        var here = hash(balsa, revision);
        return there.getCompactRevision() == here.getCompactRevision()
                && there.getHash() != here.getHash();
    }

    private static HashKVResponse hash(EtcdConnection cluster, long revision) {
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        return cluster.call(MaintenanceGrpc::newBlockingStub, stub -> stub.hashKV(request));
    }

    /// Copies changes until the thread is interrupted, or, if `isSwitch`, until Balsa has them all
    /// and etcd rejects further ones.
    void run(boolean isSwitch) throws InterruptedException {
        leases.read();
        var done = balsa.revision();
        var feed = new ChangeFeed(etcd, done + 1);
        var hasCaughtUp = false;
        var switchStart = 0L;
        var lastReport = System.nanoTime();
        while (true) {
            var changes = feed.poll(POLL_TIMEOUT);
            leases.renew();
            if (!changes.isEmpty()) {
                changes.forEach(change -> leases.copy(change.getKv().getLease()));
                writer.write(changes);
                done = changes.getFirst().getKv().getModRevision();
                if (!hasCaughtUp && System.nanoTime() - lastReport > BETWEEN_REPORTS.toNanos()) {
                    lastReport = System.nanoTime();
                    report.accept("at revision %d of %d".formatted(done, etcd.revision()));
                }
            } else if (etcd.revision() == done) {
                if (!hasCaughtUp) {
                    report.accept("Balsa has caught up to revision %d".formatted(done));
                    hasCaughtUp = true;
                }
                if (isSwitch && switchStart != 0) {
                    finish(done, switchStart);
                    return;
                }
                if (isSwitch) {
                    switchStart = System.nanoTime();
                    rejectPuts();
                }
            }
        }
    }

    /// Raises the NOSPACE alarm, so that etcd rejects puts.
    private void rejectPuts() {
        var member = etcd.status().getHeader().getMemberId();
        var alarm =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.ACTIVATE)
                        .setMemberID(member)
                        .setAlarm(AlarmType.NOSPACE)
                        .build();
        etcd.call(MaintenanceGrpc::newBlockingStub, stub -> stub.alarm(alarm));
        report.accept("etcd now rejects puts (to roll back, run `etcdctl alarm disarm`)");
    }

    private void finish(long revision, long start) {
        leases.finish();
        if (differ(revision)) {
            throw CommandLineFailure.failed(
                    ("Balsa and etcd differ at revision %d. Keep using etcd: `etcdctl"
                                    + " alarm disarm`")
                            .formatted(revision));
        }
        report.accept(
                ("Balsa has all of etcd's data, including %d leases, after %d ms."
                                + " Switch the clients over now")
                        .formatted(
                                leases.count(),
                                Duration.ofNanos(System.nanoTime() - start).toMillis()));
    }
}
