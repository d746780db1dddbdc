package io.balsa.raft.testkit.contract;

import io.balsa.base.Disk;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.DurableFileRegisters;
import io.balsa.raft.testkit.simulation.FileRegisters;
import io.balsa.raft.testkit.simulation.RegisterMap;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Nested;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Checks the simulator's state machine with files against all contracts.
class FileRegistersTest {
    private static ByteBuffer put(RandomGenerator random) {
        var value = new Action.Put("value-" + random.nextInt(5));
        return new RegisterMap().command("key-" + random.nextInt(10), value);
    }

    @Nested
    class Commands extends StateMachineContract<Result, FileRegisters> {
        @Override
        protected FileRegisters create() {
            return new FileRegisters(new SimulatedDisk(new SplittableRandom(1)));
        }

        @Override
        protected ByteBuffer command(RandomGenerator random) {
            return put(random);
        }

        @Override
        protected Object state(FileRegisters machine) {
            return machine.digest();
        }
    }

    @Nested
    class Files extends StateFilesContract<Result, FileRegisters> {
        @Override
        protected FileRegisters open(Disk disk) {
            return new FileRegisters(disk);
        }

        @Override
        protected ByteBuffer command(RandomGenerator random) {
            return put(random);
        }

        @Override
        protected Object state(FileRegisters machine) {
            return machine.digest();
        }
    }

    @Nested
    class Durable extends DurableStateMachineContract<Result, DurableFileRegisters> {
        @Override
        protected DurableFileRegisters open(Disk disk) throws IOException {
            return new DurableFileRegisters(disk);
        }

        @Override
        protected ByteBuffer command(RandomGenerator random) {
            return put(random);
        }

        @Override
        protected Object state(DurableFileRegisters machine) {
            return machine.digest();
        }
    }
}
