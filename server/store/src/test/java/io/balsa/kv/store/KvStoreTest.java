package io.balsa.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;
import io.balsa.raft.testkit.contract.StateMachineContract;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.random.RandomGenerator;

/// The store honors the state machine contract, including its cached results.
class KvStoreTest extends StateMachineContract<LazyResult, KvStore> {
    /// Few and small, so that sessions and cached results are evicted constantly.
    private static final SessionLimits LIMITS = new SessionLimits(3, 4, 2_000);

    @Override
    protected KvStore create() {
        return new KvStore(
                new MemoryDisk(),
                StoreOptions.DEFAULT
                        .withLimits(LIMITS, KvStore.REVOKE_KEYS_MAX)
                        .withCacheBytes(1_000)
                        .withFileBytes(2_000));
    }

    @Override
    protected ByteBuffer command(RandomGenerator random) {
        return random.nextInt(10) == 0
                ? UTF_8.encode("nonsense " + random.nextInt())
                : CommandFormat.encode(sense(random), once(random));
    }

    private static Operation sense(RandomGenerator random) {
        var key = key(random);
        var value = Bytes.of("value-" + random.nextInt(5));
        return switch (random.nextInt(5)) {
            case 0 -> new Operation.DeleteRange(new KeyRange(key, key(random)), true);
            case 1 -> new Operation.DeleteRange(KeyRange.of(key), false);
            case 2 ->
                    Operation.Txn.compareAndSet(
                            List.of(Compare.valueIs(key, Bytes.of("value-1"))), key, value);
            default -> new Operation.Put(key, value, random.nextBoolean());
        };
    }

    private static @Nullable SessionSerial once(RandomGenerator random) {
        return random.nextBoolean()
                ? null
                : new SessionSerial(
                        Bytes.of("session-" + random.nextInt(5)),
                        random.nextInt(12),
                        random.nextBoolean(),
                        random.nextInt(10));
    }

    /// Enough that the store has several runs to share with its views.
    private static Bytes key(RandomGenerator random) {
        return Bytes.of("key-" + random.nextInt(1_000));
    }

    @Override
    protected Object outcome(LazyResult result) {
        return result.result();
    }

    @Override
    protected Object state(KvStore machine) {
        return machine.digest();
    }
}
