package io.balsa.server.kernel.join;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;

import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/// Removes the members that keep a joining one out. Without a replacer, an operator has to.
public interface Replacer {
    /// A member that keeps a joining one out.
    ///
    /// @param reason why it would be removed
    /// @param isSuperseded whether the joining member has both its name and its address, so that it
    ///   is not just restarting
    record Obstacle(String reason, boolean isSuperseded) {}

    /// Removes the first of these members, provided that all of them are gone. Call it on the
    /// scheduler thread of the leader.
    ///
    /// @param decidedOn the state in which they were found, with a committed membership
    CompletableFuture<?> removeFirst(SortedMap<MemberId, Obstacle> obstacles, RaftState decidedOn);
}
