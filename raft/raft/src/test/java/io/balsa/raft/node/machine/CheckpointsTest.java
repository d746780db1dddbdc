package io.balsa.raft.node.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.Checkpointing;

import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Whatever a checkpoint contains is either restored or rejected.
class CheckpointsTest {
    @TempDir private Path data;

    private record Creating(ThrowingConsumer<Path> content) implements Checkpointing {
        @Override
        public void open(Path directory) {}

        @Override
        public void checkpoint(Path directory) throws IOException {
            content.accept(Files.createDirectory(directory));
        }

        @Override
        public void close() {}
    }

    private Path storeAndRestore(ThrowingConsumer<Path> content) throws Exception {
        var checkpoints = new Checkpoints(new Creating(content), data);
        var snapshot = new ByteArrayOutputStream();
        try (var view = checkpoints.view()) {
            view.writeTo(snapshot);
        }
        checkpoints.restore(new ByteArrayInputStream(snapshot.toByteArray()));
        return data.resolve("state");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "log", "tables/orders"})
    void restoresAnEmptyDirectory(String name) throws Exception {
        var state = storeAndRestore(root -> Files.createDirectories(root.resolve(name)));

        assertThat(state.resolve(name)).isEmptyDirectory();
    }

    @Test
    void restoresAnEmptyFile() throws Exception {
        var state = storeAndRestore(root -> Files.createFile(root.resolve("lock")));

        assertThat(state.resolve("lock")).isEmptyFile();
    }

    @Test
    void keepsAStateToQuarantineThatItCannotLookAt() throws IOException {
        var loop = Files.createSymbolicLink(data.resolve("state"), data.resolve("state"));
        var checkpoints = new Checkpoints(new Creating(root -> {}), data);
        checkpoints.quarantineState();

        assertThatThrownBy(checkpoints::openEmpty)
                .isInstanceOf(StateMachineAdapter.StorageFault.class);
        assertThat(loop).isSymbolicLink();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "table", "missing"})
    void rejectsASymbolicLinkAndKeepsItsTarget(String target, @TempDir Path outside)
            throws IOException {
        var table = Files.writeString(outside.resolve("table"), "rows");
        ThrowingConsumer<Path> link =
                root -> Files.createSymbolicLink(root.resolve("link"), outside.resolve(target));

        assertThatIOException()
                .isThrownBy(() -> storeAndRestore(link))
                .withMessageContaining("link is neither a regular file nor a directory");
        assertThat(table).hasContent("rows");
    }
}
