package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.command.Command;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// The power fails during each I/O call in turn, and tears what was not synced. Or the process is
/// killed there, and the power fails once the next one is done.
@Tag("extended")
class PowerFailureTest {
    private static final int COMMANDS = 120;

    private interface Life {
        void live(Replica replica) throws IOException;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void whileWritingCheckpointingAndCleaning(long seed) throws Exception {
        var log = Replica.randomLog(seed, COMMANDS);

        assertSurvives(
                log,
                replica -> {
                    replica.runThrough(COMMANDS / 2 + 10);
                    replica.store.upkeep().sync();
                    replica.restartProcess();
                    replica.runThrough(COMMANDS);
                });
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 5, 6})
    void whileInstallingSnapshots(long seed) throws Exception {
        var log = Replica.randomLog(seed, COMMANDS);
        var first = new Replica(log, seed);
        first.runThrough(70);
        var second = new Replica(log, seed);
        second.runThrough(COMMANDS - 5);

        assertSurvives(
                log,
                replica -> {
                    replica.runThrough(22);
                    replica.install(first);
                    replica.runThrough(80);
                    replica.install(second);
                    replica.runThrough(COMMANDS);
                });
    }

    /// After the failure, `life` starts again from the latest snapshot.
    private static void assertSurvives(List<Command> log, Life life) throws Exception {
        var expected = new Replica(log, 0);
        expected.applyThrough(COMMANDS);
        var content = expected.content();
        for (var isKill : List.of(false, true)) {
            var calls = 0;
            for (var hasFailed = true; hasFailed; calls++) {
                var replica = new Replica(log, calls);
                replica.disk.losePowerAfter(calls);
                hasFailed = fails(life, replica);
                replica.disk.cancelPowerFailure();
                replica.disk.keepPageCache(isKill);
                replica.restart();
                // A partial file may have holes, which fails the first attempt to complete it.
                if (fails(life, replica)) {
                    life.live(replica);
                }
                if (isKill) {
                    replica.restart();
                    replica.applyThrough(COMMANDS);
                }

                assertThat(replica.content())
                        .as("after a %s in call %d", isKill ? "kill" : "failure", calls)
                        .isEqualTo(content);
            }
            assertThat(calls).isGreaterThan(50);
        }
    }

    private static boolean fails(Life life, Replica replica) {
        try {
            life.live(replica);
            return false;
        } catch (IOException | UncheckedIOException failure) {
            if (replica.disk.hasPower()) {
                assertThat(failure).hasMessageContaining("is damaged");
            }
            return true;
        }
    }
}
