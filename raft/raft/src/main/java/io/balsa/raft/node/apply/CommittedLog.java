package io.balsa.raft.node.apply;

import io.balsa.raft.spi.Entry;

import java.io.IOException;
import java.util.List;

/// The committed entries, whether or not this member's disk has them yet.
@FunctionalInterface
public interface CommittedLog {
    /// Some of the entries from `first` to `last`, inclusive; none if a snapshot has replaced the
    /// first. May block on the disk.
    ///
    /// @param bytesMax limits a read from the disk
    List<Entry> read(long first, long last, long bytesMax) throws IOException;
}
