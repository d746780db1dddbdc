package io.balsa.server.kernel.snapshot;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.files.Pin;
import io.balsa.kv.store.model.Problem;
import io.balsa.raft.Consistency;
import io.balsa.raft.model.EntryId;
import io.balsa.server.kernel.pipeline.AuditEvent;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.snapshot.SnapshotFile.KvHash;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.wire.v1.Reason;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Creates the requests that read the whole store: backups and checksums.
///
/// Each can take minutes. Meanwhile it holds a point-in-time view of the index, and keeps the disk
/// space of compacted values from being freed. So each runs on a background thread instead of a
/// worker, and only one of a kind at a time.
public final class SnapshotRequests {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRequests.class);
    private static final int REPORTED_MAX = 10;

    private final SnapshotFactory factory;
    private final AtomicBoolean isDownloading = new AtomicBoolean();
    private final AtomicReference<CompletableFuture<?>> lastChecksum =
            new AtomicReference<>(completedFuture(null));

    /// The checksums that were last requested by revision. Only one request at a time uses it.
    private final NavigableMap<Long, Checksum> reported = new TreeMap<>();

    public SnapshotRequests(SnapshotFactory factory) {
        this.factory = factory;
    }

    /// Where a backup is sent.
    public interface Download {
        /// Sends the whole backup. Called on a background thread, so it may block.
        void send(SnapshotWriter backup) throws IOException;

        /// The backup could not be written.
        void fail(Throwable failure);
    }

    /// The checksum of the key-values up to `revision`, which members can compare.
    ///
    /// @param storeRevision the latest revision
    public record Checksum(int value, long revision, long compactedRevision, long storeRevision) {
        private Checksum at(long laterStoreRevision) {
            return new Checksum(value, revision, compactedRevision, laterStoreRevision);
        }
    }

    /// Sends a backup. The request completes, and is audited, when the download begins.
    public Request<Boolean> download(Download download) {
        return Request.of(
                        call -> {
                            if (!isDownloading.compareAndSet(false, true)) {
                                throw RequestFailure.rejected(
                                        Reason.OVERLOADED,
                                        "this member is already sending a snapshot:"
                                                + " retry later, or use another member");
                            }
                            return start(call, download);
                        })
                .loggedAs(AuditEvent.change("download", "a backup"));
    }

    private CompletableFuture<Boolean> start(Call call, Download download) {
        var pin = factory.pins().get();
        var view = completedFuture(call).thenCompose(this::content);
        var _ =
                view.thenAcceptAsync(
                                content -> send(call, content, download),
                                call.runtime().background())
                        .whenComplete((_, _) -> {
                            pin.close();
                            isDownloading.set(false);
                        });
        return view.thenApply(_ -> true);
    }

    /// Without a quorum, falls back to this member's local state, as etcd does. The pipeline has
    /// ensured that the member is not still catching up. A member that is removed or has stepped
    /// aside does not: its cluster has moved on.
    private CompletableFuture<StoreContent> content(Call call) {
        return content(call, Consistency.LINEARIZABLE)
                .exceptionallyCompose(failure ->
                        RequestFailure.problem(failure) == null
                                        && factory.store().refusal() == null
                                        && !NotAMember.isRemoved(factory.store().state())
                                ? staleContent(call)
                                : failedFuture(failure));
    }

    private CompletableFuture<StoreContent> staleContent(Call call) {
        LOG.warn("sending a snapshot without a quorum: it may lack acknowledged writes");
        return content(call, Consistency.LOCAL);
    }

    private CompletableFuture<StoreContent> content(Call call, Consistency consistency) {
        return factory.store().query(call, PermissionCheck.ROOT, KvStore::content, consistency);
    }

    private void send(Call call, StoreContent content, Download download) {
        try {
            var scan = new PacedScan("a backup for a client", call.runtime(), call::isCancelled);
            download.send(factory.writer(content, scan));
        } catch (IOException | RuntimeException | Error failure) {
            download.fail(failure);
        }
    }

    /// Computes a checksum of this member's state. Fails if a revision file is damaged.
    ///
    /// @param revision 0 or less for the latest
    public Request<Checksum> checksum(long revision) {
        return Request.of(call -> {
            var done = new CompletableFuture<Boolean>();
            return lastChecksum
                    .getAndSet(done)
                    .thenApplyAsync(_ -> checksum(call, revision), call.runtime().background())
                    .whenComplete((_, _) -> done.complete(true));
        });
    }

    private Checksum checksum(Call call, long revision) {
        try (var _ = factory.pins().get()) {
            var content = call.await(content(call, Consistency.LOCAL));
            var before = reported.get(revision);
            if (before != null && revision == content.compactedRevision()) {
                return before.at(content.revision());
            }
            var checksum =
                    checksum(
                            content,
                            revision,
                            new PacedScan(
                                    "the store for HashKV", call.runtime(), call::isCancelled));
            if (revision > 0) {
                remember(checksum);
            }
            return checksum;
        }
    }

    /// In etcd, compacting to a revision does not change its checksum, because each compaction
    /// hashes the whole store first. Keeping what was reported shows the same without that cost.
    private void remember(Checksum checksum) {
        reported.put(checksum.revision(), checksum);
        if (reported.size() > REPORTED_MAX) {
            reported.pollFirstEntry();
        }
    }

    private static Checksum checksum(StoreContent content, long requested, PacedScan scan) {
        var revision = requested <= 0 ? content.revision() : requested;
        if (revision > content.revision()) {
            throw new CompletionException(RequestFailure.of(Problem.FUTURE_REVISION));
        }
        if (revision < content.compactedRevision()) {
            throw new CompletionException(RequestFailure.of(Problem.COMPACTED));
        }
        try {
            var value = KvHash.of(content, revision, scan);
            return new Checksum(value, revision, content.compactedRevision(), content.revision());
        } catch (IOException failure) {
            throw new CompletionException(failure);
        }
    }

    /// Whether a backup is being sent.
    public boolean isDownloading() {
        return isDownloading.get();
    }

    /// Creates the backups of one store.
    ///
    /// @param cluster the cluster id, which is recorded in backups
    /// @param pins see [KvStore#pin]
    public record SnapshotFactory(ReplicatedStore store, long cluster, Supplier<Pin> pins) {
        /// Prepares a backup of a view that is younger than a held pin. It blocks on disk I/O.
        SnapshotWriter writer(StoreContent content, Progress progress) throws IOException {
            var state = store.state();
            var last = new EntryId(state.term(), state.appliedIndex());
            return new SnapshotWriter(content, cluster, last, progress);
        }
    }
}
