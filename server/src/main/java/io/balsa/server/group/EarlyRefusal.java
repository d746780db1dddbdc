package io.balsa.server.group;

import io.balsa.kv.store.Command;
import io.balsa.kv.store.KvResult.Rejected;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.Problem;
import io.balsa.raft.node.Consistency;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Keeps grants and compactions out of the log that the store would refuse.
///
/// This member may lag behind, so a linearizable read confirms each refusal. What it lets through
/// is checked again when it is applied.
record EarlyRefusal(ReplicatedStore store, Command command) {
    /// Answers with the refusal, or calls `write` if there is none.
    CompletableFuture<StoreAnswer> orElse(Supplier<CompletableFuture<StoreAnswer>> write) {
        if (!(command instanceof Command.GrantLease || command instanceof Command.Compact)) {
            return write.get();
        }
        return ask(Consistency.LOCAL)
                .thenCompose(likely ->
                        likely.isEmpty()
                                ? CompletableFuture.completedFuture(likely)
                                : ask(Consistency.LINEARIZABLE))
                .thenCompose(certain ->
                        certain.isEmpty()
                                ? write.get()
                                : CompletableFuture.completedFuture(store.answer(certain.get())));
    }

    private CompletableFuture<Optional<Rejected>> ask(Consistency consistency) {
        return store.ask(
                replica ->
                        Optional.ofNullable(problem(replica))
                                .map(problem -> new Rejected(replica.revision(), problem)),
                consistency);
    }

    private @Nullable Problem problem(KvStore replica) {
        return switch (command) {
            case Command.GrantLease _ when replica.isFull() -> Problem.STORE_FULL;
            case Command.GrantLease(var id, _) when replica.lease(id) != null ->
                    Problem.LEASE_EXISTS;
            case Command.Compact(var revision) when revision > replica.revision() ->
                    Problem.FUTURE_REVISION;
            case Command.Compact(var revision) when revision <= replica.compactedRevision() ->
                    Problem.COMPACTED;
            default -> null;
        };
    }
}
