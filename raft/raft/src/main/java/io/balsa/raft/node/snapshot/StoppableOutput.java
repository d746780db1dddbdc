package io.balsa.raft.node.snapshot;

import io.balsa.raft.node.runtime.Callbacks;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;

/// The stream of a snapshot that is being written. Fails when the member stops, or restores
/// another.
final class StoppableOutput extends FilterOutputStream {
    private final BooleanSupplier isStopping;

    StoppableOutput(OutputStream content, BooleanSupplier isStopping) {
        super(content);
        this.isStopping = isStopping;
    }

    void checkNotStopping() throws IOException {
        Callbacks.clearInterrupt();
        if (isStopping.getAsBoolean()) {
            throw new IOException("the snapshot was aborted");
        }
    }

    @Override
    public void write(int octet) throws IOException {
        checkNotStopping();
        out.write(octet);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        checkNotStopping();
        out.write(bytes, offset, length);
    }
}
