package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.Checkpointing;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.CheckedStateMachine;
import io.balsa.raft.node.machine.StateMachineAdapter;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// The contract of every [StateMachine]. To test yours, extend this class and implement how to
/// create it, a random command, and access to its state.
///
/// Tests of snapshots are skipped if your state machine takes none. If they refer to files, those
/// are copied before each restore; [StateFilesContract] tests them further.
///
/// @param <R> the result of a command; see [#outcome]
/// @param <M> the state machine
public abstract class StateMachineContract<R, M extends StateMachine<R>> {
    private static final int COMMANDS = 500;

    private final List<Path> directories = new ArrayList<>();
    private final List<StateMachineAdapter<R>> opened = new ArrayList<>();

    /// A new, empty state machine.
    protected abstract M create() throws IOException;

    /// A random command. Include every kind, valid and invalid, and use few keys, so that commands
    /// often affect the same ones.
    protected abstract ByteBuffer command(RandomGenerator random);

    /// The visible state, as an object that can be compared with `equals`.
    protected abstract Object state(M machine);

    /// A result as an object that can be compared with `equals`. Override this if results cannot.
    protected @Nullable Object outcome(R result) {
        return result;
    }

    private record Subject<R, M extends StateMachine<R>>(M bare, CheckedStateMachine<R> checked) {}

    private Subject<R, M> machine() throws IOException {
        var bare = create();
        if (bare instanceof Checkpointing) {
            directories.add(Files.createTempDirectory("balsa-contract"));
        }
        var adapted =
                StateMachineAdapter.of(bare, directories.isEmpty() ? null : directories.getLast());
        opened.add(adapted);
        if (adapted.recovers()) {
            adapted.reopen();
        }
        return new Subject<>(bare, new CheckedStateMachine<>(adapted));
    }

    @AfterEach
    void closeMachines() throws IOException {
        opened.forEach(StateMachineAdapter::close);
        for (var directory : directories) {
            FileDisk.deleteDirectory(directory);
        }
    }

    @Test
    void goesThroughTheSameStatesWithTheSameCommands() throws IOException {
        var one = machine();
        var other = machine();
        var commands = commands(1, COMMANDS);
        for (var index = 1; index <= COMMANDS; index++) {
            var id = new EntryId(1 + index / 100, index);
            var result = outcome(one.checked.apply(id, commands.get(index - 1).duplicate()));
            assertThat(outcome(other.checked.apply(id, commands.get(index - 1).duplicate())))
                    .isEqualTo(result);
        }
        assertThat(state(one.bare)).isEqualTo(state(other.bare));
        assertThat(state(one.bare)).isNotEqualTo(state(machine().bare));
    }

    @Test
    void takesCommandsInBuffersOfEveryKind() throws IOException {
        var one = machine();
        var other = machine();
        var commands = commands(2, COMMANDS);
        for (var index = 1; index <= COMMANDS; index++) {
            var id = new EntryId(1, index);
            var command = commands.get(index - 1);
            var result = outcome(one.checked.apply(id, command.duplicate()));
            assertThat(outcome(other.checked.apply(id, otherKind(command, index))))
                    .isEqualTo(result);
        }
        assertThat(state(one.bare)).isEqualTo(state(other.bare));
    }

    private static ByteBuffer otherKind(ByteBuffer command, int kind) {
        var size = command.remaining();
        return switch (kind % 3) {
            case 0 -> ByteBuffer.allocateDirect(size).put(command.duplicate()).flip();
            case 1 -> command.asReadOnlyBuffer();
            default -> {
                var inside = ByteBuffer.allocate(size + 20).position(7);
                inside.put(command.duplicate());
                yield inside.flip().position(7);
            }
        };
    }

    /// The bytes of a command belong to the log and the network, which may reuse them.
    @Test
    void keepsNoBytesOfACommand() throws IOException {
        var machine = machine();
        var expected = machine();
        var commands = commands(3, COMMANDS);
        for (var index = 1; index <= COMMANDS; index++) {
            var id = new EntryId(1, index);
            var bytes = new byte[commands.get(index - 1).remaining()];
            commands.get(index - 1).duplicate().get(bytes);
            expected.checked.apply(id, ByteBuffer.wrap(bytes.clone()));
            machine.checked.apply(id, ByteBuffer.wrap(bytes));
            Arrays.fill(bytes, (byte) 0x55);
        }
        assertThat(state(machine.bare)).isEqualTo(state(expected.bare));
    }

    @Test
    void restoresASnapshotAndContinuesIdentically() throws IOException {
        var machine = machine();
        apply(machine, 1, commands(4, COMMANDS));
        var copy = machine();
        snapshot(machine).install(copy.checked);
        assertThat(state(copy.bare)).isEqualTo(state(machine.bare));
        var more = commands(5, COMMANDS);
        assertThat(apply(copy, COMMANDS + 1, more)).isEqualTo(apply(machine, COMMANDS + 1, more));
        assertThat(state(copy.bare)).isEqualTo(state(machine.bare));
    }

    @Test
    void forgetsEverythingThatASnapshotReplaces() throws IOException {
        assumeTrue(
                machine().checked.files() == null, "files are only exchanged within one history");
        var empty = snapshot(machine());
        var machine = machine();
        apply(machine, 1, commands(6, COMMANDS));
        var other = machine();
        apply(other, 1, commands(7, COMMANDS / 3));

        snapshot(machine).install(other.checked);
        assertThat(state(other.bare)).isEqualTo(state(machine.bare));
        empty.install(other.checked);
        assertThat(state(other.bare)).isEqualTo(state(machine().bare));
        var commands = commands(8, 100);
        assertThat(apply(other, 1, commands)).isEqualTo(apply(machine(), 1, commands));
    }

