package io.balsa.server.kernel.store;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.raft.GroupMembership;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Raises the cluster version when a command needs that, so that old and new members can coexist
/// during a rolling upgrade.
///
/// Each member declares [KvStore#VERSION] to the Raft library, which knows what the others have
/// declared. Code that needs a version above [KvStore#FIRST_VERSION] calls [#reach] before it
/// proposes its command.
public record ClusterVersion(ReplicatedStore store, GroupMembership membership) {
    /// Raises the cluster version to `version` if it is lower. Fails unless all members support it.
    public CompletableFuture<?> reach(int version) {
        return store.version() >= version
                ? CompletableFuture.completedFuture(null)
                : store.catchUp()
                        .thenCompose(_ -> membership.membersBelow(version))
                        .thenCompose(outdated -> raise(version, outdated));
    }

    private CompletableFuture<?> raise(int version, SortedSet<MemberId> outdated) {
        var ids = outdated.stream().map(MemberId::toString).collect(Collectors.joining(", "));
        return outdated.isEmpty()
                ? store.executeAsCluster(new RaiseVersion(version))
                : CompletableFuture.failedFuture(
                        RequestFailure.rejected(
                                Reason.CHANGE_REJECTED,
                                ("these members are unreachable or too old for this command: %s."
                                                + " Upgrade and start them first")
                                        .formatted(ids)));
    }
}
