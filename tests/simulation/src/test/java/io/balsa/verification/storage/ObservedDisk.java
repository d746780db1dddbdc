package io.balsa.verification.storage;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.ObjIntConsumer;

/// A disk that announces each read, with the name of the file and the number of bytes.
record ObservedDisk(Disk disk, ObjIntConsumer<String> beforeRead) implements Disk {
    @Override
    public DiskFile open(String name) throws IOException {
        var file = disk.open(name);
        return new DiskFile() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public long size() throws IOException {
                return file.size();
            }

            @Override
            public void write(long position, ByteBuffer source) throws IOException {
                file.write(position, source);
            }

            @Override
            public void read(long position, ByteBuffer target) throws IOException {
                beforeRead.accept(name, target.remaining());
                file.read(position, target);
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public DiskFile create(String name, long bytes) throws IOException {
        return disk.create(name, bytes);
    }

    @Override
    public GrowingFile grow(String name) throws IOException {
        return disk.grow(name);
    }

    @Override
    public long freeBytes() {
        return disk.freeBytes();
    }

    @Override
    public boolean exists(String name) throws IOException {
        return disk.exists(name);
    }

    @Override
    public List<String> list() throws IOException {
        return disk.list();
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(name);
    }
}
