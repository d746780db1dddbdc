package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.raft.StateMachine;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The contract of a [StateMachine] that persists its own state, in addition to
/// [StateMachineContract]. The effect of a command and [io.balsa.raft.Durable#applied] must reach
/// the disk together, and a restore must replace both or neither, even if the power fails. To test
/// yours, extend this class and implement how to open it on a [Disk].
///
/// @param <R> the result of a command
/// @param <M> the state machine
public abstract class DurableStateMachineContract<R, M extends StateMachine<R>> {
    private static final int SEEDS = 5;
    private static final int COMMANDS = 12;

    /// Opens the state machine on `disk`, or creates an empty one there.
    protected abstract M open(Disk disk) throws IOException;

    /// A random command. Most commands should change the state.
    protected abstract ByteBuffer command(RandomGenerator random);

    /// The visible state, as an object that can be compared with `equals`.
    protected abstract Object state(M machine);

    /// An operation on a state machine on a disk.
    @FunctionalInterface
    private interface DiskOperation {
        void run(SimulatedDisk disk) throws IOException;
    }

    /// The last applied entry, and the state.
    private record Checkpoint(EntryId applied, Object state) {}

    @Test
    void hasTheEffectOfACommandWithItsIdWhereverThePowerFails() throws IOException {
        for (var seed = 1; seed <= SEEDS; seed++) {
            var commands = commands(seed);
            var checkpoints = checkpoints(commands);
            var isDone = false;
            for (var operations = 0; !isDone; operations++) {
                var disk = new SimulatedDisk(new SplittableRandom(seed + 1_000L * operations));
                disk.losePowerAfter(operations);
                isDone = isDone(disk, whole -> apply(open(whole), commands));
                disk.powerOn();

                var machine = open(disk);

                assertThat(checkpoint(machine)).isIn(checkpoints);
                apply(machine, commands);
                assertThat(checkpoint(machine)).isEqualTo(checkpoints.getLast());
            }
        }
    }

    @Test
    void isRestoredAsAWholeOrNotAtAllWhereverThePowerFails() throws IOException {
        for (var seed = 1; seed <= SEEDS; seed++) {
            var source = open(new SimulatedDisk(new SplittableRandom(seed)));
            apply(source, commands(seed));
            var snapshot = WrittenSnapshot.of(source);
            // Files are only exchanged within one history.
            var before =
                    commands(StateMachineAdapter.of(source).files() == null ? seed + SEEDS : seed)
                            .subList(0, COMMANDS / 2);
            var possible = List.of(checkpoints(before).getLast(), checkpoint(source));
            var isDone = false;
            for (var operations = 0; !isDone; operations++) {
                var disk = new SimulatedDisk(new SplittableRandom(seed + 1_000L * operations));
                var machine = open(disk);
                apply(machine, before);
                disk.losePowerAfter(operations);
                isDone = isDone(disk, unused -> snapshot.install(machine));
                disk.powerOn();

                assertThat(checkpoint(open(disk))).isIn(possible);
            }
        }
    }

    /// Applies those of `commands` that `machine` has not applied yet. The first one has index 1.
    private static <R> void apply(StateMachine<R> machine, List<ByteBuffer> commands) {
        for (var index = (int) StateMachineAdapter.of(machine).applied().index() + 1;
                index <= commands.size();
                index++) {
            StateMachineAdapter.of(machine)
                    .apply(new EntryId(1, index), commands.get(index - 1).duplicate());
        }
    }

    /// Whether `operation` finishes before the power fails.
    private static boolean isDone(SimulatedDisk disk, DiskOperation operation) throws IOException {
        try {
            operation.run(disk);
            disk.cancelPowerFailure();
            return true;
        } catch (IOException | UncheckedIOException | StateMachineAdapter.StorageFault failure) {
            if (disk.hasPower()) {
                throw failure;
            }
            return false;
        }
    }

    /// The state before the first command and after each one.
    private List<Checkpoint> checkpoints(List<ByteBuffer> commands) throws IOException {
        var machine = open(new SimulatedDisk(new SplittableRandom(0)));
        var checkpoints = new ArrayList<Checkpoint>();
        checkpoints.add(checkpoint(machine));
        for (var count = 1; count <= commands.size(); count++) {
            apply(machine, commands.subList(0, count));
            checkpoints.add(checkpoint(machine));
        }
        return checkpoints;
    }

    private Checkpoint checkpoint(M machine) {
        return new Checkpoint(StateMachineAdapter.of(machine).applied(), state(machine));
    }

    private List<ByteBuffer> commands(long seed) {
        var random = new SplittableRandom(seed);
        var commands = new ArrayList<ByteBuffer>();
        for (var i = 0; i < COMMANDS; i++) {
            commands.add(command(random));
        }
        return commands;
    }
}
