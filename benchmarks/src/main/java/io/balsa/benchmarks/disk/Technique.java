package io.balsa.benchmarks.disk;

import java.io.IOException;
import java.nio.file.Path;

/// A way to write bytes durably.
interface Technique {
    String title();

    /// Creates one or more new files in an empty directory.
    Writing start(Path directory, int bytes) throws IOException;

    /// Performs durable writes sequentially.
    interface Writing extends AutoCloseable {
        /// Writes the next bytes. They are durable when it returns.
        void write() throws IOException;

        @Override
        void close() throws IOException;
    }
}
