package io.balsa.raft.log.disk;

import io.balsa.raft.spi.DiskFullException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A [FileDisk] whose directory is created with its first file. Until then, it costs no fsync.
final class LazyDisk implements Disk {
    private final Path directory;
    private volatile @Nullable Disk disk;

    LazyDisk(Path directory) throws IOException {
        this.directory = directory;
        disk = Files.isDirectory(directory) ? FileDisk.open(directory) : null;
    }

    private synchronized Disk created() throws IOException {
        var opened = disk;
        if (opened == null) {
            try {
                opened = FileDisk.open(directory);
            } catch (IOException failure) {
                throw FileDisk.isFull(failure) ? full() : failure;
            }
            disk = opened;
        }
        return opened;
    }

    private IOException full() {
        return new DiskFullException(
                "the disk is full: cannot create %s; free up disk space".formatted(directory));
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return created().open(name);
    }

    @Override
    public DiskFile create(String name, long bytes) throws IOException {
        return created().create(name, bytes);
    }

    @Override
    public GrowingFile grow(String name) throws IOException {
        return created().grow(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        created().rename(from, to);
    }

    @Override
    public long freeBytes() {
        var opened = disk;
        return opened == null ? Long.MAX_VALUE : opened.freeBytes();
    }

    @Override
    public boolean exists(String name) throws IOException {
        var opened = disk;
        return opened != null && opened.exists(name);
    }

    @Override
    public List<String> list() throws IOException {
        var opened = disk;
        return opened == null ? List.of() : opened.list();
    }

    @Override
    public void delete(String name) throws IOException {
        var opened = disk;
        if (opened != null) {
            opened.delete(name);
        }
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
