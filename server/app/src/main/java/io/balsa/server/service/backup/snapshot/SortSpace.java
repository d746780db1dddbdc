package io.balsa.server.service.backup.snapshot;

import java.nio.file.Files;
import java.nio.file.Path;

/// Where pairs are sorted. A store has them in the order of their keys and a backup in the order of
/// their revisions, and both may be many times as large as the heap.
///
/// @param folder for a temporary file, with the pairs that do not fit into the heap
/// @param heapBytesMax about how much of the heap one sorting takes
/// @param freeBytesMin the sorting fails rather than leave less room on the disk
public record SortSpace(Path folder, long heapBytesMax, long freeBytesMin) {
    /// For pairs that are in the heap anyway. It needs no disk.
    public static final SortSpace HEAP = new SortSpace(Path.of(""), Long.MAX_VALUE, 0);

    /// A member sorts for at most three at once: a client's backup, a scheduled one, and a hash.
    private static final long HEAP_PARTS = 32;

    /// Twice what the log of a member needs to go on.
    private static final long FREE_BYTES_MIN = 256 << 20;

    /// A small part of the heap, and a file in `folder` for the rest.
    public static SortSpace in(Path folder) {
        return new SortSpace(folder, Runtime.getRuntime().maxMemory() / HEAP_PARTS, FREE_BYTES_MIN);
    }

    /// In the folder of `file`; if that is read-only, in the system's folder for temporary files.
    public static SortSpace beside(Path file) {
        var folder = file.toAbsolutePath().getParent();
        return in(
                folder != null && Files.isWritable(folder)
                        ? folder
                        : Path.of(System.getProperty("java.io.tmpdir")));
    }
}
