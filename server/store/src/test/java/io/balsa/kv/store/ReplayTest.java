package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command.BumpRevision;
import io.balsa.kv.store.command.Command.LeaseCopy;
import io.balsa.kv.store.command.Command.Replay;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

class ReplayTest {
    private LoggedStore copy = new LoggedStore();

    /// Each store is copied in batches, and a third one is restored from the copy after each.
    @Test
    void reproducesAnotherStoreWithItsHistory() throws Exception {
        for (var seed = 0; seed < 50; seed++) {
            var original = new LoggedStore();
            var commands = new RandomCommands(seed);
            for (var i = 0; i < 200; i++) {
                original.apply(commands.encoded());
            }
            var content = original.store.content();
            copy = new LoggedStore();
            var changes = new ArrayList<KeyValue>();
            if (content.compactedRevision() > 0) {
                content.keyValues(changes::add);
                replayInBatches(changes, content.compactedRevision(), true);
                changes.clear();
            }
            content.changes(changes::add);
            replayInBatches(changes, content.revision(), false);

            var restored = new LoggedStore();
            Snapshots.install(copy.store, restored.store);
            assertSameHistory(copy, original);
            assertSameHistory(restored, original);
        }
    }

    private void replayInBatches(List<KeyValue> changes, long last, boolean isCompacted)
            throws Exception {
        do {
            var after = copy.store.revision();
            var pending = changes.stream().filter(change -> change.modRevision() > after).toList();
            var through = pending.size() > 3 ? pending.get(2).modRevision() : last;
            var batch = pending.stream().filter(change -> change.modRevision() <= through).toList();
            var leases =
                    batch.stream()
                            .filter(change -> change.lease() != 0)
                            .map(change -> new LeaseCopy(change.lease(), 1_000, 0))
                            .toList();

            assertThat(apply(new Replay(after, through, isCompacted, leases, batch)))
                    .isEqualTo(applied(through));
            copy.checkpointAndClean();
            Snapshots.install(copy.store, new LoggedStore().store);
        } while (copy.store.revision() < last);
    }

    private static void assertSameHistory(LoggedStore one, LoggedStore original) throws Exception {
        var first = Math.max(original.store.compactedRevision(), 1);
        assertThat(one.store.revision()).isEqualTo(original.store.revision());
        assertThat(one.changesFrom(first + 1)).hasSameSizeAs(original.changesFrom(first + 1));
        for (var revision = first; revision <= original.store.revision(); revision++) {
            var query = RangeQuery.of(KeyRange.ALL).at(revision);
            assertThat(one.store.read(query)).isEqualTo(original.store.read(query));
        }
    }

    @Test
    void aRevisionMayDeleteAndPutAKeyInEitherOrder() throws Exception {
        copy.put("a", "1");
        copy.put("b", "1");
        var all = RangeQuery.of(KeyRange.ALL);
        var before = ((RangeResult) copy.store.read(all)).keyValues();
        copy.checkpointAndClean();
        var changes =
                List.of(
                        KeyValue.deleted(Bytes.of("a"), 4),
                        created("a", 4, 0),
                        new KeyValue(Bytes.of("b"), Bytes.of("2"), 3, 4, 2),
                        created("c", 4, 0),
                        KeyValue.deleted(Bytes.of("b"), 4),
                        KeyValue.deleted(Bytes.of("c"), 4));

        assertThat(apply(new Replay(3, 4, false, List.of(), changes))).isEqualTo(applied(4));

        var restored = new LoggedStore().store;
        restored.restore(copy.store.content());
        var installed = Snapshots.install(copy.store, new LoggedStore().store);
        for (var store : List.of(copy.store, restored, installed)) {
            assertThat(((RangeResult) store.read(all.at(3))).keyValues()).isEqualTo(before);
            assertThat(((RangeResult) store.read(all)).keyValues())
                    .containsExactly(created("a", 4, 0).withSubRevision(1));
        }
        assertIsIntact();
    }

    @Test
    void aDuplicateOrALateRequestChangesNothing() {
        var replay = new Replay(1, 2, false, List.of(), List.of(created("a", 2, 0)));
        assertThat(apply(replay)).isEqualTo(applied(2));
        copy.delete("a");

        assertThat(apply(replay)).isEqualTo(new TxnResult(3, false, List.of()));
        assertThat(copy.get("a")).isNull();
    }

