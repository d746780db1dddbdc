package io.balsa.kv.store.files;

import static io.balsa.raft.spi.StateFiles.BLOCK_BYTES_MAX;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// The revision files of another member, which are read block by block, without waiting: a read
/// whose blocks have not arrived throws [Pending], and is repeated later. Not thread-safe.
///
/// A member [serves][#serve] its files as they are on its disk, whatever its own state, since the
/// reader verifies each record. It also serves a manifest for any range of revisions, which has the
/// name and the size of each file on a line. If the member has not applied them all yet, a last
/// line says how far it is.
public final class OtherFiles {
    private static final String MANIFEST = ".manifest";
    private static final String APPLIED = "applied";

    /// Enough for a block table, and for the window of a scan with its read-ahead.
    private static final int CACHED_BLOCKS_MIN = 32;

    /// About 40,000 files. A longer one would evict its own first blocks, and never be complete.
    private static final int MANIFEST_BYTES_MAX = CACHED_BLOCKS_MIN * BLOCK_BYTES_MAX;

    private final Reader reader;
    private final Map<Block, CompletableFuture<ByteBuffer>> blocks = new LinkedHashMap<>();
    private long applied = Long.MAX_VALUE;

    /// Reads up to [StateFiles#BLOCK_BYTES_MAX] bytes of what a member [serves][#serve].
    @FunctionalInterface
    public interface Reader {
        CompletableFuture<ByteBuffer> read(String file, long position, int bytes);
    }

    /// Blocks have been requested.
    public static final class Pending extends IOException {
        private static final long serialVersionUID = 1;

        private final transient CompletableFuture<?> arrival;

        Pending(CompletableFuture<?> arrival) {
            this.arrival = arrival;
        }

        /// Completes, in any way, when the read should be repeated.
        public CompletableFuture<?> arrival() {
            return arrival;
        }
    }

    /// Files with different suffixes may have the same `name`.
    record Listed(FileName name, DiskFile content) {}

    private record Block(String file, long position) {}

    public OtherFiles(Reader reader) {
        this.reader = reader;
    }

    /// The files in the directory of a member that is not running.
    public static OtherFiles on(Disk disk) {
        return new OtherFiles((file, position, bytes) -> {
            try {
                var content = ByteBuffer.allocate(bytes);
                serve(disk, Long.MAX_VALUE, file, position, content);
                return completedFuture(content.flip());
            } catch (IOException failure) {
                return failedFuture(failure);
            }
        });
    }

    static boolean isManifest(String file) {
        return file.endsWith(MANIFEST);
    }

    /// @param applied the last revision that the files should have
    /// @param file comes from another member
    static void serve(Disk disk, long applied, String file, long position, ByteBuffer target)
            throws IOException {
        var range = FileName.parse(file, MANIFEST);
        if (range != null) {
            var manifest = UTF_8.encode(manifest(disk, applied, range));
            manifest.position((int) Math.min(position, manifest.limit()));
            target.put(
                    manifest.slice(
                            manifest.position(),
                            Math.min(manifest.remaining(), target.remaining())));
        } else if (parse(file) != null) {
            try (var opened = disk.open(file)) {
                opened.read(position, target);
            }
        } else {
            throw new IOException("not a revision file");
        }
    }

    private static @Nullable FileName parse(String file) {
        return FileName.WITH_RECORDS.stream()
                .flatMap(suffix -> Stream.ofNullable(FileName.parse(file, suffix)))
                .findAny()
                .orElse(null);
    }

    private static String manifest(Disk disk, long applied, FileName range) throws IOException {
        var lines = new StringBuilder();
        for (var file : disk.list()) {
            var name = parse(file);
            if (name != null && name.overlaps(range)) {
                try (var opened = disk.open(file)) {
                    lines.append(file).append(' ').append(opened.size()).append('\n');
                }
            }
        }
        if (applied < range.last()) {
            lines.append(APPLIED).append(' ').append(applied).append('\n');
        }
        return lines.toString();
    }

    /// The member may yet get the revisions after this one, as of [#overlapping].
    long applied() {
        return applied;
    }

    /// The files that have any of these revisions.
    List<Listed> overlapping(FileName range) throws IOException {
        var text = new StringBuilder();
        for (var isFull = true; isFull; ) {
            if (text.length() >= MANIFEST_BYTES_MAX) {
                throw new IOException("its list of files is too long");
            }
            var block = new Block(range.with(MANIFEST), text.length());
            var content = content(List.of(request(block))).getFirst();
            isFull = content.remaining() == BLOCK_BYTES_MAX;
            text.append(ISO_8859_1.decode(content));
        }
        var files = new ArrayList<Listed>();
        for (var line : text.toString().lines().toList()) {
            var fields = line.split(" ", -1);
            var name = parse(fields[0]);
            var hasNumber = fields.length == 2 && fields[1].matches("\\d{1,18}");
            if (hasNumber && name != null) {
                files.add(new Listed(name, new File(fields[0], Long.parseLong(fields[1]))));
            } else if (hasNumber && fields[0].equals(APPLIED)) {
                applied = Long.parseLong(fields[1]);
            } else {
                throw new IOException("its list of files has changed");
            }
        }
        files.sort(Comparator.comparing(Listed::name, FileName.ORDER));
        return files;
    }

    private CompletableFuture<ByteBuffer> request(Block block) {
        var known = blocks.remove(block);
        var content =
                known != null ? known : reader.read(block.file, block.position, BLOCK_BYTES_MAX);
        blocks.put(block, content);
        return content;
    }

    private List<ByteBuffer> content(List<CompletableFuture<ByteBuffer>> wanted)
            throws IOException {
        var oldest = blocks.keySet().iterator();
        while (blocks.size() > CACHED_BLOCKS_MIN + wanted.size()) {
            oldest.next();
            oldest.remove();
        }
        var all = CompletableFuture.allOf(wanted.toArray(CompletableFuture<?>[]::new));
        if (!all.isDone()) {
            throw new Pending(all);
        } else if (all.isCompletedExceptionally()) {
            throw new IOException(all.exceptionNow().getMessage(), all.exceptionNow());
        }
        return wanted.stream().map(block -> block.resultNow().duplicate()).toList();
    }

    private final class File implements DiskFile {
        private final String name;
        private final long size;

        File(String name, long size) {
            this.name = name;
            this.size = size;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            var end = Math.min(size, position + target.remaining());
            var at = position - position % BLOCK_BYTES_MAX;
            var wanted = new ArrayList<CompletableFuture<ByteBuffer>>();
            for (var next = at; next < end; next += BLOCK_BYTES_MAX) {
                wanted.add(request(new Block(name, next)));
            }
            for (var block : content(wanted)) {
                var from = (int) Math.max(0, position - at);
                var to = (int) Math.min(BLOCK_BYTES_MAX, end - at);
                if (to > block.remaining()) {
                    throw new IOException(name + " has changed");
                }
                target.put(block.slice(from, Math.max(0, to - from)));
                at += BLOCK_BYTES_MAX;
            }
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            throw new IOException(name + " belongs to another member");
        }

        @Override
        public void close() {}
    }
}
