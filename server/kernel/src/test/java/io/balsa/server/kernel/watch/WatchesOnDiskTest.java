package io.balsa.server.kernel.watch;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.kernel.runtime.IdleLane;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.watch.WatchHub.WatchLimits;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions.Filter;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Watches that need the disk. The test decides when the hub's reader threads run.
class WatchesOnDiskTest {
    private final LoggedChanges changes = new LoggedChanges();
    private final Queue<Runnable> reads = new ArrayDeque<>();
    private final AtomicLong now = new AtomicLong();
    private final WatchHub hub =
            new WatchHub(
                    changes.log(),
                    WatchesOnDiskTest::encode,
                    new WatchLimits(1_000, Long.MAX_VALUE / 2),
                    new Ledger(1 << 30),
                    1,
                    new WatchHub.Environment(
                            now::incrementAndGet,
                            new SplittableRandom(1),
                            _ -> new IdleLane(),
                            new DiskReads(changes::pin, reads::add)));

    @Test
    void aWatchThatWaitsForTheDiskDoesNotDelayOneOfTheSameOwner() {
        changes.put("a", 500);
        var behind = watch("a", 2);
        var current = watch("a", 0);
        settle();

        changes.put("a");
        settle();

        assertThat(current.shown(0)).hasSize(1);
        assertThat(behind.shown(0)).isEmpty();
        finishReads();
        assertThat(behind.shown(0)).hasSize(501);
        assertThat(changes.pins()).isZero();
    }

    /// The clock counts steps.
    @Test
    void theHubIsIdleWhileAllWatchesWaitForTheDisk() {
        watch("a", 0);
        settle();
        changes.put("a", 2_000);
        for (var i = 0; i < 20; i++) {
            watch("a", 2);
            settle();
        }

        var before = now.get();
        hub.turn();

        assertThat(reads).isNotEmpty();
        assertThat(now.get() - before).isOne();
    }

    @Test
    void theHubIsIdleWhileAWatchOfTheCompactedRevisionIsAheadOfThoseThatWait() {
        putAndEvict("a");
        watchWithPrevious("a");
        settle();
        changes.put("a", 3);
        settle();
        changes.compact(changes.log().lastRevision());
        var ahead = watch("a", changes.log().lastRevision());
        settle();

        var before = now.get();
        hub.turn();

        assertThat(reads).isNotEmpty();
        assertThat(now.get() - before).isOne();
        finishReads();
        assertThat(ahead.shown(0)).hasSize(1);
    }

    @Test
    void aWatchThatIsUpToDateFollowsABurstThroughTheFiles() {
        var client = watch("a", 0);
        settle();

        changes.put("a", 500);
        settle();

        assertThat(client.shown(0)).isEmpty();
        finishReads();
        assertThat(client.shown(0)).hasSize(500);
    }

    @Test
    void aDamagedRevisionFailsOnlyTheStreamsThatNeedIt() throws IOException {
        changes.put("a", 3_000);
        changes.damage(100);
        var needsIt = watch("a", 2);
        var later = watch("a", 1_500);
        finishReads();
        changes.put("a");
        finishReads();

        assertThat(needsIt.configured).endsWith("failed: VALUE_UNAVAILABLE");
        assertThat(needsIt.shown(0)).allMatch(change -> change.keyValue().modRevision() < 100);
        assertThat(later.shown(0)).hasSize(1_503);
        assertThat(hub.statistics().streams()).isOne();
        assertThat(changes.pins()).isZero();
    }

    @Test
    void aDamagedPreviousValueEndsItsStreamBeforeAnyLaterEventOrProgress() throws IOException {
        changes.put("a");
        changes.put("b", 3_000);
        changes.damage(2);
        var plain = watch("a", 0);
        var client = new RecordingClient();
        var stream = hub.open(client, "owner", client, _ -> null);
        stream.create(options("a", 0, true), 0);
        stream.create(options("b", 0, false), 0);
        settle();

        changes.put("a");
        changes.put("b");
        stream.requestProgress();
        finishReads();

        assertThat(client.configured).endsWith("failed: VALUE_UNAVAILABLE");
        assertThat(client.responses).isZero();
        assertThat(plain.shown(0)).hasSize(1);
    }

