package io.balsa.benchmarks.group.contender;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/// A system under test, which replicates commands among three members in one process.
public interface Contender {
    /// The name on the command line and in tables.
    String name();

    /// A description: versions, transport, log, and what is durable when a write is acknowledged.
    String setUp();

    /// Starts three members with their data in the empty `directory`. Returns once they have a
    /// leader.
    Group start(Path directory) throws Exception;

    /// Takes the clients' commands.
    interface Target {
        /// Proposes a command with a key of 16 bytes and a value to the leader. Calls `done` with
        /// the failure, or with null when the command is committed and applied on the leader. Can
        /// be called from any thread.
        void put(byte[] command, BiConsumer<@Nullable Object, @Nullable Throwable> done);
    }

    /// Three running members.
    interface Group extends Target, AutoCloseable {
        /// The number of fsyncs of all members so far; -1 if unknown.
        default long syncs() {
            return -1;
        }

        @Override
        void close() throws IOException;
    }
}
