package io.balsa.kv.store;

import io.balsa.base.Disk;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.raft.testkit.contract.StateFilesContract;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/// The revision files of the store survive their transfer.
class KvStoreFilesTest extends StateFilesContract<LazyResult, KvStore> {
    @Override
    protected KvStore open(Disk disk) {
        return new KvStore(disk, StoreOptions.DEFAULT.withCacheBytes(1_000).withFileBytes(2_000));
    }

    @Override
    protected ByteBuffer command(RandomGenerator random) {
        var key = Bytes.of("key-" + random.nextInt(10));
        var value = Bytes.of("v".repeat(random.nextInt(500)));
        return CommandFormat.encode(new Operation.Put(key, value, false));
    }

    @Override
    protected Object state(KvStore machine) {
        return machine.digest();
    }
}
