package io.balsa.raft;

/// A [StateMachine] whose commands can be retried safely with a [RequestId]: the group applies the
/// first copy, and gives the others its result (Raft thesis §6.3).
///
/// The results are part of the replicated state and of the snapshots, so they need an encoding,
/// which must be deterministic.
///
/// @param <R> the result of a command
public interface ExactlyOnce<R> extends StateMachine<R> {
    byte[] encodeResult(R result) throws Exception;

    R decodeResult(byte[] bytes) throws Exception;

    /// The memory for the sessions and results of one replica: 1 MiB by default, enough for 1,024
    /// sessions. On a [RaftHost], it is at most an equal share of [RaftHostBuilder#memoryBytesMax].
    /// Beyond it, the least recently used sessions are forgotten, and the older results of those
    /// that hold more than their share. So is a result of more than a sixteenth of it. Members may
    /// differ: the value of the one that proposes a command counts.
    default long sessionBytesMax() {
        return 1 << 20;
    }
}
