package io.balsa.raft.spi;

import java.util.concurrent.CompletableFuture;

/// The space on the disk of a member or a host. Thread-safe.
///
/// A disk that is really full cannot take the snapshot that would free its log. So Balsa keeps a
/// *reserve*, and acts before it is used up:
///
/// 1. When the logs take more than the free space beyond twice the reserve, it takes snapshots
///    early, and purges the logs without the usual retention.
/// 2. When only the reserve is left, it takes entries in small portions, each once the last has
///    been applied and nothing more can be freed. A follower tells its leader how much room it has,
///    and proposals wait on a leader.
///
/// So the log never fills the disk. The state can: reject the commands that add to it while the
/// disk [#isFull], and accept those that delete. Do that before proposing them, never in the state
/// machine, because the members' disks differ.
///
/// The values are measured at least once a second. A member without a data directory reports
/// `Long.MAX_VALUE` bytes of free space.
public interface DiskSpace {
    /// The name of the file that holds most of the reserve, so that other programs cannot take it.
    String RESERVE_FILE = "reserve";

    /// The free space, including the [#RESERVE_FILE].
    long freeBytes();

    /// The most space that the state machine's own files could have had since the start.
    long capacityBytes();

    /// The size of the reserve: four files of the log, and at most an eighth of the space.
    long reserveBytes();

    /// Whether at most twice the reserve is left.
    boolean isNearlyFull();

    /// Whether only the reserve is left. It stays true until half as much again is free.
    boolean isFull();

    /// Whether the reserve would be left if `bytes` took the place of files of `replacedBytes`.
    /// Blocks on the disk.
    boolean couldHold(long bytes, long replacedBytes);

    /// Completes once the space has been measured after this call, and the [#RESERVE_FILE] has been
    /// released if it is needed to free space.
    CompletableFuture<Void> measure();
}
