package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.Disk;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Checks that a state machine with a disk can keep the contract, and that the tests find every way
/// to break it.
class DurableWordCounterCrashTest extends DurableStateMachineContract<Long, DurableWordCounter> {
    @Override
    protected DurableWordCounter open(Disk disk) throws IOException {
        return new DurableWordCounter(disk);
    }

    @Override
    protected ByteBuffer command(RandomGenerator random) {
        return UTF_8.encode("word " + random.nextInt(10));
    }

    @Override
    protected Object state(DurableWordCounter machine) {
        return Map.copyOf(machine.counts);
    }

    @Test
    void findsAnIdThatComesToTheDiskBeforeTheEffect() {
        var test =
                new DurableWordCounterCrashTest() {
                    @Override
                    protected DurableWordCounter open(Disk disk) throws IOException {
                        return new HastyId(disk);
                    }
                };
        assertThatThrownBy(test::hasTheEffectOfACommandWithItsIdWhereverThePowerFails)
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void findsARestoreThatBeginsWithAnEmptyDisk() {
        var test =
                new DurableWordCounterCrashTest() {
                    @Override
                    protected DurableWordCounter open(Disk disk) throws IOException {
                        return new HastyRestore(disk);
                    }
                };
        assertThatThrownBy(test::isRestoredAsAWholeOrNotAtAllWhereverThePowerFails)
                .isInstanceOf(AssertionError.class);
    }

    private static final class HastyId extends DurableWordCounter {
        HastyId(Disk disk) throws IOException {
            super(disk);
        }

        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            note(id);
            return super.apply(id, command);
        }
    }

    private static final class HastyRestore extends DurableWordCounter {
        HastyRestore(Disk disk) throws IOException {
            super(disk);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            counts.clear();
            note(EntryId.NONE);
            super.restore(in);
        }
    }
}
