package io.balsa.server.kernel.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.server.kernel.runtime.IdleLane;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.watch.WatchHub.WatchLimits;
import io.balsa.server.kernel.watch.WatchStream.WatchClient;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions.Filter;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/// Runs the hub on the test's thread, one turn at a time.
@Order(1) // Slow classes start first.
class WatchHubTest {
    private Ledger ledger = new Ledger(1 << 30);
    private final LoggedChanges changes = new LoggedChanges();
    private final KeyChangeLog log = changes.log();
    private final WatchHub hub = hub(limits(1_000));
    private final RecordingClient client = new RecordingClient();
    private @Nullable Problem denial;
    private final WatchStream stream = hub.open(client, "owner", "connection", _ -> denial);

    private WatchHub hub(WatchLimits limits) {
        return hub(log, limits, 1, Runnable::run);
    }

    /// @param stepNanos how long each step takes
    private WatchHub hub(KeyChangeLog log, WatchLimits limits, long stepNanos, Executor readers) {
        var now = new AtomicLong();
        return new WatchHub(
                log,
                (_, _) -> new byte[0],
                limits,
                ledger,
                1,
                new WatchHub.Environment(
                        () -> now.addAndGet(stepNanos),
                        new SplittableRandom(1),
                        _ -> new IdleLane(),
                        new DiskReads(new KvStore()::pin, readers)));
    }

    private WeakReference<WatchClient> openForOtherOwner() {
        var otherClient = new RecordingClient();
        hub.open(otherClient, "other-owner", "connection", _ -> null)
                .create(
                        new WatchOptions(KeyRange.ALL, 0, Filter.EVERYTHING, false, false, false),
                        1);
        return new WeakReference<>(otherClient);
    }

    /// A removed member may run for days while clients keep retrying it.
    @Test
    void retainsNothingForClientsThatArriveAfterClose() {
        hub.close();

        var otherClient = openForOtherOwner();

        for (var i = 0; i < 10 && !otherClient.refersTo(null); i++) {
            System.gc();
        }
        assertThat(otherClient.get()).isNull();
    }

    @Test
    void sendsNewChanges() {
        changes.put("a");
        stream.create(watch("a", 0), 0);
        settle();
        changes.put("a");
        changes.put("b");
        changes.delete("a");
        settle();

        assertThat(client.configured).containsExactly("0 created at 2");
        assertThat(revisions(0)).containsExactly(3L, 5L);
        var deletion = client.shown(0).getLast();
        assertThat(deletion.isDelete()).isTrue();
        assertThat(deletion.previous()).isNotNull();
    }

    @Test
    void readsTheEventsOfALargeRevisionOnlyAsTheyAreSent() {
        for (var key = 10_000; key < 15_000; key++) {
            changes.put("k" + key);
        }
        stream.create(WatchOptions.of(KeyRange.prefix(Bytes.of("k")), 0), 1);
        stream.create(watch("k12345", 0), 2);
        stream.create(watch("other", 0), 3);
        settle();

        changes.delete(KeyRange.ALL);
        settle();

        assertThat(client.shown(1)).hasSize(5_000).isEqualTo(changes.all().getLast().list());
        assertThat(client.shown(2)).containsExactly(client.shown(1).get(2_345));
        assertThat(client.shown(3)).isEmpty();
        assertThat(client.batches)
                .extracting(batch -> batch.isLarge(false))
                .containsExactly(true, false);
    }

    @Test
    void replaysFromAStartRevision() {
        changes.put("a", 5_000);
        stream.create(watch("a", 3), 0);
        settle();
        changes.put("a");
        settle();

        assertThat(revisions(0)).containsExactlyElementsOf(range(3, 5_002));
        assertThat(client.responses).isLessThan(20);
    }

    @Test
    void aWatchFromTheBeginningOfAnEmptyStoreIsUpToDate() {
        stream.create(watch("a", 1), 0);
        settle();
        assertThat(hub.statistics().behind()).isZero();
        changes.put("a");
        settle();
        assertThat(revisions(0)).containsExactly(2L);
    }

    @Test
    void sendsNothingBeforeAFutureStartRevision() {
        stream.create(watch("a", 4), 0);
        changes.put("a", 2);
        settle();
        changes.put("a", 3);
        settle();

        assertThat(revisions(0)).containsExactly(4L, 5L, 6L);
    }

