package io.balsa.cli.migrate;

import com.google.protobuf.ByteString;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.server.service.codec.EtcdMessages;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.LeaseCopy;
import io.balsa.wire.v1.ReplayRequest;
import io.grpc.Status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Writes etcd's revisions to the new cluster under the same numbers, many in one request. Every
/// request is idempotent.
///
/// Confined to one thread.
final class RevisionWriter {
    /// With its leases, a batch stays below the smallest limit for the size of a request.
    private static final int BATCH_BYTES = 256 << 10;

    private static final int BATCH_LEASES = 10_000;

    /// A revision with more bytes of deleted keys is written as the deletion of a range.
    private static final int DELETION_BYTES_MAX = 1 << 20;

    private final EtcdConnection target;
    private final CopiedLeases leases;
    private final List<KeyValue> batch = new ArrayList<>();
    private final List<Integer> subRevisions = new ArrayList<>();
    private long batchBytes;
    private long written;

    /// Whether the revisions that are being added are compacted in etcd.
    private boolean isCompacted;

    /// @param written the revision of the new cluster
    RevisionWriter(EtcdConnection target, CopiedLeases leases, long written) {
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
        var bytes = changes.stream().mapToLong(KeyValue::getSerializedSize).sum();
        if (batchBytes + bytes > BATCH_BYTES) {
            flush();
        }
        if (bytes <= DELETION_BYTES_MAX || !deleteAsRange(changes)) {
            batch.addAll(changes);
            batchBytes += bytes;
        }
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
        requireOwn(
                (response.getApplied() || attempts.get() > 1) && response.getRevision() == through);
        written = through;
        batch.clear();
        subRevisions.clear();
        batchBytes = 0;
    }

    private void requireOwn(boolean isOwnRevision) {
        if (!isOwnRevision) {
            throw CommandLineFailure.failed(
                            "another client has written to Balsa after revision " + written)
                    .hint(Migration.START_OVER);
        }
    }

    /// Returns false unless the changes delete all keys of a range, and nothing else.
    private boolean deleteAsRange(List<KeyValue> changes) {
        if (changes.stream().anyMatch(change -> change.getVersion() != 0)) {
            return false;
        }
        var order = ByteString.unsignedLexicographicalComparator();
        var keys = changes.stream().map(KeyValue::getKey).sorted(order).toList();
        var end = EtcdKeys.after(keys.getLast());
        var range =
                RangeRequest.newBuilder()
                        .setKey(keys.getFirst())
                        .setRangeEnd(end)
                        .setCountOnly(true)
                        .build();
        if (target.call(KVGrpc::newBlockingStub, all -> all.range(range)).getCount()
                != keys.size()) {
            return false;
        }
        var deletion =
                DeleteRangeRequest.newBuilder().setKey(keys.getFirst()).setRangeEnd(end).build();
        // No short attempts: it has no condition, so one that is abandoned could take effect later.
        var response =
                target.call(
                        KVGrpc::newBlockingStub,
                        all ->
                                all.withDeadlineAfter(EtcdConnection.CALL_TIME)
                                        .deleteRange(deletion));
        requireOwn(response.getHeader().getRevision() == changes.getFirst().getModRevision());
        written++;
        return true;
    }
}
