package io.balsa.raft.node;

/// Notified when this member gains and loses leadership. Calls alternate, starting with [#onBegin],
/// and matching calls have the same term. Leadership that is lost before it could be reported is
/// skipped. Closing the member ends its leadership.
///
/// A new leader may not yet have applied everything that earlier leaders committed. A linearizable
/// read waits for that.
public interface LeadershipListener {
    /// This member has become the leader of `term`.
    void onBegin(long term);

    /// This member is no longer the leader of `term`.
    void onEnd(long term);
}
