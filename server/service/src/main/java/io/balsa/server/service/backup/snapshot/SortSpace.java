package io.balsa.server.service.backup.snapshot;

import java.io.IOException;

/// Scratch space for sorting key-values. A store orders them by key and a backup by revision, and
/// both may be many times larger than the heap.
///
/// @param heapBytesMax roughly how much heap one sort uses
/// @param files creates the temporary file that holds what does not fit in the heap
public record SortSpace(long heapBytesMax, ScratchFile.Factory files) {
    /// For key-values that are on the heap anyway. It needs no disk.
    public static final SortSpace HEAP =
            new SortSpace(
                    Long.MAX_VALUE,
                    () -> {
                        throw new IOException("a sort in the heap has no temporary file");
                    });
}
