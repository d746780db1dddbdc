package io.balsa.server.service.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreContent;
import io.balsa.kv.store.model.Problem;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.backup.snapshot.KvHash;
import io.balsa.server.service.backup.snapshot.SnapshotWriter;
import io.balsa.server.service.pipeline.AuditEvent;
import io.balsa.server.service.pipeline.Call;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.request.NotAMember;
import io.balsa.server.service.request.PermissionCheck;
import io.balsa.server.service.request.RequestFailure;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/// Creates the requests that read the whole store: backups and checksums.
///
/// Each can take minutes, and pins a point-in-time view in memory. So each runs on a background
/// thread instead of a worker, and only one of a kind at a time.
public final class BackupRequests {
    private final BackupFactory factory;
    private final AtomicBoolean isDownloading = new AtomicBoolean();
    private final AtomicReference<CompletableFuture<?>> lastChecksum =
            new AtomicReference<>(completedFuture(null));

    public BackupRequests(BackupFactory factory) {
        this.factory = factory;
    }

    /// Where a backup is sent.
    public interface Download {
        /// Sends the whole backup. Called on a background thread, so it may block.
        void send(SnapshotWriter backup);

        /// The backup could not be written.
        void fail(Throwable failure);
    }

    /// Another download is in progress.
    public static final class BusyException extends Exception {
        private static final long serialVersionUID = 1;

        BusyException() {
            super(
                    "this member is already sending a snapshot: retry later, or use another member",
                    null,
                    false,
                    false);
        }
    }

    /// The checksum of the key-values up to `revision`, which members can compare.
    ///
    /// @param storeRevision the latest revision
    public record Checksum(int value, long revision, long compactedRevision, long storeRevision) {}

    /// Sends a backup. The request completes, and is audited, when the download begins.
    public Request<Boolean> download(Download download) {
        return Request.of(
                        call -> {
                            if (!isDownloading.compareAndSet(false, true)) {
                                throw new BusyException();
                            }
                            var content = content(call);
                            var _ =
                                    content.thenAcceptAsync(
                                                    found -> send(found, download),
                                                    call.runtime().background())
                                            .whenComplete((_, _) -> isDownloading.set(false));
                            return content.thenApply(_ -> true);
                        })
                .loggedAs(AuditEvent.change("download", "a backup"));
    }

    /// Without a quorum, falls back to this member's local state. The pipeline has ensured that the
    /// member is not still catching up. A removed member does not: its cluster has moved on.
    private CompletableFuture<StoreContent> content(Call call) {
        return content(call, Consistency.LINEARIZABLE)
                .exceptionallyCompose(failure ->
                        RequestFailure.problem(failure) == null
                                        && !NotAMember.isRemoved(factory.store().state())
                                ? content(call, Consistency.LOCAL)
                                : failedFuture(failure));
    }

    private CompletableFuture<StoreContent> content(Call call, Consistency consistency) {
        return factory.store().query(call, PermissionCheck.ROOT, KvStore::content, consistency);
    }

    private void send(StoreContent content, Download download) {
        try (var backup = factory.writer(content)) {
            download.send(backup);
        } catch (IOException | RuntimeException | Error failure) {
            download.fail(failure);
        }
    }

    /// Computes a checksum of this member's state. Fails with an [IOException] if the key-values
    /// cannot be sorted.
    ///
    /// @param revision 0 or less for the latest
    public Request<Checksum> checksum(long revision) {
        return Request.of(call -> {
            var done = new CompletableFuture<Boolean>();
            return lastChecksum
                    .getAndSet(done)
                    .thenApplyAsync(
                            _ -> checksum(call.await(content(call, Consistency.LOCAL)), revision),
                            call.runtime().background())
                    .whenComplete((_, _) -> done.complete(true));
        });
    }

    private Checksum checksum(StoreContent content, long requested) {
        var revision = requested <= 0 ? content.revision() : requested;
        if (revision > content.revision()) {
            throw new CompletionException(RequestFailure.of(Problem.FUTURE_REVISION));
        }
        if (revision < content.compactedRevision()) {
            throw new CompletionException(RequestFailure.of(Problem.COMPACTED));
        }
        try {
            var value = KvHash.of(content, revision, factory.sorting());
            return new Checksum(value, revision, content.compactedRevision(), content.revision());
        } catch (IOException failure) {
            throw new CompletionException(failure);
        }
    }

    /// Whether a backup is being sent.
    public boolean isDownloading() {
        return isDownloading.get();
    }
}
