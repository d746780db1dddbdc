package io.balsa.cli.migrate;

import static java.util.stream.Collectors.toSet;

import com.google.protobuf.ByteString;

import io.balsa.cli.migrate.EtcdConnection.EtcdKeys;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.LeaseCopy;
import io.balsa.wire.v1.ReplayRequest;
import io.grpc.Status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/// Writes etcd's revisions to the new cluster under the same numbers, many in one request. Every
/// request is idempotent.
///
/// Confined to one thread.
final class ReplayWriter {
    /// With its leases, a batch stays below the smallest limit for the size of a request.
    private static final int BATCH_BYTES = 256 << 10;

    private static final int BATCH_LEASES = 10_000;

    /// In a large revision, a range takes the place of more bytes of deleted keys than this.
    private static final int DELETION_BYTES_MAX = 1 << 10;

    private static final Comparator<ByteString> KEY_ORDER =
            ByteString.unsignedLexicographicalComparator();

    private final EtcdConnection target;
    private final CopiedLeases leases;
    private final BooleanSupplier mayHaveGaps;
    private final List<KeyValue> batch = new ArrayList<>();
    private final List<Integer> subRevisions = new ArrayList<>();
    private long batchBytes;
    private long written;

    /// Whether the revisions that are being added are compacted in etcd.
    private boolean isCompacted;

    /// @param written the revision of the new cluster
    /// @param mayHaveGaps whether the source may have skipped revisions, which only Balsa does
    ReplayWriter(
            EtcdConnection target, CopiedLeases leases, long written, BooleanSupplier mayHaveGaps) {
        this.mayHaveGaps = mayHaveGaps;
        this.target = target;
        this.leases = leases;
        this.written = written;
    }

    /// Fails unless the target accepts revisions. Changes nothing.
    void requireBalsa() {
        try {
            write(written, List.of());
        } catch (CommandLineFailure failure) {
            if (Status.fromThrowable(failure).getCode() != Status.Code.UNIMPLEMENTED) {
                throw failure;
            }
            throw CommandLineFailure.failed("--endpoints is not a Balsa cluster", failure)
                    .hint("Pass the members of etcd as --from, and those of Balsa as --endpoints.");
        }
    }

    /// The last revision that was added.
    long revision() {
        return batch.isEmpty() ? written : batch.getLast().getModRevision();
    }

    /// Adds the changes of the next revision.
    ///
    /// @throws CommandLineFailure if another client has written to the new cluster
    void add(List<KeyValue> changes) {
        var next = revision() + 1;
        if (!isCompacted
                && changes.getFirst().getModRevision() > next
                && !mayHaveGaps.getAsBoolean()) {
            throw CommandLineFailure.failed("etcd has not sent revision " + next)
                    .hint(Migration.START_OVER);
        }
        var bytes = bytes(changes);
        if (batchBytes + bytes > BATCH_BYTES) {
            flush();
        }
        batch.addAll(bytes <= BATCH_BYTES ? changes : withRanges(changes));
        batchBytes += bytes;
    }

    /// Adds what is left of a revision that etcd has compacted. Revisions may be missing.
    void addCompacted(List<io.balsa.kv.store.model.KeyValue> survivors) {
        isCompacted = true;
        add(survivors.stream().map(EtcdMessages::keyValue).toList());
        survivors.forEach(survivor -> subRevisions.add(survivor.subRevision()));
    }

    /// Ends the compacted revisions, at the one at which etcd is compacted.
    void endCompacted(long compacted) {
        isCompacted = true;
        write(compacted, leases.missingFor(batch));
        isCompacted = false;
    }

    /// Writes the revisions that were added.
    void flush() {
        if (!batch.isEmpty()) {
            write(revision(), leases.missingFor(batch));
        }
    }

