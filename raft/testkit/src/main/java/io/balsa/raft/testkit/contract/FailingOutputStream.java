package io.balsa.raft.testkit.contract;

import java.io.IOException;
import java.io.OutputStream;

/// A stream whose writes all fail.
final class FailingOutputStream extends OutputStream {
    @Override
    public void write(int value) throws IOException {
        throw new IOException("simulated write failure");
    }
}
