package io.balsa.benchmarks.group.bare;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Stores the commands of a member of a pipeline.
interface Journal {
    /// Appends commands, each with a four-byte length prefix. They are durable when this returns.
    void append(ByteBuffer commands) throws IOException;
}
