package io.balsa.raft.node;

/// Is told when this member starts and stops leading. The calls alternate, beginning with a start,
/// and both have the same term. A leadership that ends before it could be reported is left out.
/// When the member is closed, an open leadership ends.
///
/// A new leader may not have applied everything yet that earlier leaders committed. A linearizable
/// read waits for that.
public interface LeadershipListener {
    /// This member leads `term` from now on.
    void onBegin(long term);

    /// This member no longer leads `term`.
    void onEnd(long term);
}
