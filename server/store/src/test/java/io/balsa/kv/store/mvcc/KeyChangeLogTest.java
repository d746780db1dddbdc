package io.balsa.kv.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;

class KeyChangeLogTest {
    private static final int ALL = Integer.MAX_VALUE;

    private final KeyChangeLog log = new KeyChangeLog(1, 1);

    @Test
    void returnsTheChangesFromARevisionOn() throws Exception {
        var first = append(2, 1);
        var second = append(3, 2);

        assertThat(log.since(1, ALL)).containsExactly(first, second);
        assertThat(log.since(3, ALL)).containsExactly(second);
        assertThat(log.since(4, ALL)).isEmpty();
        assertThat(log.lastRevision()).isEqualTo(3);
    }

    @Test
    void neverSplitsARevision() throws Exception {
        var small = append(2, 3);
        var large = append(3, 2 * KeyChangeLog.BLOCK_CHANGES);

        assertThat(log.since(2, 4)).containsExactly(small);
        assertThat(log.since(3, 4)).containsExactly(large);
    }

    @Test
    void keepsTheChangesAtTheCompactedRevisionButNotWhatWasBefore() throws Exception {
        append(2, 1);
        var at = append(3, 2);
        var after = append(4, 1);
        log.compact(3);

        var withoutPrevious =
                at.list().stream().map(change -> new KeyChange(change.keyValue(), null)).toList();
        assertThat(log.since(3, ALL))
                .containsExactly(new RevisionChanges(3, withoutPrevious), after);
        assertThatThrownBy(() -> log.since(2, ALL))
                .isInstanceOfSatisfying(
                        CompactedRevisionException.class,
                        compacted -> assertThat(compacted.compactedRevision()).isEqualTo(3));
    }

    @Test
    void continuesAfterACompactionAtTheLastRevision() throws Exception {
        append(2, 1);
        append(3, 1);
        log.compact(3);
        var next = append(4, 1);

        assertThat(log.since(4, ALL)).containsExactly(next);
        assertThat(log.since(3, ALL)).hasSize(2);
    }

    @Test
    void rejectsRevisionsOutOfOrder() {
        append(2, 1);

        assertThatThrownBy(() -> append(2, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> append(3, 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> log.compact(1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> log.compact(3)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aFrozenLogDoesNotChange() throws Exception {
        append(2, 1);
        var only = append(3, 1);
        var frozen = log.freeze();
        append(4, 1);
        log.compact(4);

        assertThat(frozen.since(3, ALL)).containsExactly(only);
        assertThat(frozen.lastRevision()).isEqualTo(3);
        assertThat(frozen.compactedRevision()).isEqualTo(1);
    }

    @Test
    void adoptsARestoredLog() throws Exception {
        append(2, 1);
        var restored = new KeyChangeLog(7, 8);
        var next = changes(9, 1);
        restored.append(next);
        log.reset(restored);

        assertThat(log.compactedRevision()).isEqualTo(7);
        assertThat(log.since(7, ALL)).containsExactly(next);
        assertThat(log.since(10, ALL)).isEmpty();
        append(10, 1);
        assertThat(log.lastRevision()).isEqualTo(10);
    }

    @Test
    void agreesWithAListUnderRandomChangesAndCompactions() throws Exception {
        var random = new SplittableRandom(3);
        var model = new ArrayList<RevisionChanges>();
        var compacted = 1L;
        for (var revision = 2L; revision < 4_000; revision++) {
            model.add(append(revision, 1 + random.nextInt(random.nextInt(1, 60))));
            if (random.nextInt(50) == 0) {
                compacted = random.nextLong(compacted + 1, revision + 1);
                log.compact(compacted);
            }
            var from = random.nextLong(compacted + 1, revision + 2);
            assertThat(log.since(from, ALL)).isEqualTo(model.subList((int) from - 2, model.size()));
        }
    }

    /// While one thread writes and compacts, each reader sees every revision once, in order, whole.
    @Test
    void readersSeeWholeRevisionsInOrderWhileTheLogIsWritten() throws Exception {
        var last = 30_000L;
        var readers = new ArrayList<FutureTask<Long>>();
        for (var i = 0; i < 3; i++) {
            var reader = new FutureTask<>(() -> readUntil(last));
            readers.add(reader);
            Thread.ofPlatform().daemon().start(reader);
        }
        for (var revision = 2L; revision <= last; revision++) {
            append(revision, sizeOf(revision));
            if (revision % 700 == 0) {
                log.compact(revision - 300);
            }
        }
        for (var reader : readers) {
            assertThat(reader.get()).isEqualTo(last);
        }
    }

    private long readUntil(long last) {
        var next = 2L;
        while (next <= last) {
            try {
                for (var changes : log.since(next, 100)) {
                    assertThat(changes.revision()).isEqualTo(next);
                    assertThat(changes.list()).hasSize(sizeOf(next));
                    next++;
                }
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

    private RevisionChanges append(long revision, int count) {
        var changes = changes(revision, count);
        log.append(changes);
        return changes;
    }

    private static RevisionChanges changes(long revision, int count) {
        var list = new ArrayList<KeyChange>();
        for (var i = 0; i < count; i++) {
            var before = KeyValue.created(Bytes.of("k" + i), Bytes.EMPTY, 1, 0, 0);
            list.add(new KeyChange(before.overwritten(Bytes.of("v"), revision, 0, 0), before));
        }
        return new RevisionChanges(revision, List.copyOf(list));
    }
}
