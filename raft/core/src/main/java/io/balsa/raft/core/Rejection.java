package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

/// Why a member rejected a proposal or a read.
public sealed interface Rejection {
    /// This member is not the leader. `leader` is null if unknown.
    record NotLeader(@Nullable MemberId leader) implements Rejection {}

    /// Too many entries are not committed yet: [Limits#uncommittedEntriesMax()].
    record TooManyUncommitted(long limit) implements Rejection {}

    /// Too many bytes are not committed yet: [Limits#uncommittedBytesMax()].
    record TooManyUncommittedBytes(long limit) implements Rejection {}

    /// Too many bytes are committed and not applied yet: the state machine is too slow.
    record TooManyUnapplied(long limit) implements Rejection {}

    /// Too many reads wait for a quorum.
    record TooManyReads(long limit) implements Rejection {}

    /// Leadership is being transferred. Retry shortly with the next leader.
    record Transferring(MemberId to) implements Rejection {}

    /// The leader's disk is full. Reads still work, and writes will when there is space.
    record DiskFull() implements Rejection {}

    /// The leader's disk has stalled, or has no room until space has been freed. Reads still work,
    /// and writes resume when it recovers or another member leads.
    record DiskStalled() implements Rejection {}

    /// The logs on the host have reached their limit, and this group's is above its share.
    record LogFull() implements Rejection {}
}
