package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.testkit.world.DirectTransfer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A snapshot in memory, with the files that it refers to. It reaches another state machine as it
/// would through a member: the files first.
final class WrittenSnapshot {
    /// Odd, so that chunks end within the records of a file.
    private static final int CHUNK_BYTES = 1_021;

    private final byte[] content;
    private final Map<StateFiles.File, ByteBuffer> files;

    private WrittenSnapshot(byte[] content, Map<StateFiles.File, ByteBuffer> files) {
        this.content = content;
        this.files = files;
    }

    /// Takes a snapshot, which becomes the latest of `machine`.
    static WrittenSnapshot of(StateMachine<?> machine) throws IOException {
        try (var view =
                requireNonNull(
                        StateMachineAdapter.of(machine).view(), "a machine that takes snapshots")) {
            return of(machine, view);
        }
    }

    /// Writes a view of `machine`, which becomes its latest snapshot.
    static WrittenSnapshot of(StateMachine<?> machine, StateView view) throws IOException {
        var bytes = new ByteArrayOutputStream();
        view.writeTo(bytes);
        view.onStored();
        var files = StateMachineAdapter.of(machine).files();
        if (files == null) {
            return new WrittenSnapshot(bytes.toByteArray(), Map.of());
        }
        try (var outgoing =
                files.open(EntryId.NONE, new ByteArrayInputStream(bytes.toByteArray()))) {
            return new WrittenSnapshot(bytes.toByteArray(), read(outgoing));
        }
    }

    static Map<StateFiles.File, ByteBuffer> read(StateFiles.Outgoing outgoing) throws IOException {
        var files = new LinkedHashMap<StateFiles.File, ByteBuffer>();
        for (var file : outgoing.files()) {
            var bytes = ByteBuffer.allocate(Math.toIntExact(file.bytes()));
            for (var position = 0; position < bytes.limit(); position += CHUNK_BYTES) {
                var chunk = bytes.slice(position, Math.min(CHUNK_BYTES, bytes.limit() - position));
                outgoing.read(file, position, chunk);
                assertThat(chunk.remaining()).as("missing bytes of %s", file).isZero();
            }
            files.put(file, bytes);
        }
        return files;
    }

    int bytes() {
        return content.length;
    }

    InputStream content() {
        return new ByteArrayInputStream(content);
    }

    /// Sends the files to `machine`, and restores it.
    void install(StateMachine<?> machine) throws IOException {
        sendFiles(machine);
        StateMachineAdapter.of(machine).restore(content());
    }

    /// Sends the files that `machine` lacks. Returns how many bytes that took.
    long sendFiles(StateMachine<?> machine) throws IOException {
        return sendFiles(machine, Long.MAX_VALUE);
    }

    /// The same, but abandons the transfer unfinished after `bytesMax`.
    long sendFiles(StateMachine<?> machine, long bytesMax) throws IOException {
        var target = StateMachineAdapter.of(machine).files();
        return target == null ? 0 : DirectTransfer.send(new CopiedFiles(files), target, bytesMax);
    }

    private record CopiedFiles(Map<StateFiles.File, ByteBuffer> contents)
            implements StateFiles.Outgoing {
        @Override
        public List<StateFiles.File> files() {
            return List.copyOf(contents.keySet());
        }

        @Override
        public void read(StateFiles.File file, long position, ByteBuffer target) {
            var length = (int) Math.min(target.remaining(), file.bytes() - position);
            target.put(requireNonNull(contents.get(file)).slice((int) position, length));
        }

        @Override
        public void close() {}
    }
}
