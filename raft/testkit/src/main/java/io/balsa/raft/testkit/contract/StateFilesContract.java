package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.raft.StateMachine;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The contract of a [StateMachine] whose snapshots refer to [StateFiles], in addition to
/// [StateMachineContract]. To test yours, extend this class and implement how to open it on a
/// [Disk]. Make its files so small that a few dozen commands fill several.
///
/// @param <R> the result of a command
/// @param <M> the state machine
public abstract class StateFilesContract<R, M extends StateMachine<R>> {
    /// The number of commands that the receiver has applied, and that the sender has.
    private static final int BEHIND = 20;

    private static final int AHEAD = 50;

    /// Opens the state machine on `disk`, or creates an empty one there.
    protected abstract M open(Disk disk) throws IOException;

    /// A random command. Most commands should add to the files.
    protected abstract ByteBuffer command(RandomGenerator random);

    /// The visible state, as an object that can be compared with `equals`.
    protected abstract Object state(M machine);

    @Test
    void lacksNoFileThatItHasReceived() throws IOException {
        var snapshot = WrittenSnapshot.of(after(AHEAD, disk(1)));
        var receiver = open(disk(2));

        assertThat(snapshot.sendFiles(receiver)).isPositive();
        assertThat(snapshot.sendFiles(receiver)).isZero();
    }

    @Test
    void resumesAnAbandonedTransfer() throws IOException {
        var sender = after(AHEAD, disk(1));
        var snapshot = WrittenSnapshot.of(sender);
        var bytes = snapshot.sendFiles(open(disk(2)));
        var receiver = open(disk(3));

        var sent = snapshot.sendFiles(receiver, bytes / 2);

        assertThat(snapshot.sendFiles(receiver)).isEqualTo(bytes - sent);
        StateMachineAdapter.of(receiver).restore(snapshot.content());
        assertThat(state(receiver)).isEqualTo(state(sender));
    }

    @Test
    void keepsOpenFilesUnchangedDespiteNewerSnapshots() throws IOException {
        var sender = after(BEHIND, disk(1));
        var first = WrittenSnapshot.of(sender);
        try (var outgoing =
                requireNonNull(StateMachineAdapter.of(sender).files())
                        .open(EntryId.NONE, first.content())) {
            var before = WrittenSnapshot.read(outgoing);

            apply(sender, BEHIND + 1, 10 * AHEAD);
            WrittenSnapshot.of(sender);

            assertThat(WrittenSnapshot.read(outgoing)).isEqualTo(before).isNotEmpty();
        }
    }

    @Test
    void keepsReceivedFilesWhenItTakesAnOlderSnapshot() throws IOException {
        var sender = after(AHEAD, disk(1));
        var snapshot = WrittenSnapshot.of(sender);
        var receiver = after(BEHIND, disk(2));
        snapshot.sendFiles(receiver);

        apply(receiver, BEHIND + 1, BEHIND + 5);
        WrittenSnapshot.of(receiver);

        StateMachineAdapter.of(receiver).restore(snapshot.content());
        assertThat(state(receiver)).isEqualTo(state(sender));
    }

    @Test
    void restoresEitherSnapshotWhereverThePowerFailsInATransfer() throws IOException {
        var sender = after(AHEAD, disk(1));
        var snapshot = WrittenSnapshot.of(sender);
        var isFinished = false;
        for (var operations = 0; !isFinished; operations++) {
            var disk = disk(operations);
            var receiver = after(BEHIND, disk);
            var own = WrittenSnapshot.of(receiver);
            var ownState = state(receiver);
            disk.losePowerAfter(operations);
            isFinished = trySend(snapshot, receiver, disk);
            disk.cutPower();
            disk.powerOn();

            var restarted = open(disk);
            StateMachineAdapter.of(restarted).restore(own.content());
            assertThat(state(restarted)).isEqualTo(ownState);
            if (!isFinished) {
                resend(snapshot, restarted);
            }
            StateMachineAdapter.of(restarted).restore(snapshot.content());
            assertThat(state(restarted)).isEqualTo(state(sender));
        }
    }

    /// The next process finds files that the killed one has not synced.
    @Test
    void keepsATransferThatItFinishesAfterAKillWhenThePowerFails() throws IOException {
        var sender = after(AHEAD, disk(1));
        var snapshot = WrittenSnapshot.of(sender);
        var isFinished = false;
        for (var operations = 0; !isFinished; operations++) {
            var disk = disk(operations);
            var receiver = after(BEHIND, disk);
            var own = WrittenSnapshot.of(receiver);
            disk.losePowerAfter(operations);
            isFinished = trySend(snapshot, receiver, disk);
            disk.keepPageCache(true);
            disk.powerOn();
            var restarted = open(disk);
            StateMachineAdapter.of(restarted).restore(own.content());
            resend(snapshot, restarted);

            disk.powerOn();

            var last = open(disk);
            StateMachineAdapter.of(last).restore(snapshot.content());
            assertThat(state(last)).isEqualTo(state(sender));
        }
    }

    /// Whether the transfer finishes before the power fails.
    private boolean trySend(WrittenSnapshot snapshot, M receiver, SimulatedDisk disk)
            throws IOException {
        try {
            snapshot.sendFiles(receiver);
            return true;
        } catch (IOException | UncheckedIOException | StateMachineAdapter.StorageFault failure) {
            if (disk.hasPower()) {
                throw failure;
            }
            return false;
        }
    }

    /// The crash may have torn partial files, and each may fail one attempt.
    private void resend(WrittenSnapshot snapshot, M receiver) throws IOException {
        for (var attempt = 1; ; attempt++) {
            try {
                snapshot.sendFiles(receiver);
                return;
            } catch (IOException corrupt) {
                if (attempt == AHEAD) {
                    throw corrupt;
                }
            }
        }
    }

    private static SimulatedDisk disk(long seed) {
        return new SimulatedDisk(new SplittableRandom(seed));
    }

    private M after(int commands, Disk disk) throws IOException {
        var machine = open(disk);
        apply(machine, 1, commands);
        return machine;
    }

    /// All machines share one history, like the members of a group.
    private void apply(M machine, int first, int last) {
        for (var index = first; index <= last; index++) {
            StateMachineAdapter.of(machine)
                    .apply(new EntryId(1, index), command(new SplittableRandom(index)));
        }
    }
}