    @Test
    void catchesUpFromASnapshot() throws IOException {
        var machine = machine();
        apply(machine, 1, commands(23, COMMANDS));
        var behind = machine();
        apply(behind, 1, commands(23, COMMANDS / 3));
        snapshot(behind);

        snapshot(machine).install(behind.checked);

        assertThat(state(behind.bare)).isEqualTo(state(machine.bare));
        var more = commands(24, COMMANDS);
        assertThat(apply(behind, COMMANDS + 1, more)).isEqualTo(apply(machine, COMMANDS + 1, more));
    }

    @Test
    void recoversFromASnapshotOfASnapshot() throws IOException {
        var machine = machine();
        apply(machine, 1, commands(9, COMMANDS));
        var second = machine();
        snapshot(machine).install(second.checked);
        var third = machine();
        snapshot(second).install(third.checked);
        assertThat(state(third.bare)).isEqualTo(state(machine.bare));
    }

    @Test
    void showsNothingInAViewThatWasAppliedLater() throws IOException {
        var machine = machine();
        apply(machine, 1, commands(10, COMMANDS));
        var then = state(machine.bare);
        var copy = machine();
        try (var view = view(machine)) {
            apply(machine, COMMANDS + 1, commands(11, COMMANDS));
            WrittenSnapshot.of(machine.checked, view).install(copy.checked);
        }
        assertThat(state(copy.bare)).isEqualTo(then);
        assertThat(state(machine.bare)).isNotEqualTo(then);
    }

    @Test
    void writesAViewWhileItContinues() throws Exception {
        var machine = machine();
        var expected = machine();
        var first = apply(machine, 1, commands(12, COMMANDS));
        assertThat(apply(expected, 1, commands(12, COMMANDS))).isEqualTo(first);
        var next = COMMANDS + 1;
        for (var round = 0; round < 5; round++) {
            var then = state(machine.bare);
            var written = new CompletableFuture<WrittenSnapshot>();
            var view = view(machine);
            var writer = Thread.ofPlatform().unstarted(() -> write(machine, view, written));
            writer.start();
            var commands = commands(13 + round, COMMANDS);
            assertThat(apply(machine, next, commands)).isEqualTo(apply(expected, next, commands));
            next += COMMANDS;
            var copy = machine();
            written.get().install(copy.checked);
            assertThat(state(copy.bare)).isEqualTo(then);
            writer.join();
            view.close();
        }
        assertThat(state(machine.bare)).isEqualTo(state(expected.bare));
    }

    private void write(
            Subject<R, M> machine, StateView view, CompletableFuture<WrittenSnapshot> written) {
        try {
            written.complete(WrittenSnapshot.of(machine.checked, view));
        } catch (IOException | RuntimeException | Error failure) {
            written.completeExceptionally(failure);
        }
    }

    @Test
    void readsASnapshotThatComesInSmallChunks() throws IOException {
        var machine = machine();
        apply(machine, 1, commands(20, COMMANDS));
        var copy = machine();
        var snapshot = snapshot(machine);
        snapshot.sendFiles(copy.checked);
        copy.checked.restore(new ShortReadInputStream(snapshot.content()));
        assertThat(state(copy.bare)).isEqualTo(state(machine.bare));
    }

    @Test
    void saysWhenASnapshotCannotBeWritten() throws IOException {
        var machine = machine();
        apply(machine, 1, commands(21, COMMANDS));
        try (var view = view(machine)) {
            assertThatThrownBy(() -> view.writeTo(new FailingOutputStream()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("simulated write failure");
        }
        var expected = machine();
        apply(expected, 1, commands(21, COMMANDS));
        assertThat(state(machine.bare)).isEqualTo(state(expected.bare));
        assertThat(snapshot(machine).bytes()).isPositive();
    }

    @Test
    void saysWhenASnapshotCannotBeRead() throws IOException {
        var machine = machine();
        apply(machine, 1, commands(22, COMMANDS));
        var snapshot = snapshot(machine);
        var copy = machine();
        snapshot.sendFiles(copy.checked);
        var firstHalf =
                new ByteArrayInputStream(snapshot.content().readNBytes(snapshot.bytes() / 2));
        var failing =
                new SequenceInputStream(
                        firstHalf,
                        new InputStream() {
                            @Override
                            public int read() throws IOException {
                                throw new IOException("simulated read failure");
                            }

                            @Override
                            public int read(byte[] target, int offset, int length)
                                    throws IOException {
                                return read();
                            }
                        });
        assertThatThrownBy(() -> copy.checked.restore(failing))
                .isInstanceOfAny(IOException.class, StateMachineAdapter.StorageFault.class)
                .hasMessageContaining("simulated read failure");
    }

    private List<ByteBuffer> commands(long seed, int count) {
        var random = new SplittableRandom(seed);
        var commands = new ArrayList<ByteBuffer>();
        for (var i = 0; i < count; i++) {
            commands.add(command(random));
        }
        return commands;
    }

    private List<@Nullable Object> apply(
            Subject<R, M> machine, int firstIndex, List<ByteBuffer> commands) {
        var results = new ArrayList<@Nullable Object>();
        for (var command : commands) {
            var id = new EntryId(1, firstIndex + results.size());
            results.add(outcome(machine.checked.apply(id, command.duplicate())));
        }
        return results;
    }

    private WrittenSnapshot snapshot(Subject<R, M> machine) throws IOException {
        try (var view = view(machine)) {
            return WrittenSnapshot.of(machine.checked, view);
        }
    }

    /// Skips the test if the state machine takes no snapshots.
    private StateView view(Subject<R, M> machine) throws IOException {
        var view = machine.checked.view();
        assumeTrue(view != null, "the machine takes no snapshots");
        return requireNonNull(view);
    }
}
