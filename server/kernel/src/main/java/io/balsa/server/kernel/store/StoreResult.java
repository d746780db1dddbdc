package io.balsa.server.kernel.store;

import io.balsa.kv.store.files.Pin;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.AuthResult;
import io.balsa.kv.store.model.KvResult.CompactResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.SettingResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.ValueLoading;
import io.balsa.raft.model.EntryId;
import io.balsa.server.kernel.request.RequestFailure;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The result of a request that the store has executed.
///
/// Its values are in memory unless it [#isLarge]. Then only a worker may read them, and whatever
/// consumes the result must [#release] it.
///
/// @param at the entry of a write; for a read, its term with index 0
/// @param result never [KvResult.Rejected], which is a [RequestFailure]
/// @param pin keeps the values of a large result readable; null for any other
public record StoreResult(EntryId at, KvResult result, @Nullable Pin pin) {
    private static final int SMALL_BYTES_MAX = 64 << 10;

    /// Two pieces of a large response are in memory at a time. A piece has at least one key-value.
    private static final int PIECE_BYTES = 512 << 10;

    private static final int ARRAY_BYTES = 24;

    /// Encoding a key-value or a result costs about as much as copying this many bytes.
    private static final int PART_BYTES = 400;

    /// A result whose values are all in memory.
    public StoreResult(EntryId at, KvResult result) {
        this(at, result, null);
    }

    /// The term of the leader that served it.
    public long term() {
        return at.term();
    }

    /// Whether it is cheap enough to encode on the apply thread or an event loop.
    public boolean isSmall() {
        return cost(result) <= SMALL_BYTES_MAX;
    }

    /// Whether it must be sent piece by piece. A single key-value never is.
    public boolean isLarge() {
        return isLarge(result);
    }

    static boolean isLarge(KvResult result) {
        return cost(result) > ValueLoading.LOADED_BYTES_MAX && ValueLoading.count(result) > 1;
    }

    public boolean isWrite() {
        return at.index() != 0;
    }

    /// About how much memory it holds, without the keys that it shares with the index.
    public long heapBytes() {
        return ValueLoading.heapBytes(result);
    }

    /// About how much memory its response takes at most, until the client has read it.
    public long responseBytes() {
        if (!isLarge()) {
            return cost(result);
        }
        var meanBytes = ValueLoading.sum(result, KeyValue::bytes) / ValueLoading.count(result);
        return heapBytes() + 2 * Math.max(PIECE_BYTES, meanBytes + PART_BYTES);
    }

    /// The memory of all its keys.
    public long keyBytes() {
        return ValueLoading.sum(result, keyValue -> ARRAY_BYTES + keyValue.key().size());
    }

    /// No more values will be read.
    public void release() {
        if (pin != null) {
            pin.close();
        }
    }

    /// Computes a result, with its values in memory unless it is large. May read the disk.
    static KvResult compute(LazyResult lazy) {
        var result = lazy.result();
        return isLarge(result) ? result : ValueLoading.all(result);
    }

    /// Hands `taken` to a large result, and otherwise closes it.
    StoreResult keepingIfLarge(Pin taken) {
        if (isLarge()) {
            return new StoreResult(at, result, taken);
        }
        taken.close();
        return this;
    }

    private static long cost(KvResult result) {
        return PART_BYTES
                + switch (result) {
                    case RangeResult range -> cost(range.keyValues());
                    case DeleteResult delete -> cost(delete.previous());
                    case TxnResult txn -> costOfAll(txn.results());
                    case PutResult(_, var previous) -> previous == null ? 0 : previous.bytes();
                    case AuthResult _,
                            CompactResult _,
                            LeaseResult _,
                            SettingResult _,
                            Rejected _ ->
                            0;
                };
    }

    private static long costOfAll(List<KvResult> results) {
        var cost = 0L;
        for (var i = 0; i < results.size(); i++) {
            cost += cost(results.get(i));
        }
        return cost;
    }

    /// Stops counting once the result is large.
    private static long cost(List<KeyValue> keyValues) {
        var cost = (long) PART_BYTES * keyValues.size();
        for (var i = 0; i < keyValues.size() && cost <= ValueLoading.LOADED_BYTES_MAX; i++) {
            cost += keyValues.get(i).bytes();
        }
        return cost;
    }
}
