package io.balsa.raft.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.random.RandomGenerator;

class WordCounterTest extends StateMachineContract<Long, WordCounter> {
    @Override
    protected WordCounter create() {
        return new WordCounter();
    }

    @Override
    protected ByteBuffer command(RandomGenerator random) {
        return UTF_8.encode("word " + random.nextInt(100));
    }

    @Override
    protected Object state(WordCounter machine) {
        return Map.copyOf(machine.counts);
    }
}