    @Test
    void omitsFilteredEvents() {
        var all = KeyRange.ALL;
        stream.create(new WatchOptions(all, 0, Filter.PUTS, false, false, false), 1);
        stream.create(new WatchOptions(all, 0, Filter.DELETES, false, false, false), 2);
        stream.create(new WatchOptions(all, 0, Filter.EVERYTHING, false, false, false), 3);
        settle();
        changes.put("a");
        changes.delete("a");
        settle();

        assertThat(revisions(1)).containsExactly(3L);
        assertThat(revisions(2)).containsExactly(2L);
        assertThat(revisions(3)).isEmpty();
    }

    @Test
    void buffersNothingForASlowClientAndResumesWhereItPaused() {
        stream.create(watch("a", 0), 0);
        settle();
        client.capacity = 1;
        changes.put("a");
        settle();
        changes.put("a", 10);
        settle();
        assertThat(revisions(0)).containsExactly(2L);
        assertThat(hub.statistics().behind()).isEqualTo(1);

        client.capacity = 100;
        stream.resume();
        settle();
        changes.put("a");
        settle();

        assertThat(revisions(0)).containsExactlyElementsOf(range(2, 13));
        assertThat(hub.statistics().behind()).isZero();
    }

    @Test
    void cancelsAWatchWhoseNextChangesAreCompacted() {
        changes.put("a", 9);
        changes.compact(5);
        stream.create(watch("a", 4), 0);
        stream.create(watch("a", 5), 0);
        stream.create(watch("a", 0), 0);
        settle();

        assertThat(client.configured)
                .contains("0 created at 10", "0 compacted at 5")
                .doesNotContain("1 compacted at 5");
        assertThat(revisions(1)).containsExactlyElementsOf(range(5, 10));
        assertThat(hub.statistics().watches()).isEqualTo(2);
    }

    /// A follower may apply a compaction together with the writes before it.
    @Test
    void aCompactionCancelsNoWatchThatWasUpToDate() {
        stream.create(watch("a", 0), 0);
        stream.create(watch("other", 0), 0);
        settle();

        changes.put("a", 3);
        changes.compact(4);
        stream.create(watch("a", 2), 0);
        settle();

        assertThat(revisions(0)).containsExactly(2L, 3L, 4L);
        assertThat(client.configured).endsWith("2 created at 4", "2 compacted at 4").hasSize(4);
    }

    @Test
    void cancelsASlowWatchThatACompactionOvertakes() {
        stream.create(watch("a", 0), 0);
        settle();
        client.capacity = 0;
        changes.put("a", 5);
        settle();
        changes.compact(4);
        client.capacity = 1;
        stream.resume();
        settle();

        assertThat(client.configured).containsExactly("0 created at 1", "0 compacted at 4");
        assertThat(hub.statistics().behind()).isZero();
    }

    @Test
    void continuesAfterASnapshotThatHasTheChanges() throws IOException {
        stream.create(watch("a", 2), 0);
        changes.put("a", 3);
        settle();
        var other = new LoggedChanges();
        other.put("a", 8);
        changes.installSnapshotOf(other);
        settle();

        assertThat(revisions(0)).containsExactlyElementsOf(range(2, 9));
    }

    @Test
    void cancelsWatchesWhoseChangesASnapshotLacks() throws IOException {
        stream.create(watch("a", 0), 0);
        stream.create(watch("a", 8), 0);
        settle();
        var other = new LoggedChanges();
        other.put("a", 8);
        other.compact(7);
        changes.installSnapshotOf(other);
        settle();

        assertThat(client.configured)
                .contains("0 compacted at 7")
                .doesNotContain("1 compacted at 7");
        assertThat(revisions(1)).containsExactly(8L, 9L);
    }

    @Test
    void reportsProgressOnceAllWatchesHaveCaughtUp() {
        changes.put("a", 5);
        client.capacity = 0;
        stream.create(watch("a", 2), 0);
        stream.create(watch("b", 0), 0);
        stream.requestProgress();
        settle();
        assertThat(client.configured).containsExactly("0 created at 6", "1 created at 6");

        client.capacity = 1;
        stream.resume();
        settle();
        assertThat(client.configured).endsWith("-1 progressed to 6").hasSize(3);
    }

    @Test
    void assignsIdsAndRejectsInvalidWatches() {
        stream.create(watch("a", 0), 1);
        stream.create(watch("a", 0), 0);
        stream.create(watch("a", 0), 0);
        stream.create(watch("a", 0), 1);
        stream.create(WatchOptions.of(new KeyRange(Bytes.of("b"), Bytes.of("a")), 0), 0);
        stream.cancel(2);
        stream.cancel(77);
        settle();

        assertThat(client.configured)
                .containsExactly(
                        "1 created at 1",
                        "0 created at 1",
                        "2 created at 1",
                        "rejected: mvcc: duplicate watch ID provided on the WatchStream",
                        "rejected: mvcc: watcher range is empty",
                        "2 cancelled");
        assertThat(client.requestsDone).isEqualTo(7);
    }

