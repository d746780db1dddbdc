package io.balsa.server.kernel.store;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Negotiates the cluster version, so that old and new members can coexist during a rolling
/// upgrade.
///
/// Members announce [KvStore#VERSION] in the peer handshake. Code that needs a version above
/// [KvStore#FIRST_VERSION] calls [#reach] before it proposes its command.
///
/// @param versions the version that a member announced; empty if this member has not connected to
///   it since startup
public record ClusterVersion(Cluster cluster, Function<MemberId, OptionalInt> versions) {
    /// This member's access to the cluster.
    public interface Cluster {
        /// The cluster version in the local store.
        CompletableFuture<Integer> version();

        /// All other members, including learners, and those that joined before this call but that
        /// this member had not heard of.
        CompletableFuture<List<MemberId>> peers();

        /// Completes when the command has been applied.
        CompletableFuture<?> propose(RaiseVersion command);
    }

    /// Negotiates for the cluster that replicates `store`.
    public static ClusterVersion of(
            ReplicatedStore store, Function<MemberId, OptionalInt> versions) {
        return new ClusterVersion(new RaftCluster(store), versions);
    }

    /// Raises the cluster version to `version` if it is lower. Fails unless all members support it.
    public CompletableFuture<?> reach(int version) {
        return cluster.version()
                .thenCompose(current ->
                        current >= version
                                ? CompletableFuture.completedFuture(null)
                                : cluster.peers().thenCompose(peers -> raise(version, peers)));
    }

    private CompletableFuture<?> raise(int version, List<MemberId> peers) {
        var outdated =
                peers.stream()
                        .filter(member -> versions.apply(member).orElse(-1) < version)
                        .map(MemberId::toString)
                        .collect(Collectors.joining(", "));
        return outdated.isEmpty()
                ? cluster.propose(new RaiseVersion(version))
                : CompletableFuture.failedFuture(
                        RequestFailure.rejected(
                                Reason.CHANGE_REJECTED,
                                ("these members are unreachable or too old for this command: %s."
                                                + " Upgrade and start them first")
                                        .formatted(outdated)));
    }

    private record RaftCluster(ReplicatedStore store) implements Cluster {
        @Override
        public CompletableFuture<Integer> version() {
            return CompletableFuture.completedFuture(store.version());
        }

        @Override
        public CompletableFuture<List<MemberId>> peers() {
            return store.queryAsCluster(_ -> store.state(), Consistency.LINEARIZABLE)
                    .thenApply(RaftCluster::peers);
        }

        /// A removal that is not committed may still be rolled back.
        private static List<MemberId> peers(RaftState state) {
            var members = state.membership().members();
            members.addAll(state.committed().membership().members());
            members.remove(state.member());
            return List.copyOf(members);
        }

        @Override
        public CompletableFuture<?> propose(RaiseVersion command) {
            return store.executeAsCluster(command);
        }
    }
}
