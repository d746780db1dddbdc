package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.codec.CommandFormat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.util.stream.LongStream;

/// The store returns the same results as the naive [Model] for random requests.
class ModelTest {
    private static final int COMMANDS = 60;

    @ParameterizedTest(name = "-Dsim.first={0}")
    @MethodSource("seeds")
    void matchesTheModel(long seed) throws IOException {
        var random = new RandomCommands(seed);
        var model = new Model();
        var store = new LoggedStore();

        for (var i = 0; i < COMMANDS; i++) {
            var command = random.command();
            assertThat(store.apply(command)).as("%s", command).isEqualTo(model.run(command));
            if (i % 5 == 4) {
                var other = i % 15 == 14 ? random.compaction() : random.leaseCommand();
                assertThat(store.apply(CommandFormat.encode(other)))
                        .as("%s", other)
                        .isEqualTo(model.run(other, store.lastIndex()));
            }
            if (i % 20 == 16) {
                store.checkpointAndClean();
            }
            var query = random.query();
            assertThat(store.store.read(query)).as("%s", query).isEqualTo(model.run(query));
        }
    }

    static LongStream seeds() {
        var first = Long.getLong("sim.first", 1);
        return LongStream.range(first, first + Long.getLong("sim.seeds", 500));
    }
}
