package io.balsa.server.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.server.service.health.DiskProbe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file in a data directory that health checks write to.
public record ProbeFile(Path directory) implements DiskProbe.Target {
    @Override
    public void write() throws IOException {
        Files.write(directory.resolve("PROBE"), new byte[] {1}, CREATE, WRITE, DSYNC);
    }

    @Override
    public String toString() {
        return directory.resolve("PROBE").toString();
    }
}
