package io.balsa.raft.testkit.contract;

import java.io.IOException;
import java.io.InputStream;

/// A stream that returns fewer bytes than requested.
final class ShortReadInputStream extends InputStream {
    private final InputStream in;

    ShortReadInputStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        return in.read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return in.read(target, offset, Math.min(length, 3));
    }
}
