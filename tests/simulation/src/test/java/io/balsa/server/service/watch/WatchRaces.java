package io.balsa.server.service.watch;

import static io.balsa.verification.race.RaceCheck.check;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.verification.race.CheckedLanes;
import io.balsa.verification.race.StoreRaces;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// The hand-over from the apply thread to the hub, for [io.balsa.verification.race.RaceCheck].
public final class WatchRaces implements WatchClient {
    private final CompletableFuture<Long> created = new CompletableFuture<>();
    private final List<Long> revisions = new ArrayList<>();
    private final CompletableFuture<List<Long>> delivered = new CompletableFuture<>();

    private WatchRaces() {}

    /// A watch gets each change once and in order, although no later one wakes the hub.
    public static void delivery() {
        var store = StoreRaces.smallStore();
        var lanes = new CheckedLanes();
        var environment =
                new WatchHub.Environment(
                        lanes::now,
                        new SplittableRandom(1),
                        task -> lanes.lane("watches", task),
                        new DiskReads(store::pin, Runnable::run));
        var limits = new WatchLimits(1 << 20, 1, Long.MAX_VALUE);
        var hub = new WatchHub(store.changes(), (_, _) -> new byte[0], limits, 1, environment);
        var client = new WatchRaces();
        var _ = hub.failure().thenAccept(client.delivered::completeExceptionally);

        hub.open(client, "owner", "connection", _ -> null)
                .create(WatchOptions.of(KeyRange.ALL, 0), 0);
        client.created.join();
        StoreRaces.put(store, "a");
        StoreRaces.put(store, "b");

        check(client.delivered.join().equals(List.of(2L, 3L)), "events are lost or repeated");
        lanes.close();
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void onCreated(long watchId, long revision) {
        created.complete(revision);
    }

    @Override
    public void onEvents(Watcher watcher, EventBatch events, long revision) {
        events.events().forEach(event -> revisions.add(event.revision()));
        if (revisions.contains(3L)) {
            delivered.complete(revisions);
        }
    }

    @Override
    public void onFailed(RequestFailure failure) {
        delivered.completeExceptionally(failure);
    }

    @Override
    public void onRejected(String reason, long revision) {}

    @Override
    public void onProgress(long watchId, long revision) {}

    @Override
    public void onCancelled(long watchId, String reason, long revision) {}

    @Override
    public void onCompacted(long watchId, long compactedRevision) {}

    @Override
    public void onRequestDone() {}

    @Override
    public void onStopped() {}
}
