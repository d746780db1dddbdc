package io.balsa.server.group;

import io.balsa.kv.store.Command;
import io.balsa.kv.store.KvResult.Rejected;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.Operation;
import io.balsa.kv.store.RangeQuery;
import io.balsa.raft.node.Consistency;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Keeps commands out of the log that the store would refuse ([KvStore#problem]).
///
/// This member may lag behind, so a linearizable read confirms each refusal. What it lets through
/// is checked again when it is applied.
///
/// @param isRepeated is it a numbered write of which an earlier copy may be on its way? That is let
///   through: only a refusal that the store remembers keeps the copy from being applied
record EarlyRefusal(ReplicatedStore store, Command command, boolean isRepeated) {
    /// So many single keys stay within the default limits for the work of a transaction.
    private static final int FEW = 8;

    /// Answers with the refusal, or calls `write` if there is none.
    CompletableFuture<StoreAnswer> orElse(Supplier<CompletableFuture<StoreAnswer>> write) {
        if (!isWorthAsking()) {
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

    /// Asking wakes another thread, so most writes do without.
    private boolean isWorthAsking() {
        return switch (command) {
            case Command.Execute(var operation, _, _) ->
                    !isRepeated && (store.isFull() || !isAlwaysPossible(operation));
            case Command.RenewLeases _ -> false;
            default -> true;
        };
    }

    private static boolean isAlwaysPossible(Operation operation) {
        return switch (operation) {
            case Operation.Put(_, var value, var lease, _) ->
                    value != null && lease != null && lease == 0;
            case Operation.DeleteRange(var keys, var previous) -> keys.isSingle() || !previous;
            case RangeQuery query -> query.keys().isSingle() && query.revision() <= 0;
            case Operation.Txn(var compares, var success, var failure) ->
                    compares.size() <= FEW
                            && compares.stream().allMatch(compare -> compare.keys().isSingle())
                            && areFewAndAlwaysPossible(success)
                            && areFewAndAlwaysPossible(failure);
        };
    }

    private static boolean areFewAndAlwaysPossible(List<Operation> branch) {
        return branch.size() <= FEW
                && branch.stream()
                        .allMatch(
                                each -> !(each instanceof Operation.Txn) && isAlwaysPossible(each));
    }

    private CompletableFuture<Optional<Rejected>> ask(Consistency consistency) {
        return store.ask(
                replica ->
                        Optional.ofNullable(replica.problem("", command))
                                .map(problem -> new Rejected(replica.revision(), problem)),
                consistency);
    }
}
