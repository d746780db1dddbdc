package io.balsa.base.disk;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The disk of a member that is being salvaged. Reads are retried. A page that stays unreadable
/// reads as zeros, so that it costs only the records in it. From then on nothing can be changed,
/// because those zeros would pass for a torn write. Not thread-safe.
public final class TolerantDisk implements Disk {
    private static final int READ_ATTEMPTS_MAX = 5;

    private final Disk disk;
    private boolean hasUnreadablePages;

    public TolerantDisk(Disk disk) {
        this.disk = disk;
    }

    /// Whether any read has returned zeros in place of a page.
    public boolean hasUnreadablePages() {
        return hasUnreadablePages;
    }

    private Disk changeable() throws IOException {
        if (hasUnreadablePages) {
            throw new IOException("a part of the disk is unreadable, so nothing is changed");
        }
        return disk;
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return new File(disk.open(name));
    }

    @Override
    public DiskFile create(String name, long bytes) throws IOException {
        return changeable().create(name, bytes);
    }

    @Override
    public GrowingFile grow(String name) throws IOException {
        return changeable().grow(name);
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
        changeable().rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        if (!hasUnreadablePages) { // What is obsolete may as well stay.
            disk.delete(name);
        }
    }

    private final class File implements DiskFile {
        private final DiskFile file;

        File(DiskFile file) {
            this.file = file;
        }

        @Override
        public String name() {
            return file.name();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            if (tryToRead(position, target)) {
                return;
            }
            var end = Math.min(size(), position + target.remaining());
            for (var at = position; at < end; ) {
                var page =
                        ByteBuffer.allocate((int) Math.min(PAGE_BYTES - at % PAGE_BYTES, end - at));
                hasUnreadablePages |= !tryToRead(at, page);
                target.put(page.hasRemaining() ? new byte[page.capacity()] : page.array());
                at += page.capacity();
            }
        }

        /// Does not advance `target` if it fails.
        private boolean tryToRead(long position, ByteBuffer target) {
            var start = target.position();
            for (var attempt = 0; attempt < READ_ATTEMPTS_MAX; attempt++) {
                try {
                    file.read(position, target);
                    return true;
                } catch (IOException unreadable) {
                    target.position(start);
                }
            }
            return false;
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            changeable();
            file.write(position, source);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
