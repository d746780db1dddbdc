package io.balsa.cli.data;

import io.balsa.cli.terminal.ProgressBar;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.DiskFile;
import io.balsa.raft.log.disk.GrowingFile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the bytes read from disks, to report progress as a fraction of their total file size.
final class ReadProgress {
    private final AtomicLong readBytes = new AtomicLong();
    private final AtomicLong allBytes = new AtomicLong();

    /// Wraps a disk whose files are expected to be read once.
    Disk counting(Disk disk) throws IOException {
        for (var name : disk.list()) {
            try (var file = disk.open(name)) {
                allBytes.addAndGet(file.size());
            }
        }
        return new CountedDisk(disk, readBytes);
    }

    /// Thread-safe.
    ProgressBar.Step step(String text) {
        var read = readBytes.get();
        return read == 0
                ? ProgressBar.Step.of(text)
                : ProgressBar.Step.of(text, read, allBytes.get());
    }

    private record CountedDisk(Disk disk, AtomicLong readBytes) implements Disk {
        @Override
        public DiskFile open(String name) throws IOException {
            return new CountedFile(disk.open(name), readBytes);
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

    private record CountedFile(DiskFile file, AtomicLong readBytes) implements DiskFile {
        @Override
        public String name() {
            return file.name();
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
            var before = target.position();
            file.read(position, target);
            readBytes.addAndGet(target.position() - before);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