    @Test
    void rejectsInOrderWithOtherRequests() {
        stream.create(watch("a", 0), 0);
        stream.reject(Problem.PERMISSION_DENIED);
        stream.cancel(0);
        settle();

        assertThat(client.configured)
                .containsExactly(
                        "0 created at 1",
                        "rejected: rpc error: code = PermissionDenied desc ="
                                + " etcdserver: permission denied",
                        "0 cancelled");
        assertThat(client.requestsDone).isEqualTo(3);
    }

    @Test
    void aWatchThatLostItsPermissionEndsInsteadOfGettingEvents() {
        stream.create(watch("a", 0), 0);
        settle();
        denial = Problem.PERMISSION_DENIED;
        changes.put("a");
        settle();

        assertThat(client.responses).isZero();
        assertThat(client.configured.getLast()).contains("0 cancelled", "permission denied");
    }

    @Test
    void aWatchThatLostItsPermissionEndsBeforeRequestedProgress() {
        stream.create(watch("a", 0), 0);
        settle();
        denial = Problem.PERMISSION_DENIED;
        stream.requestProgress();
        settle();

        assertThat(client.configured.get(1)).contains("0 cancelled", "permission denied");
    }

    @Test
    void regularProgressIncludesOtherKeysAndEndsWithThePermission() {
        var talkative = hub(new WatchLimits(10, 100));
        var options = new WatchOptions(watch("a", 0).keys(), 0, Filter.NOTHING, false, true, false);
        talkative.open(client, "owner", "connection", _ -> denial).create(options, 0);
        talkative.turn();
        changes.put("b", 3);
        while (client.configured.size() < 2) {
            talkative.turn();
        }
        denial = Problem.PERMISSION_DENIED;
        while (client.configured.size() < 3) {
            talkative.turn();
        }

        assertThat(client.configured.get(1)).isEqualTo("0 progressed to 4");
        assertThat(client.configured.get(2)).contains("0 cancelled", "permission denied");
    }

    @Test
    void progressWaitsForTheRevisionAtWhichAWatchBegins() {
        stream.create(watch("a", 4), 0);
        stream.requestProgress();
        settle();
        assertThat(client.configured).hasSize(1);

        changes.put("z", 2);
        settle();
        assertThat(client.configured).endsWith("-1 progressed to 3");
    }

    @Test
    void limitsTheWatchesOfAConnection() {
        var strict = hub(limits(2));
        var first = strict.open(client, "owner", "connection", _ -> null);
        for (var i = 0; i < 3; i++) {
            first.create(watch("a", 0), 0);
        }
        strict.turn();
        assertThat(client.configured.getLast()).contains("has 2 watches, and may not have more");

        first.close();
        strict.open(client, "owner", "connection", _ -> null).create(watch("a", 0), 0);
        strict.turn();
        assertThat(client.configured.getLast()).isEqualTo("0 created at 1");
        assertThat(strict.statistics().watches()).isOne();
    }

    @Test
    void ownersShareTheMemoryForWatches() {
        ledger = new Ledger(300 * Watcher.bytes(watch("a", 0)));
        var strict = hub(limits(1_000));
        var totals = new ArrayList<Long>();
        for (var owner = 0; owner < 3; owner++) {
            for (var connection = 0; connection < 200; connection++) {
                strict.open(client, owner, connection, _ -> null).create(watch("a", 0), 0);
            }
            strict.turn();
            totals.add(strict.statistics().watches());
        }

        assertThat(totals).containsExactly(82L, 90L, 93L);
        assertThat(client.configured.getLast())
                .contains("the watches of this client exceed its share");
    }

    /// Watches of several owners start and pause while the store is written, reads of the disk
    /// finish in any order, and slices end after any step. Each sees all changes of its keys once,
    /// in order.
    @Test
    void everyWatchSeesEveryChangeOfItsKeysOnceAndInOrder() {
        for (var seed = 0; seed < 40; seed++) {
            new RandomWatches(seed).run();
        }
    }

    private static WatchLimits limits(int ofConnection) {
        return new WatchLimits(ofConnection, Long.MAX_VALUE / 2);
    }

    private void settle() {
        for (var i = 0; i < 50; i++) {
            hub.turn();
        }
    }

    private static WatchOptions watch(String key, long startRevision) {
        return WatchOptions.of(KeyRange.of(Bytes.of(key)), startRevision);
    }

