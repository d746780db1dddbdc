package io.balsa.server.kernel.space;

import io.balsa.kv.store.files.Upkeep;
import io.balsa.raft.data.DiskUser;
import io.balsa.raft.spi.DiskSpace;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The revision files as the member's [DiskSpace] sees them. That decides how much the member may
/// write, and asks the [UpkeepTask] through this class to free space.
public final class RevisionSpace implements DiskUser {
    private final Upkeep files;
    private final Queue<CompletableFuture<Void>> requested = new ConcurrentLinkedQueue<>();
    private volatile Runnable wakeUpkeep = () -> {};
    private volatile boolean hasGarbage;

    /// The requests that preceded the current run of the upkeep. Confined to its lane.
    private final List<CompletableFuture<Void>> accepted = new ArrayList<>();

    public RevisionSpace(Upkeep files) {
        this.files = files;
    }

    @Override
    public Usage usage() {
        var unwrittenBytes = files.unwrittenBytes();
        return new Usage(files.statistics().bytes(), unwrittenBytes, hasGarbage);
    }

    @Override
    public CompletionStage<?> reclaim() {
        var request = new CompletableFuture<Void>();
        requested.add(request);
        wakeUpkeep.run();
        return request;
    }

    @Override
    public boolean isDamaged() {
        return files.isDamaged();
    }

    // ---- For the upkeep ----

    void onRequest(Runnable wake) {
        wakeUpkeep = wake;
    }

    /// Returns whether the garbage is new.
    boolean setGarbage(boolean isThere) {
        var isNew = isThere && !hasGarbage;
        hasGarbage = isThere;
        return isNew;
    }

    /// Call this before a run looks for garbage.
    void acceptRequests() {
        for (var request = requested.poll(); request != null; request = requested.poll()) {
            accepted.add(request);
        }
    }

    /// A run has found nothing more that it can free.
    void onReclaimed() {
        accepted.forEach(request -> request.complete(null));
        accepted.clear();
    }
}
