package io.balsa.raft.testkit.simulation;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.StateFiles;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.zip.CRC32C;

/// The files of [FileRegisters]. A file gets its final name only when it is complete and durable.
final class BlockFiles implements StateFiles {
    private static final String BLOCK = ".block";
    private static final String DRAFT = ".draft";
    private static final String PARTIAL = ".partial";

    private final Disk disk;
    private boolean isReceiving;

    /// The content of a file. Its name has the checksum, so equal names mean equal content.
    ///
    /// @param index the entry that created it
    record Block(long index, ByteBuffer content) {
        String name() {
            var sum = new CRC32C();
            sum.update(content.duplicate());
            return index + "-" + sum.getValue() + BLOCK;
        }

        static long indexOf(String name) {
            return Long.parseLong(name.substring(0, name.indexOf('-')));
        }
    }

    BlockFiles(Disk disk) {
        this.disk = disk;
    }

    synchronized void store(Block block) throws IOException {
        if (disk.exists(block.name())) {
            return;
        }
        try (var file = disk.grow(DRAFT)) {
            file.truncate(0);
            file.append(block.content().duplicate());
            file.sync();
        }
        disk.rename(DRAFT, block.name());
    }

    synchronized Block load(String name) throws IOException {
        var block = read(name);
        if (!block.name().equals(name)) {
            throw new IOException(name + " is corrupt");
        }
        return block;
    }

    private Block read(String name) throws IOException {
        try (var file = disk.open(name)) {
            var content = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(0, content);
            return new Block(Block.indexOf(name), content.flip());
        }
    }

    /// A received snapshot is newer than the stored one, so it needs none of these either.
    synchronized void deleteBefore(long index) {
        try {
            for (var name : names(BLOCK)) {
                if (Block.indexOf(name) < index) {
                    disk.delete(name);
                }
            }
        } catch (IOException ignored) {
            // The next snapshot deletes them.
        }
    }

    private List<String> names(String suffix) throws IOException {
        return disk.list().stream().filter(name -> name.endsWith(suffix)).toList();
    }

    @Override
    public synchronized Outgoing open(EntryId last, InputStream snapshot) throws IOException {
        var files = new LinkedHashMap<File, DiskFile>();
        for (var name : names(BLOCK)) {
            var file = disk.open(name);
            files.put(new File(name, file.size()), file);
        }
        return new OpenFiles(files);
    }

    /// An open file stays readable when it is deleted.
    private record OpenFiles(SequencedMap<File, DiskFile> open) implements Outgoing {
        @Override
        public List<File> files() {
            return List.copyOf(open.keySet());
        }

        @Override
        public void read(File file, long position, ByteBuffer target) throws IOException {
            requireNonNull(open.get(file)).read(position, target);
        }

        @Override
        public void close() {
            try {
                for (var file : open.values()) {
                    file.close();
                }
            } catch (IOException ignored) {
                // Nothing was written.
            }
        }
    }

    @Override
    public synchronized void read(String name, long position, ByteBuffer target)
            throws IOException {
        if (!names(BLOCK).contains(name)) {
            throw new IOException("no such file");
        }
        try (var file = disk.open(name)) {
            file.read(position, target);
        }
    }

    @Override
    public synchronized Incoming receive(List<File> offered) throws IOException {
        if (isReceiving) {
            throw new IllegalStateException("only one transfer is open at a time");
        }
        var kept = offered.stream().map(file -> file.name() + PARTIAL).toList();
        for (var name : names(PARTIAL)) {
            if (!kept.contains(name)) {
                disk.delete(name);
            }
        }
        isReceiving = true;
        return new Transfer();
    }

    private final class Transfer implements Incoming {
        @Override
        public long received(File file) throws IOException {
            synchronized (BlockFiles.this) {
                if (disk.exists(file.name())) {
                    return file.bytes();
                }
                var partial = file.name() + PARTIAL;
                return disk.exists(partial) ? size(partial) : 0;
            }
        }

        private long size(String name) throws IOException {
            try (var file = disk.open(name)) {
                return file.size();
            }
        }

        @Override
        public void write(File file, ByteBuffer bytes) throws IOException {
            synchronized (BlockFiles.this) {
                try (var partial = disk.grow(file.name() + PARTIAL)) {
                    partial.append(bytes);
                }
            }
        }

        /// Deletes all files that a crash has torn before it fails, so one more attempt suffices.
        @Override
        public void finish() throws IOException {
            synchronized (BlockFiles.this) {
                var isIntact = true;
                for (var partial : names(PARTIAL)) {
                    isIntact &= finish(partial);
                }
                if (!isIntact) {
                    throw new IOException("a received file is corrupt");
                }
            }
        }

        private boolean finish(String partial) throws IOException {
            var name = partial.substring(0, partial.length() - PARTIAL.length());
            if (!read(partial).name().equals(name)) {
                disk.delete(partial);
                return disk.exists(name);
            }
            try (var file = disk.grow(partial)) {
                file.sync();
            }
            disk.rename(partial, name);
            return true;
        }

        @Override
        public void close() {
            synchronized (BlockFiles.this) {
                isReceiving = false;
            }
        }
    }
}
