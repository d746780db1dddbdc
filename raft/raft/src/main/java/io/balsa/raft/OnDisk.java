package io.balsa.raft;

import java.io.IOException;
import java.io.UncheckedIOException;

/// A [StateMachine] whose storage can fail: a [Checkpointing] or a [Durable] one.
///
/// After a storage fault, the replica rebuilds the state from its latest snapshot and its log. If
/// that fails too, it fetches the leader's snapshot. It keeps trying, at most ten seconds apart, so
/// it outlasts a full disk. Meanwhile it replicates and votes, hands over its leadership, and lets
/// reads wait.
public interface OnDisk {
    /// Whether `thrown`, which a method or a query has thrown, means that the storage is full,
    /// damaged or missing. By default, that is any [IOException]. With RocksDB, add
    /// `RocksDBException`.
    default boolean isStorageFault(Throwable thrown) {
        return thrown instanceof IOException || thrown instanceof UncheckedIOException;
    }
}
