package io.balsa.kv.store.model;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.KvResult.AuthResult;
import io.balsa.kv.store.model.KvResult.CompactResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.SettingResult;
import io.balsa.kv.store.model.KvResult.TxnResult;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Gives results their values. Operations execute on the index alone, so their results at first
/// only refer to values.
public final class ValueLoading {
    /// A result with more bytes of values is streamed from the files instead of being loaded.
    public static final long LOADED_BYTES_MAX = 1 << 20;

    /// More bytes are not copied from the cache at once. The copy would hold up the apply thread,
    /// and then wait for a worker to encode it, with any number of others and outside every budget.
    private static final long COPIED_BYTES_MAX = 64 << 10;

    private ValueLoading() {}

    /// The result with its values if they are few and cached. Otherwise a deferred result, which
    /// loads them if it [#isLoadable]. Never reads the disk itself.
    public static LazyResult of(LazyResult lazy) {
        if (lazy instanceof LazyResult.Postponed(var view)) {
            return new LazyResult.Postponed(() -> of(view.get()));
        }
        if (lazy instanceof KvResult result && count(result) <= KeyValueList.OBJECTS_MAX) {
            var bytes = valueBytes(result);
            var cached =
                    bytes == 0
                            ? result
                            : bytes > COPIED_BYTES_MAX ? null : map(result, KeyValue::ifLoaded);
            if (cached != null) {
                return cached;
            }
        }
        return new LazyResult.Deferred(() -> {
            var result = lazy.result();
            return isLoadable(result) ? all(result) : packed(result);
        });
    }

    /// The result with all its values, however large. May block.
    public static KvResult all(KvResult result) {
        return valueBytes(result) == 0 ? result : requireNonNull(map(result, KeyValue::loaded));
    }

    /// Whether the values of a result are few enough to be held in memory.
    private static boolean isLoadable(KvResult result) {
        return count(result) <= KeyValueList.OBJECTS_MAX && valueBytes(result) <= LOADED_BYTES_MAX;
    }

    /// About how much memory a result of [#of] holds, without the keys, which the index shares.
    public static long heapBytes(KvResult result) {
        return sumOfLists(result, KeyValueList::heapBytes)
                + (isLoadable(result) ? valueBytes(result) : 0);
    }

    /// The apply thread has no time to pack what a deletion returns.
    private static KvResult packed(KvResult result) {
        return switch (result) {
            case DeleteResult(var revision, var deleted, var previous) -> {
                var list = new KeyValueList();
                list.addAll(previous);
                yield new DeleteResult(revision, deleted, list);
            }
            case TxnResult(var revision, var succeeded, var results) ->
                    new TxnResult(
                            revision,
                            succeeded,
                            results.stream().map(ValueLoading::packed).toList());
            default -> result;
        };
    }

    private static long valueBytes(KvResult result) {
        return sum(result, KeyValue::valueSize);
    }

    /// The number of key-values in a result.
    public static long count(KvResult result) {
        return sumOfLists(result, List::size);
    }

    /// A sum over all key-values of a result.
    public static long sum(KvResult result, ToLongFunction<KeyValue> term) {
        return sumOfLists(result, keyValues -> sum(keyValues, term));
    }

    private static long sumOfLists(KvResult result, ToLongFunction<List<KeyValue>> term) {
        return switch (result) {
            case PutResult(_, var previous) ->
                    previous == null ? 0 : term.applyAsLong(List.of(previous));
            case DeleteResult delete -> term.applyAsLong(delete.previous());
            case RangeResult range -> term.applyAsLong(range.keyValues());
            case TxnResult txn -> sum(txn.results(), each -> sumOfLists(each, term));
            case AuthResult _, CompactResult _, LeaseResult _, SettingResult _, Rejected _ -> 0;
        };
    }

    private static <T> long sum(List<T> items, ToLongFunction<T> term) {
        var sum = 0L;
        for (var i = 0; i < items.size(); i++) {
            sum += term.applyAsLong(items.get(i));
        }
        return sum;
    }

    /// Replaces each key-value. Returns null as soon as `load` does.
    private static @Nullable KvResult map(
            KvResult result, Function<KeyValue, @Nullable KeyValue> load) {
        return switch (result) {
            case PutResult(var revision, var previous) when previous != null -> {
                var loaded = load.apply(previous);
                yield loaded == null ? null : new PutResult(revision, loaded);
            }
            case DeleteResult(var revision, var deleted, var previous) -> {
                var loaded = mapAll(previous, load);
                yield loaded == null ? null : new DeleteResult(revision, deleted, loaded);
            }
            case RangeResult(var revision, var keyValues, var more, var count) -> {
                var loaded = mapAll(keyValues, load);
                yield loaded == null ? null : new RangeResult(revision, loaded, more, count);
            }
            case TxnResult(var revision, var succeeded, var results) -> {
                var loaded = ValueLoading.<KvResult>mapAll(results, inner -> map(inner, load));
                yield loaded == null ? null : new TxnResult(revision, succeeded, loaded);
            }
            case PutResult _,
                    AuthResult _,
                    CompactResult _,
                    LeaseResult _,
                    SettingResult _,
                    Rejected _ ->
                    result;
        };
    }

    private static <T> @Nullable List<T> mapAll(List<T> items, Function<T, @Nullable T> load) {
        var loaded = new ArrayList<T>(items.size());
        for (var item : items) {
            var next = load.apply(item);
            if (next == null) {
                return null;
            }
            loaded.add(next);
        }
        return loaded;
    }

    /// Where the values of key-values are stored. Thread-safe.
    @FunctionalInterface
    public interface ValueSource {
        /// Appends the value that `keyValue` refers to to `target`. May block.
        ///
        /// @throws ValueUnavailableException if it cannot be read
        void read(KeyValue keyValue, ByteBuffer target);

        /// Whether no member has the value anymore, so that [#read] fails on all of them.
        default boolean isLost(KeyValue keyValue) {
            return false;
        }

        /// Whether the value can be read without the disk at this instant.
        default boolean isCached(KeyValue keyValue) {
            return false;
        }

        /// The value, or null if that would need the disk. Counts as a use of the cached value.
        default @Nullable Bytes cached(KeyValue keyValue) {
            return null;
        }

        /// Called when a value was read for a response, and is likely to be wanted again.
        default void onLoad(KeyValue keyValue, Bytes value) {}
    }
}