    /// See [CopiedLeases#reconcile].
    void reconcileLeases(Duration grace) {
        flush();
        var updates = leases.reconcile(grace);
        for (var i = 0; i < updates.size(); i += BATCH_LEASES) {
            write(written, updates.subList(i, Math.min(i + BATCH_LEASES, updates.size())));
        }
    }

    private void write(long through, List<LeaseCopy> copies) {
        var request =
                ReplayRequest.newBuilder()
                        .setAfter(written)
                        .setThrough(through)
                        .setCompacted(isCompacted)
                        .addAllLeases(copies)
                        .addAllChanges(batch)
                        .addAllSubRevisions(subRevisions)
                        .build();
        var attempts = new AtomicInteger();
        var response =
                target.call(
                        KVServiceGrpc::newBlockingStub,
                        keys -> {
                            attempts.incrementAndGet();
                            return keys.replay(request);
                        });
        // An earlier attempt may have been applied.
        if ((!response.getApplied() && attempts.get() == 1) || response.getRevision() != through) {
            throw CommandLineFailure.failed(
                            "another client has written to Balsa after revision " + written)
                    .hint(Migration.START_OVER);
        }
        written = through;
        batch.clear();
        subRevisions.clear();
        batchBytes = 0;
    }

    /// Only deletions make a revision larger than a request: those of ranges, or of a lease's keys.
    /// The target must be at the revision before.
    private List<KeyValue> withRanges(List<KeyValue> changes) {
        var putKeys =
                changes.stream()
                        .filter(change -> change.getVersion() != 0)
                        .map(KeyValue::getKey)
                        .collect(toSet());
        var shortened = new ArrayList<KeyValue>();
        var run = new ArrayList<KeyValue>();
        for (var change : changes) {
            var isWritten = putKeys.contains(change.getKey());
            if (!run.isEmpty()
                    && (isWritten
                            || KEY_ORDER.compare(run.getLast().getKey(), change.getKey()) > 0)) {
                addDeletions(run, shortened);
                run.clear();
            }
            (isWritten ? shortened : run).add(change);
        }
        addDeletions(run, shortened);
        return shortened;
    }

    /// @param run deletions in key order
    private void addDeletions(List<KeyValue> run, List<KeyValue> shortened) {
        if (run.size() < 2 || bytes(run) <= DELETION_BYTES_MAX) {
            shortened.addAll(run);
            return;
        }
        var range = run.getFirst().toBuilder().setValue(EtcdKeys.after(run.getLast().getKey()));
        var request =
                RangeRequest.newBuilder()
                        .setKey(range.getKey())
                        .setRangeEnd(range.getValue())
                        .setKeysOnly(true)
                        .setLimit(1)
                        .build();
        var found = target.call(KVGrpc::newBlockingStub, all -> all.range(request));
        if (found.getCount() == run.size()) {
            shortened.add(range.build());
        } else if (found.getCount() > 0 && isLeaseOfExactly(found.getKvs(0).getLease(), run)) {
            shortened.add(range.setLease(found.getKvs(0).getLease()).build());
        } else {
            addDeletions(run.subList(0, run.size() / 2), shortened);
            addDeletions(run.subList(run.size() / 2, run.size()), shortened);
        }
    }

    /// Whether these are the keys of the lease from the first to the last of them.
    private boolean isLeaseOfExactly(long lease, List<KeyValue> run) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
        var keys = run.stream().map(KeyValue::getKey).toList();
        return lease != 0
                && target
                        .call(LeaseGrpc::newBlockingStub, stub -> stub.leaseTimeToLive(request))
                        .getKeysList()
                        .stream()
                        .filter(key -> KEY_ORDER.compare(key, keys.getFirst()) >= 0)
                        .filter(key -> KEY_ORDER.compare(key, keys.getLast()) <= 0)
                        .sorted(KEY_ORDER)
                        .toList()
                        .equals(keys);
    }

    private static long bytes(List<KeyValue> changes) {
        return changes.stream().mapToLong(KeyValue::getSerializedSize).sum();
    }
}