    @Test
    void rejectsChangesThatDoNotContinueTheHistoryAsAWhole() {
        copy.put("a", "1");
        var digest = copy.store.digest();
        var valid = created("b", 3, 0);
        for (var invalid :
                List.of(
                        created("c", 5, 0),
                        created("c", 2, 0),
                        created("b", 3, 0),
                        created("a", 4, 0),
                        created("", 4, 0),
                        KeyValue.deleted(Bytes.of("absent"), 4),
                        new KeyValue(Bytes.of("c"), Bytes.EMPTY, 9, 4, 1))) {
            var through = Math.max(3, invalid.modRevision());
            assertThat(apply(new Replay(2, through, false, List.of(), List.of(valid, invalid))))
                    .as("%s", invalid)
                    .isEqualTo(new Rejected(2, Problem.INVALID_REPLAY));
        }
        assertThat(apply(new Replay(2, 3, false, List.of(), List.of(created("b", 3, 7)))))
                .isEqualTo(new Rejected(2, Problem.LEASE_NOT_FOUND));
        assertThat(copy.store.digest()).isEqualTo(digest);
    }

    @Test
    void aLeaseOutlastsItsTtlAndIsRemovedOnlyWithoutKeys() {
        var leases = List.of(new LeaseCopy(7, 1_000, 60_000), new LeaseCopy(8, 1_000, 0));
        apply(new Replay(1, 2, false, leases, List.of(created("a", 2, 7))));

        apply(
                new Replay(
                        2,
                        2,
                        false,
                        List.of(new LeaseCopy(7, 0, 0), new LeaseCopy(8, 0, 0)),
                        List.of()));

        assertThat(copy.store.lease(7)).isEqualTo(new Lease(7, 1_000, 60_000, 1));
        assertThat(copy.store.lease(8)).isNull();
    }

    @Test
    void leavesRoomForTheRevisionsOfARestore() {
        assertThat(apply(new Replay(1, BumpRevision.REVISION_MAX, true, List.of(), List.of())))
                .isEqualTo(new Rejected(1, Problem.INVALID_REPLAY));
    }

    /// Nearly valid requests with extreme numbers, between other commands.
    @Test
    void whateverItAcceptsCanBeReadCleanedAndRestored() throws Exception {
        var accepted = 0;
        for (var seed = 0; seed < 20; seed++) {
            var random = new SplittableRandom(seed);
            var commands = new RandomCommands(seed);
            copy = new LoggedStore();
            for (var i = 0; i < 100; i++) {
                copy.apply(commands.encoded());
                if (apply(hostile(random)) instanceof TxnResult result && result.succeeded()) {
                    accepted++;
                }
                if (random.nextInt(10) == 0) {
                    assertIsIntact();
                }
            }
        }
        assertThat(accepted).isGreaterThan(200);
    }

    private void assertIsIntact() throws Exception {
        copy.checkpointAndClean();
        var installed = new LoggedStore();
        Snapshots.install(copy.store, installed.store);
        var restored = new LoggedStore();
        restored.store.restore(copy.store.content());
        var all = RangeQuery.of(KeyRange.ALL);

        assertThat(installed.store.digest()).isEqualTo(copy.store.digest());
        assertThat(installed.store.read(all)).isEqualTo(copy.store.read(all));
        assertThat(restored.store.read(all)).isEqualTo(copy.store.read(all));
        assertThat(restored.store.keyValueHash()).isEqualTo(copy.store.keyValueHash());
    }

    private Replay hostile(SplittableRandom random) {
        var after = copy.store.revision();
        var isCompacted = random.nextInt(3) == 0;
        var revision = after + 1;
        var changes = new ArrayList<KeyValue>();
        for (var left = random.nextInt(4); left > 0; left--) {
            revision += random.nextInt(isCompacted ? 3 : 2) * Math.min(changes.size(), 1L);
            var key = "k" + random.nextInt(isCompacted ? 1_000 : 6);
            var old = copy.get(key);
            changes.add(
                    new KeyValue(
                            Bytes.of(key),
                            Bytes.of("v".repeat(random.nextInt(300))),
                            distort(old == null ? revision : old.createRevision(), random),
                            distort(revision, random),
                            distort(
                                    old == null ? 1 : (old.version() + 1) * random.nextInt(2),
                                    random),
                            distort(0, random),
                            (int) distort(changes.size(), random)));
        }
        var lease =
                new LeaseCopy(
                        random.nextInt(-1, 3),
                        distort(1_000L * random.nextInt(2), random),
                        distort(0, random));
        return new Replay(
                after,
                distort(changes.isEmpty() ? after : revision, random),
                isCompacted,
                random.nextBoolean() ? List.of(lease) : List.of(),
                changes);
    }

    private static long distort(long number, SplittableRandom random) {
        long[] others = {
            number - 1,
            number + 1,
            0,
            1,
            -1,
            Integer.MAX_VALUE,
            1L << 40,
            Long.MAX_VALUE,
            Long.MIN_VALUE
        };
        return random.nextInt(8) == 0 ? others[random.nextInt(others.length)] : number;
    }

    private static KeyValue created(String key, long revision, long lease) {
        return KeyValue.created(Bytes.of(key), Bytes.of("value"), revision, 0, lease);
    }

    private static KvResult applied(long revision) {
        return new TxnResult(revision, true, List.of());
    }

    private KvResult apply(Replay replay) {
        return copy.apply(CommandFormat.encode(replay));
    }
}
