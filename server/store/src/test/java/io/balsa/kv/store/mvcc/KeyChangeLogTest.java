package io.balsa.kv.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.LoggedStore;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;

class KeyChangeLogTest {
    private static final int RECENT = 16;

    private final LoggedStore store =
            new LoggedStore(LoggedStore.TINY.withRecentChangesMax(RECENT));
    private final KeyChangeLog log = store.store.changes();

    @Test
    void returnsTheChangesFromARevisionOn() throws Exception {
        var first = append(1);
        var second = append(2);

        assertThat(log.since(1, 100)).containsExactly(first, second);
        assertThat(log.since(3, 100)).containsExactly(second);
        assertThat(log.since(4, 100)).isEmpty();
        assertThat(log.lastRevision()).isEqualTo(3);
    }

    /// A bump's own revision has no changes, and an empty result would mean that none follow.
    @Test
    void reportsALossThatFollowsABump() {
        store.apply(CommandFormat.encode(new Command.RequireBump()));
        store.apply(CommandFormat.encode(new Command.BumpRevision(100)));
        store.put("a", "1");
        store.put("a", "2");
        var first = ValueAddress.startOf(101);
        var lost = new ValueAddress.Range(first, first.next());
        store.apply(CommandFormat.encode(new Command.DeclareLost(List.of(lost))));

        assertThatThrownBy(() -> log.since(100, 1)).hasMessageEndingWith("revision is 102");
    }

    @Test
    void neverSplitsARevision() throws Exception {
        var small = append(3);
        var large = append(5 * RECENT);
        append(1);

        assertThat(log.since(2, 2)).containsExactly(small);
        assertThat(log.since(3, 2)).containsExactly(large);
    }

    @Test
    void keepsOnlyTheLatestChangesInMemory() throws Exception {
        var first = append(RECENT);
        assertThat(log.sinceIfInMemory(2, 1)).containsExactly(first);

        append(1);

        assertThat(log.isInMemory(2)).isFalse();
        assertThat(log.sinceIfInMemory(2, 1)).isNull();
        assertThat(log.since(2, 1)).containsExactly(first);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2 * RECENT})
    void keepsTheChangesAtTheCompactedRevisionButNotWhatWasBefore(int later) throws Exception {
        append(1);
        var at = append(2);
        var after = append(later);

        store.compact(3);

        var withoutPrevious =
                at.list().stream().map(change -> new KeyChange(change.keyValue(), null)).toList();
        assertThat(store.changesFrom(3))
                .containsExactly(new RevisionChanges(3, withoutPrevious), after);
        assertThatThrownBy(() -> log.since(2, 100))
                .isInstanceOfSatisfying(
                        CompactedRevisionException.class,
                        compacted -> assertThat(compacted.compactedRevision()).isEqualTo(3));
    }

    @Test
    void agreesWithAListUnderRandomChangesCompactionsAndCleaning() throws Exception {
        var random = new SplittableRandom(3);
        var model = new ArrayList<RevisionChanges>();
        var compacted = 1L;
        for (var revision = 2L; revision < 600; revision++) {
            model.add(append(1 + random.nextInt(random.nextInt(1, 60))));
            if (random.nextInt(30) == 0) {
                compacted = random.nextLong(compacted + 1, revision + 1);
                store.compact(compacted);
                store.checkpointAndClean();
            }
            var from = random.nextLong(compacted + 1, revision + 2);
            assertThat(store.changesFrom(from))
                    .isEqualTo(model.subList((int) from - 2, model.size()));
        }
    }

    /// While one thread writes, compacts and cleans, each reader sees every revision once, in
    /// order, whole.
    @Test
    void readersSeeWholeRevisionsInOrderWhileTheLogIsWritten() throws Exception {
        var last = 5_000L;
        var readers = new ArrayList<FutureTask<Long>>();
        for (var i = 0; i < 3; i++) {
            var reader = new FutureTask<>(() -> readUntil(last));
            readers.add(reader);
            Thread.ofPlatform().daemon().start(reader);
        }

        for (var revision = 2L; revision <= last; revision++) {
            append(sizeOf(revision));
            if (revision % 200 == 0) {
                store.compact(revision - 100);
                store.checkpointAndClean();
            }
        }

        for (var reader : readers) {
            assertThat(reader.get()).isEqualTo(last);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // The writer needs a core too.
    private long readUntil(long last) {
        var next = 2L;
        while (next <= last) {
            try (var _ = store.store.pin()) {
                for (var changes : log.since(next, 100)) {
                    assertThat(changes.revision()).isEqualTo(next);
                    assertThat(changes.list()).hasSize(sizeOf(next));
                    for (var change : changes.list()) {
                        assertThat(change.keyValue().value()).isEqualTo(Bytes.of("at " + next));
                        assertThat(
                                        change.previous() == null
                                                || !change.previous().value().isEmpty())
                                .isTrue();
                    }
                    next++;
                }
                Thread.yield();
            } catch (CompactedRevisionException compacted) {
                assertThat(compacted.compactedRevision()).isGreaterThan(next);
                next = compacted.compactedRevision();
            }
        }
        return next - 1;
    }

    private static int sizeOf(long revision) {
        return 1 + (int) (revision % 7);
    }

    /// Puts `count` keys, and returns the changes with their values.
    private RevisionChanges append(int count) {
        var revision = store.store.revision() + 1;
        var puts = new ArrayList<Operation>();
        var changes = new ArrayList<KeyChange>();
        for (var i = 0; i < count; i++) {
            var key = Bytes.of("k" + i);
            var value = Bytes.of("at " + revision);
            var old = store.get(key.text());
            puts.add(new Put(key, value, false));
            changes.add(
                    new KeyChange(
                            old == null
                                    ? KeyValue.created(key, value, revision, i, 0)
                                    : old.overwritten(value, revision, i, 0),
                            old));
        }
        store.apply(new Txn(List.of(), puts, List.of()));
        return new RevisionChanges(revision, changes);
    }

    @Test
    void keepsALargeRevisionOnTheDiskAndReturnsItAlone() throws Exception {
        var before = append(1);
        var large = append(50 * RECENT);
        var after = append(1);

        assertThat(log.isInMemory(3)).isFalse();
        assertThat(log.since(2, Integer.MAX_VALUE)).containsExactly(before);
        assertThat(log.since(3, Integer.MAX_VALUE))
                .containsExactly(large)
                .allMatch(RevisionChanges::isLarge);
        assertThat(log.since(3, 1).getFirst().list().reversed()).isEqualTo(large.list().reversed());
        assertThat(log.sinceIfInMemory(4, 1)).containsExactly(after);
    }

    @Test
    void aRevisionWithFewLongKeysIsLargeToo() throws Exception {
        for (var key = 0; key < 3; key++) {
            store.put(key + "k".repeat(400_000), "");
        }
        var deletion = store.delete(KeyRange.ALL).revision();
        store.compact(deletion);

        var changes = log.since(deletion, 1).getFirst();

        assertThat(changes.isLarge()).isTrue();
        assertThat(changes.list()).hasSize(3).allMatch(change -> change.previous() == null);
    }
}
