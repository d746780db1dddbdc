package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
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

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/// A checksum over state. Lengths are added before contents, so that states with shifted borders
/// differ.
public final class StateChecksum {
    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    /// The checksum of all pairs and leases.
    public static StateChecksum of(MvccStore store) {
        var digest = new StateChecksum();
        digest.number(store.revision());
        digest.number(store.compactedRevision());
        digest.number(store.latest().count(KeyRange.ALL));
        store.latest()
                .scan(
                        KeyRange.ALL,
                        pair -> {
                            digest.pair(pair);
                            return true;
                        });
        store.leases().all().forEach(digest::lease);
        return digest;
    }

    public long value() {
        return checksum.getValue();
    }

    public void number(long value) {
        checksum.update(number.putLong(0, value).clear());
    }

    public void bytes(Bytes value) {
        number(value.size());
        checksum.update(value.buffer());
    }

    public void pair(KeyValue pair) {
        bytes(pair.key());
        bytes(pair.value());
        number(pair.createRevision());
        number(pair.modRevision());
        number(pair.version());
        number(pair.lease());
    }

    public void lease(Lease lease) {
        number(lease.id());
        number(lease.ttlMillis());
        number(lease.remainingMillis());
        number(lease.renewals());
    }

    public void result(KvResult result) {
        number(result.revision());
        switch (result) {
            case PutResult(_, var previous) -> {
                number('p');
                pairs(previous == null ? List.of() : List.of(previous));
            }
            case DeleteResult(_, var deleted, var previous) -> {
                number('d');
                number(deleted);
                pairs(previous);
            }
            case RangeResult(_, var pairs, var more, var count) -> {
                number(more ? 'm' : 'r');
                number(count);
                pairs(pairs);
            }
            case TxnResult(_, var succeeded, var results) -> {
                number(succeeded ? 's' : 'f');
                number(results.size());
                results.forEach(this::result);
            }
            case CompactResult _ -> number('c');
            case AuthResult _ -> number('a');
            case SettingResult _ -> number('q');
            case LeaseResult(_, var ttlMillis) -> {
                number('l');
                number(ttlMillis.size());
                ttlMillis.forEach(this::number);
            }
            case Rejected(_, var problem) -> bytes(Bytes.of(problem.name()));
        }
    }

    private void pairs(List<KeyValue> pairs) {
        number(pairs.size());
        pairs.forEach(this::pair);
    }
}
