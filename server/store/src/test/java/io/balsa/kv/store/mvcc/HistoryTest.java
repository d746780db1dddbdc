package io.balsa.kv.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StoreCounters;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

class HistoryTest {
    /// A version and the revision that superseded it.
    private record Old(KeyValue keyValue, long end) {}

    private final History history = new History((_, _) -> {}, new StoreCounters());
    private final List<Old> all = new ArrayList<>();

    /// Few keys have long histories, which fill chunks of their own; many keys have short ones.
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100, 2_000})
    void findsTheVersionsVisibleAtEachRevision(int keys) {
        var random = new SplittableRandom(keys);
        var latest = new TreeMap<Bytes, KeyValue>();
        var compacted = 0L;
        for (var revision = 2L; revision < 12_000; revision++) {
            var key = Bytes.of("%04d".formatted(random.nextInt(keys)));
            var old = latest.remove(key);
            if (old != null) {
                history.add(old, revision);
                all.add(new Old(old, revision));
            }
            if (random.nextInt(4) > 0) {
                latest.put(key, new KeyValue(key, Bytes.EMPTY, revision, revision, 1));
            }
            if (revision % 4_000 == 0) {
                compacted = revision - random.nextInt(3_900);
                history.compact(compacted);
            }
            history.sweep();
            if (revision % 100 == 0) {
                var at = random.nextLong(compacted, revision + 1);
                var from = Bytes.of("%04d".formatted(random.nextInt(keys)));
                assertFinds(history.now(), at, KeyRange.ALL);
                assertFinds(history.now(), at, KeyRange.of(from));
                assertFinds(history.now(), at, KeyRange.from(from));
                assertScansBack(from, at);
                assertFinds(history.now(), at, new KeyRange(from, Bytes.of("1")));
            }
        }
        while (history.sweep()) {}
        var last = compacted;
        all.removeIf(old -> old.end() <= last);
        var kept = new int[1];
        for (var key = 0; key < keys; key++) {
            history.now().scanBack(Bytes.of("%04d".formatted(key)), 0, (_, _) -> ++kept[0] > 0);
        }
        assertThat(kept[0]).isEqualTo(all.size());
        assertThat(history.now().countMax(KeyRange.ALL)).isGreaterThanOrEqualTo(kept[0]);
        history.compact(12_000);
        while (history.sweep()) {}
        assertThat(history.now().countMax(KeyRange.ALL)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000})
    void aFrozenViewDoesNotChange(int keys) {
        for (var revision = 2L; revision <= 5_000; revision++) {
            add(keys, revision);
        }
        var frozen = history.freeze();
        var before = keyValues(frozen, 4_000, KeyRange.ALL);

        for (var revision = 5_001L; revision < 10_000; revision++) {
            add(keys, revision);
            history.sweep();
            if (revision == 7_000) {
                history.compact(revision);
            }
        }

        assertThat(before).isNotEmpty();
        assertThat(keyValues(frozen, 4_000, KeyRange.ALL)).isEqualTo(before);
        assertThat(keyValues(history.freeze(), 8_000, KeyRange.ALL)).hasSameSizeAs(before);
    }

    private void add(int keys, long revision) {
        var key = Bytes.of("%04d".formatted(revision % keys));
        var begin = Math.max(1, revision - keys);
        var old = new KeyValue(key, Bytes.EMPTY, begin, begin, 1);
        history.add(old, revision);
    }

    private void assertScansBack(Bytes key, long revision) {
        var shown = new ArrayList<Old>();
        history.now().scanBack(key, revision, (keyValue, end) -> shown.add(new Old(keyValue, end)));

        assertThat(shown.reversed())
                .isEqualTo(
                        all.stream()
                                .filter(old ->
                                        old.end() > revision && old.keyValue().key().equals(key))
                                .toList());
    }

    private void assertFinds(History.View view, long revision, KeyRange keys) {
        var expected =
                all.stream()
                        .filter(old -> old.keyValue().modRevision() <= revision)
                        .filter(old -> old.end() > revision && keys.contains(old.keyValue().key()))
                        .map(Old::keyValue)
                        .sorted(Comparator.comparing(KeyValue::key))
                        .toList();

        assertThat(keyValues(view, revision, keys)).isEqualTo(expected);
        assertThat(view.countMax(keys)).isGreaterThanOrEqualTo(expected.size());
    }

    private static List<KeyValue> keyValues(History.View view, long revision, KeyRange keys) {
        var keyValues = new ArrayList<KeyValue>();
        var cursor = view.at(revision, keys);
        for (var keyValue = cursor.next(); keyValue != null; keyValue = cursor.next()) {
            if (keyValue.modRevision() <= revision) {
                keyValues.add(keyValue);
            }
        }
        return keyValues;
    }

    private void add(Bytes key, long end) {
        history.add(new KeyValue(key, Bytes.EMPTY, 1, end - 1, 1), end);
    }

    /// The quota charges a version for a small part of a chunk.
    @Test
    void descendingKeysShareChunks() {
        var end = 2;
        while (end < 2 + HistoryChunk.VERSIONS_MAX) {
            add(Bytes.of("0"), end++);
        }
        for (var i = 0; i < 126; i++) {
            add(Bytes.of("1"), end++);
        }
        add(Bytes.of("z"), end++);
        for (var key = 9_999; key > 0; key--) {
            add(Bytes.of("k%04d".formatted(key)), end++);
        }

        assertThat(history.chunkCount()).isLessThan(end / 32);
    }

    /// The quota stops charging for the array of a deleted key when its deletion is compacted.
    @Test
    void aKeyThatIsCreatedAgainDoesNotKeepTheArrayOfTheDeletedOne() {
        var again = Bytes.of("key");
        add(Bytes.of("key"), 3);
        add(again, 5);

        history.compact(4);
        while (history.sweep()) {}

        assertThat(requireNonNull(history.now().at(4, KeyRange.ALL).next()).key().array())
                .isSameAs(again.array());
    }
}
