package io.balsa.raft.node.snapshot;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.StateFiles;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Files in memory. The position of each buffer is how much of its file is there.
final class MemoryFiles implements StateFiles {
    final Map<File, ByteBuffer> contents = new LinkedHashMap<>();
    Runnable onOpen = () -> {};
    boolean isReadable = true;
    long freeBytes = Long.MAX_VALUE;
    int open;
    int finished;

    void add(String name, byte[] content) {
        contents.put(
                new File(name, content.length), ByteBuffer.allocate(content.length).put(content));
    }

    /// The part of the file that is there.
    ByteBuffer bytesOf(File file) {
        return bufferOf(file).duplicate().flip();
    }

    private ByteBuffer bufferOf(File file) {
        return requireNonNull(contents.get(file));
    }

    @Override
    public void read(String file, long position, ByteBuffer target) throws IOException {
        var found = contents.keySet().stream().filter(each -> each.name().equals(file)).findAny();
        new Transfer()
                .read(found.orElseThrow(() -> new IOException("no such file")), position, target);
    }

    @Override
    public Outgoing open(EntryId last, InputStream snapshot) {
        onOpen.run();
        open++;
        return new Transfer();
    }

    @Override
    public Incoming receive(List<File> offered) {
        offered.forEach(
                file -> contents.putIfAbsent(file, ByteBuffer.allocate((int) file.bytes())));
        open++;
        return new Transfer();
    }

    private final class Transfer implements Outgoing, Incoming {
        @Override
        public List<File> files() {
            return List.copyOf(contents.keySet());
        }

        @Override
        public void read(File file, long position, ByteBuffer target) throws IOException {
            if (!isReadable) {
                throw new IOException("it is damaged");
            }
            var content = bufferOf(file);
            var bytes = Math.min(target.remaining(), content.position() - (int) position);
            target.put(content.slice((int) position, bytes));
        }

        @Override
        public long received(File file) {
            return bufferOf(file).position();
        }

        @Override
        public void write(File file, ByteBuffer bytes) throws IOException {
            freeBytes -= bytes.remaining();
            if (freeBytes < 0) {
                throw new DiskFullException("no space in this test");
            }
            bufferOf(file).put(bytes);
        }

        @Override
        public void finish() {
            finished++;
        }

        @Override
        public void close() {
            open--;
        }
    }
}
