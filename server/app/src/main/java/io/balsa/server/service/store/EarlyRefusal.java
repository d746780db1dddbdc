package io.balsa.server.service.store;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.request.Caller;
import io.balsa.server.service.request.RequestFailure;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Keeps commands out of the log that the store would refuse.
///
/// This member may lag behind, so a linearizable read confirms each refusal. What passes is checked
/// again when it is applied. The check takes little time on the apply thread: a transaction that
/// looks at many keys is checked by a worker instead, on a frozen view and at its caller's expense.
///
/// @param isRetry is it a write in a session, of which an earlier attempt may still be applied?
///   That is never refused here: only a refusal that the store remembers stops the earlier attempt
record EarlyRefusal(ReplicatedStore store, Caller caller, Command command, boolean isRetry) {
    /// The most keys that a check on the apply thread looks at.
    private static final long QUICK_KEYS_MAX = 2_048;

    /// About how many keys the writes of a principal that are in progress can add to a range.
    private static final long NEW_KEYS = 1_024;

    /// So many single keys stay within the default limits for the work of a transaction.
    private static final int FEW = 8;

    /// Completes if the command may enter the log, and fails with a [RequestFailure] otherwise.
    CompletableFuture<?> check() {
        return isWorthChecking() ? check(Consistency.LOCAL) : completedFuture(null);
    }

    /// What the apply thread has found.
    ///
    /// @param expensiveKeys how many keys a transaction may look at that was not checked for that
    ///   reason; otherwise 0
    private record Finding(Optional<Problem> problem, long expensiveKeys) {}

    private CompletableFuture<?> check(Consistency consistency) {
        return store.ask(this::examine, consistency)
                .thenCompose(finding -> {
                    if (finding.expensiveKeys > 0 && command instanceof Command.Execute execute) {
                        return checkOnWorker(execute, finding.expensiveKeys)
                                .thenCompose(this::refuseIfPresent);
                    }
                    return finding.problem.isPresent()
                                    && consistency == Consistency.LOCAL
                                    && !isRetry
                            ? check(Consistency.LINEARIZABLE).thenApply(_ -> null)
                            : refuseIfPresent(finding.problem);
                });
    }

    private Finding examine(KvStore replica) {
        var denial = replica.authorization().check(caller.principal(), command);
        if (denial != null && !isRetry) {
            return new Finding(Optional.of(denial), 0);
        }
        var keys =
                command instanceof Command.Execute execute ? replica.keysMax(execute, NEW_KEYS) : 0;
        return keys > QUICK_KEYS_MAX
                ? new Finding(Optional.empty(), keys)
                : new Finding(Optional.ofNullable(replica.problem(caller.principal(), command)), 0);
    }

    /// The view is frozen when the worker is free, so waiting commands keep no old state in memory.
    private CompletableFuture<Optional<Problem>> checkOnWorker(Command.Execute execute, long keys) {
        Function<KvStore, Supplier<@Nullable Problem>> freeze =
                replica -> replica.deferredProblem(execute);
        return store.catchUp()
                .thenCompose(_ ->
                        caller.rehearse(
                                keys,
                                () ->
                                        Optional.ofNullable(
                                                store.ask(freeze, Consistency.LOCAL)
                                                        .join()
                                                        .get())));
    }

    private CompletableFuture<@Nullable Object> refuseIfPresent(Optional<Problem> problem) {
        return problem.isEmpty() || isRetry
                ? completedFuture(null)
                : failedFuture(RequestFailure.of(problem.get()));
    }

    /// The check wakes another thread, so most writes do without.
    private boolean isWorthChecking() {
        return !(command instanceof Command.Execute(var operation, _, _))
                || store.isFull()
                || !isAlwaysPossible(operation);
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
}
