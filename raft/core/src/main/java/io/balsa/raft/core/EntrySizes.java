package io.balsa.raft.core;

/// The payload sizes of the entries in the log, which limit the bytes in flight.
@FunctionalInterface
public interface EntrySizes {
    /// The payload size in bytes of the entry at `index`, which must be in the log.
    int bytesAt(long index);
}
