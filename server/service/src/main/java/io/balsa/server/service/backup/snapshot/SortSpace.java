package io.balsa.server.service.backup.snapshot;

import java.nio.file.Files;
import java.nio.file.Path;

/// Scratch space for sorting key-values. A store orders them by key and a backup by revision, and
/// both may be many times larger than the heap.
///
/// @param directory for the temporary file that holds what does not fit in the heap
/// @param heapBytesMax roughly how much heap one sort uses
/// @param freeBytesMin a sort fails rather than leave less free disk space
public record SortSpace(Path directory, long heapBytesMax, long freeBytesMin) {
    /// For key-values that are on the heap anyway. It needs no disk.
    public static final SortSpace HEAP = new SortSpace(Path.of(""), Long.MAX_VALUE, 0);

    /// A member runs at most three sorts at once: a client's backup, a scheduled backup and a hash.
    private static final long HEAP_PARTS = 32;

    /// Twice the space that a member's log needs to keep working.
    private static final long FREE_BYTES_MIN = 256 << 20;

    /// A small part of the heap, and a file in `directory` for the rest.
    public static SortSpace in(Path directory) {
        return new SortSpace(
                directory, Runtime.getRuntime().maxMemory() / HEAP_PARTS, FREE_BYTES_MIN);
    }

    /// In the directory of `file` or, if that is read-only, in the system's temporary directory.
    public static SortSpace siblingOf(Path file) {
        var directory = file.toAbsolutePath().getParent();
        return in(
                directory != null && Files.isWritable(directory)
                        ? directory
                        : Path.of(System.getProperty("java.io.tmpdir")));
    }
}
