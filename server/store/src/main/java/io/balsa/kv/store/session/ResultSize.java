package io.balsa.kv.store.session;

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

import java.util.List;

/// The approximate heap size of a response. It is a formula, not a measurement, because every
/// member must compute the same number.
final class ResultSize {
    private static final long OBJECT = 64;

    private ResultSize() {}

    static long of(KvResult result) {
        return OBJECT
                + switch (result) {
                    case PutResult(_, var previous) -> previous == null ? 0 : of(previous);
                    case DeleteResult(_, _, var previous) -> of(previous);
                    case RangeResult range -> of(range.keyValues());
                    case TxnResult txn -> txn.results().stream().mapToLong(ResultSize::of).sum();
                    case LeaseResult(_, var ttlMillis) -> (long) Long.BYTES * ttlMillis.size();
                    case CompactResult _, AuthResult _, SettingResult _, Rejected _ -> 0;
                };
    }

    private static long of(List<KeyValue> keyValues) {
        return keyValues.stream().mapToLong(ResultSize::of).sum();
    }

    private static long of(KeyValue keyValue) {
        return OBJECT + keyValue.bytes();
    }
}
