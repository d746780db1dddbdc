package io.balsa.cli.cluster;

import java.io.IOException;
import java.io.Writer;

/// Reads the output of a running command, and stops at some point, as `head` does.
final class OutputReader extends Writer {
    private final StringBuilder text = new StringBuilder();
    private boolean isGone;

    synchronized boolean hasRead(String words) {
        return text.indexOf(words) >= 0;
    }

    /// Simulates a closed pipe from now on.
    synchronized void leave() {
        isGone = true;
    }

    @Override
    public synchronized void write(char[] characters, int offset, int length) throws IOException {
        if (isGone) {
            throw new IOException("broken pipe");
        }
        text.append(characters, offset, length);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
