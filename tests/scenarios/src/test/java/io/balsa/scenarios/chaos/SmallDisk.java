package io.balsa.scenarios.chaos;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.balsa.raft.log.disk.FileDisk;
import io.balsa.scenarios.ShellCommand;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A small file system in memory that can be full.
final class SmallDisk implements AutoCloseable {
    private static final byte[] ZEROS = new byte[64 << 10];

    private final Path directory;
    private final int mebibytes;

    private SmallDisk(Path directory, int mebibytes) {
        this.directory = directory;
        this.mebibytes = mebibytes;
    }

    /// @param directory an empty directory, which becomes the root of the disk
    static SmallDisk at(Path directory, int mebibytes) throws IOException {
        var disk = new SmallDisk(directory, mebibytes);
        disk.mount();
        return disk;
    }

    private void mount() throws IOException {
        ShellCommand.run(
                "mount -t tmpfs -o size=%dm balsa-chaos %s".formatted(mebibytes, directory));
    }

    /// Deletes everything on the disk. No process may use it at that time.
    void wipe() throws IOException {
        close();
        mount();
    }

    /// Uses all free space. Can be called again.
    void fill() throws IOException {
        try (var ballast = Files.newOutputStream(ballast(), CREATE, APPEND)) {
            while (true) {
                ballast.write(ZEROS);
            }
        } catch (IOException failure) {
            if (!FileDisk.isFull(failure)) {
                throw failure;
            }
        }
    }

    /// Frees that space again.
    void free() throws IOException {
        Files.deleteIfExists(ballast());
    }

    private Path ballast() {
        return directory.resolve("ballast");
    }

    @Override
    public void close() throws IOException {
        ShellCommand.run("umount -l " + directory);
    }
}
