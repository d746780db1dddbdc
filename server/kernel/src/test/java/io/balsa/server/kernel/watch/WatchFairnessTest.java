package io.balsa.server.kernel.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Problem;
import io.balsa.server.kernel.runtime.IdleLane;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.watch.WatchHub.WatchLimits;
import io.balsa.server.kernel.watch.WatchStream.WatchClient;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/// One owner must not delay another. Time is virtual: each step of the hub, and each check of a
/// permission, takes a microsecond.
class WatchFairnessTest {
    private static final int MANY = 30_000;
    private static final long MICROSECOND = 1_000;
    private static final long DELAY_NANOS_MAX = 1_100_000;

    private final LoggedChanges changes = new LoggedChanges();
    private long now;
    private int encoded;
    private final WatchHub hub =
            new WatchHub(
                    changes.log(),
                    (_, _) -> encode(),
                    new WatchLimits(200_000, Long.MAX_VALUE / 2),
                    new Ledger(1 << 30),
                    4,
                    new WatchHub.Environment(
                            () -> now += MICROSECOND,
                            new SplittableRandom(1),
                            _ -> new IdleLane(),
                            new DiskReads(new KvStore()::pin, Runnable::run)));
    private final RecordingClient honest = new RecordingClient();
    private final RecordingClient hostile = new RecordingClient();
    private final WatchStream attack = open(hostile, "hostile");

    WatchFairnessTest() {
        open(honest, "honest").create(WatchOptions.of(KeyRange.of(Bytes.of("z")), 0), 0);
        hub.turn();
    }

    @ParameterizedTest
    @ValueSource(ints = {LoggedChanges.RECENT_CHANGES / 2, 500})
    void overlappingRangesAndLargeRevisionsDoNotDelayAnotherOwner(int keys) {
        for (var i = 0; i < keys; i++) {
            changes.put("k" + i);
        }
        create(i -> WatchOptions.of(new KeyRange(Bytes.of("a" + i), Bytes.of("l")), 0));
        now += 1_000_000_000; // It pays for those requests, or the deletion would wait for that.
        hostile.capacity = 2_000;
        changes.delete(KeyRange.prefix(Bytes.of("k")));

        for (var round = 0; round < 10; round++) {
            assertHonestIsServedPromptly();
        }
        assertThat(hostile.responses).isPositive();
    }

    @Test
    void identicalWatchesOnManyStreamsDoNotDelayAnotherOwner() {
        for (var i = 0; i < MANY; i++) {
            open(hostile, "hostile").create(WatchOptions.of(KeyRange.ALL, 0), 0);
        }
        assertHonestIsServedPromptly();
        awaitRequests(MANY);

        assertHonestIsServedPromptly();
    }

    @Test
    void watchesOfOldRevisionsAndTheirCompactionDoNotDelayAnotherOwner() {
        changes.put("a", 100);
        for (var i = 0; i < MANY; i++) {
            open(hostile, "hostile").create(WatchOptions.of(KeyRange.ALL, 2), 0);
        }
        assertHonestIsServedPromptly();

        changes.compact(changes.log().lastRevision());
        assertHonestIsServedPromptly();
    }

    @Test
    void requestsThatTouchEveryWatchOfAHugeStreamDoNotDelayAnotherOwner() {
        create(i -> WatchOptions.of(KeyRange.of(Bytes.of("k" + i)), 0));

        attack.requestProgress();
        assertHonestIsServedPromptly();
        while (!hostile.configured.getLast().startsWith("-1 progressed to")) {
            hub.turn();
        }

        attack.close();
        assertHonestIsServedPromptly();
        assertThat(hub.statistics().watches()).isBetween(2L, (long) MANY);
        while (hub.statistics().streams() > 1) {
            hub.turn();
        }
        assertThat(hub.statistics().watches()).isOne();
    }

    @Test
    void aBacklogGetsAQuarterOfTheTimeWhileOthersHaveWatches() {
        create(_ -> WatchOptions.of(KeyRange.of(Bytes.of("a")), 0));
        var start = now;
        var busy = 0L;

        while (now - start < 200_000_000) {
            changes.put("a");
            var before = now;
            var responses = hostile.responses;
            hub.turn();
            busy += hostile.responses > responses ? now - before : 0;
            now += 100 * MICROSECOND;
        }

        assertThat((double) busy / (now - start)).isBetween(0.2, 0.3);
    }

    @Test
    void aChangeCostsNothingForOwnersOfOtherKeys() {
        var clients = new ArrayList<RecordingClient>();
        for (var i = 0; i < 10_000; i++) {
            var keys = KeyRange.prefix(Bytes.of("user/%d/".formatted(i)));
            clients.add(new RecordingClient());
            open(clients.get(i), i).create(WatchOptions.of(keys, 0), 0);
        }
        for (var i = 0; i < 1_000; i++) {
            hub.turn();
        }
        changes.put("user/7/a");
        var start = now;

        hub.turn();

        assertThat(now - start).isLessThan(50 * MICROSECOND);
        assertThat(clients.get(7).shown(0)).hasSize(1);
    }

    @Test
    void ownersShareTheEncodingOfAnEvent() {
        attack.create(WatchOptions.of(KeyRange.ALL, 0), 0);
        awaitRequests(1);
        changes.put("z");

        hub.turn();

        assertThat(hostile.responses + honest.responses).isEqualTo(2);
        assertThat(encoded).isOne();
    }

    private void assertHonestIsServedPromptly() {
        for (var i = 0; i < 20; i++) {
            var start = now;
            hub.turn(); // The change comes just too late for this turn.
            var responses = honest.responses;
            changes.put("z");
            while (honest.responses == responses) {
                hub.turn();
            }
            assertThat(now - start).isLessThan(DELAY_NANOS_MAX);
            now += 1_000_000;
        }
    }

    private void create(IntFunction<WatchOptions> options) {
        for (var i = 0; i < MANY; i++) {
            attack.create(options.apply(i), 0);
        }
        awaitRequests(MANY);
    }

    private void awaitRequests(int count) {
        while (hostile.requestsDone < count) {
            hub.turn();
        }
    }

    private WatchStream open(WatchClient client, Object owner) {
        return hub.open(client, owner, owner, _ -> checkPermission());
    }

    private @Nullable Problem checkPermission() {
        now += MICROSECOND;
        return null;
    }

    private byte[] encode() {
        encoded++;
        return new byte[0];
    }
}
