package io.balsa.server.kernel.watch;

import static io.balsa.verification.race.RaceCheck.check;
import static io.balsa.verification.race.RaceCheck.inParallel;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.watch.WatchHub.WatchLimits;
import io.balsa.server.kernel.watch.WatchStream.WatchClient;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;
import io.balsa.verification.race.CheckedLane;
import io.balsa.verification.race.StoreRaces;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// The hand-over from the apply thread to the hub, for [io.balsa.verification.race.RaceCheck].
public final class WatchRaces implements WatchClient {
    private final List<Long> revisions = new ArrayList<>();

    private WatchRaces() {}

    /// A watch gets a change once, although no later one wakes the hub.
    public static void delivery() {
        var store = StoreRaces.smallStore();
        var lane = new CheckedLane();
        var environment =
                new WatchHub.Environment(
                        lane::now,
                        new SplittableRandom(1),
                        task -> lane.lane("watches", task),
                        new DiskReads(store::pin, Runnable::run));
        var limits = new WatchLimits(1, Long.MAX_VALUE);
        var hub =
                new WatchHub(
                        store.changes(),
                        (_, _) -> new byte[0],
                        limits,
                        new Ledger(1 << 20),
                        1,
                        environment);
        var client = new WatchRaces();
        hub.open(client, "owner", "connection", _ -> null)
                .create(WatchOptions.of(KeyRange.ALL, 0), 0);
        lane.runDue();
        lane.wake();

        inParallel(lane::runDue, () -> StoreRaces.put(store, "a"));

        lane.runDue();
        check(client.revisions.equals(List.of(2L)), "an event is lost or repeated");
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void onCreated(long watchId, long revision) {}

    @Override
    public void onEvents(Watcher watcher, EventBatch events, long revision) {
        events.events().forEach(event -> revisions.add(event.revision()));
    }

    @Override
    public void onFailed(RequestFailure failure) {
        throw new AssertionError(failure);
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
