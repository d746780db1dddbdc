package io.balsa.server.main.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.base.disk.NoSpace;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.server.kernel.health.DiskProbe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file in a data directory that health checks write to. Thread-safe.
public final class ProbeFile implements DiskProbe.Target, AutoCloseable {
    private final Path file;
    private boolean isClosed;

    public ProbeFile(Path directory) {
        this.file = directory.resolve("PROBE");
    }

    /// Waits for a write in progress, and ignores later ones.
    @Override
    public synchronized void close() {
        isClosed = true;
    }

    @Override
    public synchronized void write() throws IOException {
        if (isClosed) {
            return;
        }
        try {
            Files.write(file, new byte[] {1}, CREATE, WRITE, DSYNC);
        } catch (IOException failure) {
            throw NoSpace.isCauseOf(failure)
                    ? new DiskFullException("no space for " + this)
                    : failure;
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
