package io.balsa.client.simulation;

import com.google.protobuf.ByteString;

import io.balsa.client.KeyValue;
import io.balsa.client.recipes.CachedPrefix;
import io.balsa.client.recipes.Settings;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.testkit.checker.Violation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// The oracle for counter, barrier, settings and services: their keys at every revision, read from
/// the store of the first member to reach it. Client results are checked against it.
final class SharedKeys {
    static final String PREFIX = "shared/";
    static final String COUNTER = PREFIX + "counter";
    static final String BARRIER = PREFIX + "barrier";
    static final String SETTINGS = PREFIX + "settings/";
    static final String SETTING = "size";
    static final String SERVICES = PREFIX + "services";

    private static final RangeQuery ALL = RangeQuery.of(KeyRange.prefix(Bytes.of(PREFIX)));

    private final Consumer<Violation> onViolation;
    private final NavigableMap<Long, List<KeyValue>> byRevision = new TreeMap<>();
    private final Map<Long, Long> sumsByAmount = new HashMap<>();
    private final Set<Long> rejectedAmounts = new HashSet<>();
    private long lastAmount;

    SharedKeys(Consumer<Violation> onViolation) {
        this.onViolation = onViolation;
        byRevision.put(KvStore.FIRST_REVISION, List.of());
    }

    /// The latest one that any member has reached.
    long revision() {
        return byRevision.lastKey();
    }

    void onApplied(KvStore store) {
        for (var next = revision() + 1; next <= store.revision(); next++) {
            var keyValues = ((RangeResult) store.read(ALL.at(next))).keyValues();
            byRevision.put(next, keyValues.stream().map(SharedKeys::ofClient).toList());
            var sum = number(COUNTER, next);
            var amount = sum - number(COUNTER, next - 1);
            if (amount != 0
                    && (sumsByAmount.put(amount, sum) != null
                            || rejectedAmounts.contains(amount))) {
                fail("AddsCountOnce", amount + " was added again, or after it was rejected");
            }
        }
    }

    private static KeyValue ofClient(io.balsa.kv.store.model.KeyValue keyValue) {
        return new KeyValue(
                ByteString.copyFrom(keyValue.key().array()),
                ByteString.copyFrom(keyValue.value().array()),
                keyValue.createRevision(),
                keyValue.modRevision(),
                keyValue.version(),
                keyValue.lease());
    }

    private List<KeyValue> keyValues(String prefix, long revision) {
        return Objects.requireNonNull(byRevision.get(revision)).stream()
                .filter(keyValue -> keyValue.name().startsWith(prefix))
                .toList();
    }

    /// 0 if there is no such key.
    private long number(String key, long revision) {
        return keyValues(key, revision).stream()
                .mapToLong(keyValue -> Long.parseLong(keyValue.text()))
                .sum();
    }

    long setting(long revision) {
        return number(SETTINGS + SETTING, revision);
    }

    boolean hasBarrier(long revision) {
        return !keyValues(BARRIER, revision).isEmpty();
    }

    /// Every add has a unique amount, so each step of the counter identifies its add.
    long nextAmount() {
        return ++lastAmount;
    }

    void checkAdded(long amount, long sum) {
        if (!Objects.equals(sumsByAmount.get(amount), sum)) {
            fail("AddsCountOnce", "adding %d never gave %d".formatted(amount, sum));
        }
    }

    /// The client has reported that this add was not applied, and never will be.
    void checkRejected(long amount) {
        rejectedAmounts.add(amount);
        if (sumsByAmount.containsKey(amount)) {
            fail("AddsCountOnce", amount + " was rejected, but added");
        }
    }

    /// @param since the revision when the wait began
    void checkPassed(long since) {
        if (LongStream.rangeClosed(since, revision()).allMatch(this::hasBarrier)) {
            fail("BarriersHold", "a waiter passed, though set since revision " + since);
        }
    }

    /// @param revisionMin what the cache has shown or promised before
    void checkCache(CachedPrefix.State state, long revisionMin) {
        if (state.revision() < revisionMin) {
            fail(
                    "CachesMoveOn",
                    "a cache is at %d, before %d".formatted(state.revision(), revisionMin));
        }
        if (!List.copyOf(state.keyValues().values()).equals(byRevision.get(state.revision()))) {
            fail("CachesAreExact", "a cache differs from the store at " + state.revision());
        }
    }

    void checkSettings(Settings settings) {
        if (settings.number(SETTING, 0) != setting(settings.revision())) {
            fail("CachesAreExact", "settings differ from the store at " + settings.revision());
        }
    }

    private void fail(String property, String what) {
        onViolation.accept(new Violation(property, what));
    }
}
