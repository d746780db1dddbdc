package io.balsa.examples.sharded;

import io.balsa.raft.testkit.simulation.StateMachineSimulation;

import org.junit.jupiter.api.Test;

import java.util.List;

class ShardSimulationTest {
    @Test
    void replicasAgreeAfterAnyFault() {
        StateMachineSimulation.of(Shard::new)
                .commands(random -> {
                    var key = random.nextBoolean() ? "a" : "b";
                    return random.nextInt(4) == 0
                            ? Shard.delete(key)
                            : Shard.put(key, "v" + random.nextInt());
                })
                .state(shard -> List.of(shard.value("a"), shard.value("b")))
                .run(2);
    }
}
