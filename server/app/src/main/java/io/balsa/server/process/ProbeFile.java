package io.balsa.server.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.server.service.health.DiskProbe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file in a data directory that health checks write to.
public record ProbeFile(Path directory) implements DiskProbe.Target {
    @Override
    public void write() throws IOException {
        try {
            Files.write(directory.resolve("PROBE"), new byte[] {1}, CREATE, WRITE, DSYNC);
        } catch (IOException failure) {
            throw FileDisk.isFull(failure)
                    ? new DiskFullException("no space for " + this)
                    : failure;
        }
    }

    @Override
    public String toString() {
        return directory.resolve("PROBE").toString();
    }
}
