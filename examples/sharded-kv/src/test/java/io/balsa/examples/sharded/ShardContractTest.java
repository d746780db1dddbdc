package io.balsa.examples.sharded;

import io.balsa.raft.testkit.contract.StateMachineContract;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

class ShardContractTest extends StateMachineContract<Boolean, Shard> {
    @Override
    protected Shard create() {
        return new Shard();
    }

    @Override
    protected ByteBuffer command(RandomGenerator random) {
        var key = "key-" + random.nextInt(20);
        return switch (random.nextInt(6)) {
            case 0 -> Shard.delete(key);
            case 1 -> ByteBuffer.allocate(Long.BYTES).putLong(0, random.nextLong());
            default -> Shard.put(key, "a=" + random.nextInt(5));
        };
    }

    @Override
    protected Object state(Shard shard) {
        return List.of(Map.copyOf(shard.values()), shard.stateDigest());
    }
}