    private List<Long> revisions(long watchId) {
        return client.shown(watchId).stream()
                .map(change -> change.keyValue().modRevision())
                .toList();
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    private final class RandomWatches {
        private final SplittableRandom random;
        private final LoggedChanges changes = new LoggedChanges();
        private final WatchHub hub;
        private final RecordingClient client = new RecordingClient();
        private final List<WatchStream> streams = new ArrayList<>();
        private final Map<Long, WatchOptions> watches = new HashMap<>();
        private final List<Runnable> reads = new ArrayList<>();
        private long nextId = 1;

        RandomWatches(int seed) {
            random = new SplittableRandom(seed);
            hub = hub(changes.log(), limits(1_000), 1L << random.nextInt(20), reads::add);
            var owners = random.nextInt(1, 20);
            for (var i = 0; i < 20; i++) {
                streams.add(hub.open(client, i % owners, i, _ -> null));
            }
        }

        void run() {
            for (var i = 0; i < 600; i++) {
                switch (random.nextInt(12)) {
                    case 0 -> create();
                    case 1 -> client.capacity = random.nextInt(20);
                    case 2 -> {
                        client.capacity = 100;
                        streams.forEach(WatchStream::resume);
                    }
                    case 3 -> changes.put(key(), random.nextInt(80));
                    case 4 -> changes.delete(KeyRange.prefix(Bytes.of(key())));
                    case 5, 6 -> hub.turn();
                    case 7 -> finishAnyRead();
                    default -> changes.put(key());
                }
                if (random.nextInt(120) == 0) {
                    writeLargeRevision();
                }
            }
            client.capacity = Integer.MAX_VALUE;
            streams.forEach(WatchStream::resume);
            changes.put("0", 50); // So that every watch has begun.
            streams.forEach(WatchStream::requestProgress);
            while (client.configured.size() < watches.size() + streams.size()) {
                hub.turn();
                finishAnyRead();
            }
            var all =
                    changes.all().stream()
                            .flatMap(revision -> revision.list().stream())
                            .map(RandomWatches::loaded)
                            .toList();
            watches.forEach((id, options) -> check(id, options, all));
        }

        /// Otherwise each watch's comparison would read the disk again.
        private static KeyChange loaded(KeyChange change) {
            var previous = change.previous();
            return new KeyChange(
                    change.keyValue().loaded(), previous == null ? null : previous.loaded());
        }

        /// Deletes one prefix, and puts keys in no order.
        private void writeLargeRevision() {
            var deleted = random.nextInt(1, 6) + "";
            var operations = new ArrayList<Operation>();
            random.ints(1, 600)
                    .distinct()
                    .limit(2 * LoggedChanges.RECENT_CHANGES)
                    .mapToObj(Integer::toString)
                    .filter(key -> !key.startsWith(deleted))
                    .forEach(key ->
                            operations.add(new Operation.Put(Bytes.of(key), Bytes.of(key), false)));
            operations.add(
                    random.nextInt(operations.size()),
                    new Operation.DeleteRange(KeyRange.prefix(Bytes.of(deleted)), false));
            changes.commit(operations);
        }

        private void finishAnyRead() {
            if (!reads.isEmpty()) {
                reads.remove(random.nextInt(reads.size())).run();
            }
        }

        private void create() {
            var keys =
                    switch (random.nextInt(4)) {
                        case 0 -> KeyRange.prefix(Bytes.of(key()));
                        case 1 -> KeyRange.from(Bytes.of(key()));
                        case 2 -> new KeyRange(Bytes.of(key()), Bytes.of("9"));
                        default -> KeyRange.of(Bytes.of(key()));
                    };
            var last = changes.log().lastRevision();
            var start = random.nextLong(1, last + 50);
            var options =
                    new WatchOptions(
                            keys,
                            start,
                            Filter.of(random.nextInt(4) == 0, random.nextInt(4) == 0),
                            random.nextBoolean(),
                            false,
                            false);
            streams.get(random.nextInt(streams.size())).create(options, nextId);
            watches.put(nextId++, options);
        }

        private void check(long id, WatchOptions options, List<KeyChange> all) {
            var expected =
                    all.stream()
                            .filter(each ->
                                    each.keyValue().modRevision() >= options.startRevision())
                            .filter(each -> options.keys().contains(each.key()))
                            .filter(options.filter()::passes)
                            .toList();
            assertThat(client.shown(id)).isEqualTo(expected);
        }

        private String key() {
            return Integer.toString(random.nextInt(1, 60));
        }
    }
}
