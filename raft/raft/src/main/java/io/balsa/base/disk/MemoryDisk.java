package io.balsa.base.disk;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;

import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// A [Disk] on the heap, for data that need not be durable. Thread-safe.
public final class MemoryDisk implements Disk {
    private final NavigableMap<String, Content> files = new TreeMap<>();

    @Override
    public synchronized DiskFile open(String name) throws IOException {
        return new OpenFile(name, content(name));
    }

    @Override
    public synchronized DiskFile create(String name, long bytes) {
        var content = new Content();
        content.resize(bytes);
        files.put(name, content);
        return new OpenFile(name, content);
    }

    @Override
    public synchronized GrowingFile grow(String name) {
        return new OpenFile(name, files.computeIfAbsent(name, unused -> new Content()));
    }

    @Override
    public synchronized boolean exists(String name) {
        return files.containsKey(name);
    }

    @Override
    public synchronized List<String> list() {
        return List.copyOf(files.keySet());
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        var content = content(from);
        files.remove(from);
        files.put(to, content);
    }

    @Override
    public synchronized void delete(String name) {
        files.remove(name);
    }

    private Content content(String name) throws FileNotFoundException {
        var content = files.get(name);
        if (content == null) {
            throw new FileNotFoundException(name);
        }
        return content;
    }

    private static final class Content {
        private byte[] bytes = {};
        private int size;

        synchronized long size() {
            return size;
        }

        synchronized void resize(long newSize) {
            size = Math.toIntExact(newSize);
            if (size > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(size, 2 * bytes.length));
            }
        }

        synchronized void write(long position, ByteBuffer source) {
            resize(Math.max(size, position + source.remaining()));
            source.get(bytes, (int) position, source.remaining());
        }

        synchronized void read(long position, ByteBuffer target) {
            if (position < size) {
                target.put(
                        bytes, (int) position, (int) Math.min(target.remaining(), size - position));
            }
        }
    }

    private record OpenFile(String name, Content content) implements DiskFile, GrowingFile {
        @Override
        public long size() {
            return content.size();
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            if (position < 0 || position + source.remaining() > size()) {
                throw new EOFException(
                        "%s ends before %d".formatted(name, position + source.remaining()));
            }
            content.write(position, source);
        }

        @Override
        public void read(long position, ByteBuffer target) {
            content.read(position, target);
        }

        @Override
        public void append(ByteBuffer source) {
            content.write(size(), source);
        }

        @Override
        public void truncate(long bytes) {
            content.resize(Math.min(bytes, size()));
        }

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }
}
