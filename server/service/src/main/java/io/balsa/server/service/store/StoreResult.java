package io.balsa.server.service.store;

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
import io.balsa.raft.core.EntryId;
import io.balsa.server.service.request.RequestFailure;

import java.util.List;

/// The result of a request that the store has executed.
///
/// @param at the entry of a write; for a read, its term with index 0
/// @param result never [KvResult.Rejected], which is a [RequestFailure]
public record StoreResult(EntryId at, KvResult result) {
    private static final int SMALL_BYTES_MAX = 64 << 10;

    /// Encoding a key-value or a result costs about as much as copying this many bytes.
    private static final int PART_BYTES = 400;

    /// The term of the leader that served it.
    public long term() {
        return at.term();
    }

    /// Whether it is cheap enough to encode on the apply thread or an event loop.
    public boolean isSmall() {
        return cost(result) <= SMALL_BYTES_MAX;
    }

    private static long cost(KvResult result) {
        return PART_BYTES
                + switch (result) {
                    case RangeResult range -> cost(range.keyValues());
                    case DeleteResult delete -> cost(delete.previous());
                    case TxnResult txn -> txn.results().stream().mapToLong(StoreResult::cost).sum();
                    case PutResult(_, var previous) -> previous == null ? 0 : previous.bytes();
                    case AuthResult _,
                            CompactResult _,
                            LeaseResult _,
                            SettingResult _,
                            Rejected _ ->
                            0;
                };
    }

    private static long cost(List<KeyValue> keyValues) {
        var cost = (long) PART_BYTES * keyValues.size();
        for (var i = 0; i < keyValues.size() && cost <= SMALL_BYTES_MAX; i++) {
            cost += keyValues.get(i).bytes();
        }
        return cost;
    }
}