    @Test
    void aLostPreviousValueInALargeRevisionEndsOnlyTheWatchThatNeedsIt() {
        for (var key = 0; key < 3_000; key++) {
            changes.put("k" + key);
        }
        changes.lose(2_900);
        var client = new RecordingClient();
        var stream = hub.open(client, "owner", client, _ -> null);
        for (var previous : List.of(true, false)) {
            stream.create(
                    new WatchOptions(KeyRange.ALL, 0, Filter.NOTHING, previous, false, false), 0);
        }
        settle();

        changes.delete(KeyRange.ALL);
        finishReads();

        assertThat(client.configured).endsWith("0 compacted at 3003");
        assertThat(client.shown(1)).hasSize(3_000);
    }

    @Test
    void aPreviousValueThatIsNotCachedIsReadByAnotherThread() {
        putAndEvict("a");
        var cold = watchWithPrevious("a");
        var other = new RecordingClient();
        hub.open(other, "other", other, _ -> null).create(options("a", 0, false), 0);
        settle();

        changes.put("a");
        settle();

        assertThat(other.shown(0)).hasSize(1);
        assertThat(cold.shown(0)).isEmpty();
        assertThat(changes.diskReads()).isZero();
        reads.remove().run();
        settle();
        assertThat(cold.shown(0)).hasSize(1);
        assertThat(changes.diskReads()).isOne();
        assertThat(changes.pins()).isZero();
    }

    @Test
    void aWatchThatBeginsDuringThatReadMissesNothing() {
        putAndEvict("a", "b");
        var first = watchWithPrevious("a");
        settle();
        var revision = changes.log().lastRevision() + 1;
        changes.put("b");
        changes.put("a");
        settle();

        var late = new RecordingClient();
        hub.open(late, "owner", late, _ -> null).create(options("b", revision, true), 0);
        settle();
        reads.remove().run();
        settle();

        assertThat(changes.diskReads()).isOne();
        finishReads();
        assertThat(first.shown(0)).hasSize(1);
        assertThat(late.shown(0)).hasSize(1);
        assertThat(changes.diskReads()).isEqualTo(2);
    }

    @Test
    void aPreviousValueThatNoWatchWantsIsNotRead() {
        putAndEvict("a");
        watchWithPrevious("b");
        var plain = watch("a", 0);
        settle();

        changes.put("a");
        settle();

        assertThat(plain.shown(0)).hasSize(1);
        assertThat(changes.diskReads()).isZero();
    }

    /// Owners share encoded events.
    @Test
    void aKeyThatChangesTwiceInARevisionHasAnEventForEach() {
        changes.put("a");
        var client = watchWithPrevious("a");
        var other = new RecordingClient();
        hub.open(other, "other", other, _ -> null);
        settle();

        var deletion = new Operation.DeleteRange(KeyRange.ALL, false);
        var put = new Operation.Put(Bytes.of("a"), Bytes.of("new"), false);
        changes.commit(List.of(deletion, put));
        settle();

        var events = client.batches.getFirst().events();
        assertThat(events.stream().map(event -> new String(event.encoded(false), UTF_8)))
                .containsExactly("", "new");
        assertThat(events.stream().map(event -> new String(event.encoded(true), UTF_8)))
                .containsExactly("at 2.", "new");
    }

    private void putAndEvict(String... keys) {
        List.of(keys).forEach(changes::put);
        changes.put("filler", 1_000);
    }

    private RecordingClient watchWithPrevious(String key) {
        var client = new RecordingClient();
        hub.open(client, "owner", client, _ -> null).create(options(key, 0, true), 0);
        return client;
    }

    @Test
    void closingReleasesThePinsOfUnfinishedReads() {
        changes.put("a", 500);
        watch("a", 2);
        settle();
        assertThat(changes.pins()).isOne();

        hub.close();

        assertThat(changes.pins()).isZero();
    }

    private static byte[] encode(KeyChange change, boolean previous) {
        var value = change.keyValue().value();
        return (previous ? requireNonNull(change.previous()).value() : value).array();
    }

    private RecordingClient watch(String key, long startRevision) {
        var client = new RecordingClient();
        hub.open(client, "owner", client, _ -> null).create(options(key, startRevision, false), 0);
        return client;
    }

    private static WatchOptions options(String key, long startRevision, boolean previous) {
        return new WatchOptions(
                KeyRange.of(Bytes.of(key)), startRevision, Filter.NOTHING, previous, false, false);
    }

    private void settle() {
        for (var i = 0; i < 50; i++) {
            hub.turn();
        }
    }

    private void finishReads() {
        for (settle(); !reads.isEmpty(); settle()) {
            reads.remove().run();
        }
    }
}
