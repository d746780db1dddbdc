package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;

/// Checks that the tests of the contract find every way to break it.
class BrokenStateMachinesTest {
    /// A broken state machine, and the tests that must find it.
    record Broken(String name, Supplier<WordCounter> machine, List<Trial> trials) {
        @Override
        public String toString() {
            return name;
        }
    }

    @FunctionalInterface
    interface Trial {
        void run(WordCounterTest test) throws Exception;
    }

    static List<Broken> brokenMachines() {
        return List.of(
                new Broken(
                        "a view of the live state",
                        LiveView::new,
                        List.of(WordCounterTest::showsNothingInAViewThatWasAppliedLater)),
                new Broken(
                        "a restore that adds",
                        AddingRestore::new,
                        List.of(WordCounterTest::forgetsEverythingThatASnapshotReplaces)),
                new Broken(
                        "results that differ from machine to machine",
                        Undetermined::new,
                        List.of(WordCounterTest::goesThroughTheSameStatesWithTheSameCommands)),
                new Broken(
                        "commands that are kept by reference",
                        KeepsCommands::new,
                        List.of(WordCounterTest::keepsNoBytesOfACommand)),
                new Broken(
                        "a command that is changed",
                        ChangesCommands::new,
                        List.of(WordCounterTest::goesThroughTheSameStatesWithTheSameCommands)),
                new Broken(
                        "an error that is swallowed",
                        SwallowsErrors::new,
                        List.of(WordCounterTest::saysWhenASnapshotCannotBeWritten)));
    }

    @ParameterizedTest
    @MethodSource("brokenMachines")
    void isDetected(Broken broken) {
        for (var trial : broken.trials) {
            var test =
                    new WordCounterTest() {
                        @Override
                        protected WordCounter create() {
                            return broken.machine.get();
                        }
                    };
            assertThat(isPassed(trial, test)).isFalse();
            assertThat(isPassed(trial, new WordCounterTest())).isTrue();
        }
    }

    private static boolean isPassed(Trial trial, WordCounterTest test) {
        try {
            trial.run(test);
            return true;
        } catch (Exception | AssertionError found) {
            return false;
        }
    }

    @Test
    void coversSeveralKindsOfBug() {
        assertThat(brokenMachines()).hasSizeGreaterThan(5);
    }

    private static final class LiveView extends WordCounter {
        @Override
        public StateView view() {
            return viewOf(counts);
        }
    }

    private static final class AddingRestore extends WordCounter {
        @Override
        public void restore(InputStream in) throws IOException {
            var before = new HashMap<>(counts);
            super.restore(in);
            before.forEach(counts::putIfAbsent);
        }
    }

    private static final class Undetermined extends WordCounter {
        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            return super.apply(id, command) + System.identityHashCode(this);
        }
    }

    private static final class KeepsCommands extends WordCounter {
        private final HashMap<EntryId, ByteBuffer> kept = new HashMap<>();

        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            kept.put(id, command);
            counts.clear();
            kept.values()
                    .forEach(each ->
                            counts.merge(UTF_8.decode(each.duplicate()).toString(), 1L, Long::sum));
            return 1L;
        }
    }

    private static final class ChangesCommands extends WordCounter {
        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            command.put(0, (byte) 'W');
            return super.apply(id, command);
        }
    }

    private static final class SwallowsErrors extends WordCounter {
        @Override
        public StateView view() {
            var view = super.view();
            return out -> {
                try {
                    view.writeTo(out);
                } catch (IOException _) {
                    // The machine does what the contract forbids.
                }
            };
        }
    }
}
