package io.balsa.server.service.store;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.RequestFailure;

import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Uses commands that older versions of Balsa do not know, but only when all members know them. So
/// members of two versions can work together while a group is upgraded.
///
/// @param versions what the programs of other members understand; empty for members that this one
///   was not connected to since it started
public record GroupVersion(ReplicatedStore store, Function<MemberId, OptionalInt> versions) {
    /// Completes when the cluster has a version ([KvStore#VERSION]), or fails when not all members
    /// understand it.
    public CompletableFuture<?> reach(int version) {
        return store.ask(KvStore::version, Consistency.LOCAL)
                .thenCompose(present ->
                        present >= version
                                ? CompletableFuture.completedFuture(null)
                                : raise(version));
    }

    private CompletableFuture<?> raise(int version) {
        var state = store.state();
        var older =
                state.membership().members().stream()
                        .filter(member -> !member.equals(state.member()))
                        .filter(member -> versions.apply(member).orElse(-1) < version)
                        .map(MemberId::toString)
                        .collect(Collectors.joining(", "));
        return older.isEmpty()
                ? store.executeAsCluster(new RaiseVersion(version))
                : CompletableFuture.failedFuture(
                        RequestFailure.refused(
                                FailureCategory.REFUSED,
                                ("members of an older version do not know this command, or are not"
                                                + " there: %s. Upgrade and start them first")
                                        .formatted(older)));
    }
}
