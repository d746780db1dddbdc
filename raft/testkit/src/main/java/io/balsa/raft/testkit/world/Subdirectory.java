package io.balsa.raft.testkit.world;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;

import java.io.IOException;
import java.util.List;

/// The files of a [SimulatedDisk] whose path begins with `prefix`.
record Subdirectory(SimulatedDisk disk, String prefix) implements Disk {
    @Override
    public DiskFile open(String name) throws IOException {
        return disk.open(prefix + name);
    }

    @Override
    public DiskFile create(String name, long bytes) throws IOException {
        return disk.create(prefix + name, bytes);
    }

    @Override
    public GrowingFile grow(String name) throws IOException {
        return disk.grow(prefix + name);
    }

    @Override
    public long freeBytes() {
        return disk.freeBytes();
    }

    @Override
    public boolean exists(String name) throws IOException {
        return disk.exists(prefix + name);
    }

    @Override
    public List<String> list() throws IOException {
        return disk.list(prefix);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(prefix + from, prefix + to);
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(prefix + name);
    }
}
