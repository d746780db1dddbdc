package io.balsa.scenarios.chaos;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.balsa.scenarios.ShellCommand;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A small file system in memory that can be full.
final class SmallDisk implements AutoCloseable {
    private static final byte[] ZEROS = new byte[64 << 10];

    private final Path folder;
    private final int mebibytes;

    private SmallDisk(Path folder, int mebibytes) {
        this.folder = folder;
        this.mebibytes = mebibytes;
    }

    /// @param folder an empty folder, which becomes the root of the disk
    static SmallDisk at(Path folder, int mebibytes) throws IOException {
        var disk = new SmallDisk(folder, mebibytes);
        disk.mount();
        return disk;
    }

    private void mount() throws IOException {
        ShellCommand.run("mount -t tmpfs -o size=%dm balsa-chaos %s".formatted(mebibytes, folder));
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
        } catch (IOException full) {
            // Other processes may use or free some space at the same time.
            if (Files.getFileStore(folder).getUsableSpace() > ZEROS.length) {
                throw full;
            }
        }
    }

    /// Frees that space again.
    void free() throws IOException {
        Files.deleteIfExists(ballast());
    }

    private Path ballast() {
        return folder.resolve("ballast");
    }

    @Override
    public void close() throws IOException {
        ShellCommand.run("umount -l " + folder);
    }
}
