package io.balsa.server.kernel.store;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.RequestFailure;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Rejects commands that the store would reject, before they are proposed.
///
/// This member may lag, so each rejection is confirmed with a linearizable read. A command that
/// passes is checked again when it is applied. The check is brief on the apply thread: a
/// transaction that visits many keys is checked on a worker instead, against a point-in-time view,
/// and charged to its caller.
///
/// @param isRetry whether this is a session write whose earlier attempt may still be applied. It is
///   never rejected here, because only a rejection that the store records can stop the earlier
///   attempt
record PreProposalCheck(
        ReplicatedStore store, CallerContext caller, Command command, boolean isRetry) {
    /// The maximum number of keys that a check may visit on the apply thread.
    private static final long QUICK_KEYS_MAX = 2_048;

    /// Roughly how many keys a principal's in-flight writes can add to a range.
    private static final long NEW_KEYS = 1_024;

    /// This many single keys always stay within a transaction's default work limits.
    private static final int FEW = 8;

    /// Completes if the command may enter the log, and fails with a [RequestFailure] otherwise.
    CompletableFuture<?> check() {
        if (needsFirstQuota()) {
            var first = new Command.SetQuota(store.state().member(), store.initialQuota());
            return store.executeAsCluster(first).thenCompose(_ -> check(Consistency.LOCAL));
        }
        return isWorthChecking() ? check(Consistency.LOCAL) : completedFuture(null);
    }

    /// The first puts of a new cluster could exceed a small quota before any is replicated. One of
    /// several voters must wait until the store knows of the others.
    private boolean needsFirstQuota() {
        return store.quotas().isEmpty()
                && store.hasCaughtUp()
                && store.state().membership().voters().equals(Set.of(store.state().member()))
                && command instanceof Command.Execute execute
                && execute.operation().mayPut();
    }

    /// The result of the check on the apply thread.
    ///
    /// @param expensiveKeys how many keys a transaction may visit, if that was too many to check
    ///   it; otherwise 0
    /// @param isInconclusive whether the check needed an unreadable value, which may be outdated
    private record Finding(Optional<Problem> problem, long expensiveKeys, boolean isInconclusive) {
        static final Finding INCONCLUSIVE = new Finding(Optional.empty(), 0, true);

        Finding(Optional<Problem> problem, long expensiveKeys) {
            this(problem, expensiveKeys, false);
        }
    }

    private CompletableFuture<?> check(Consistency consistency) {
        return store.queryAsCluster(replica -> examine(replica, consistency), consistency)
                .thenCompose(finding -> {
                    if (finding.isInconclusive) {
                        return check(Consistency.LINEARIZABLE).thenApply(_ -> null);
                    }
                    if (finding.expensiveKeys > 0 && command instanceof Command.Execute execute) {
                        return checkOnWorker(execute, finding.expensiveKeys)
                                .thenCompose(this::rejectIfPresent);
                    }
                    return finding.problem.isPresent()
                                    && consistency == Consistency.LOCAL
                                    && !isRetry
                            ? check(Consistency.LINEARIZABLE).thenApply(_ -> null)
                            : rejectIfPresent(finding.problem);
                });
    }

    private Finding examine(KvStore replica, Consistency consistency) {
        try {
            return examine(replica);
        } catch (ValueUnavailableException unreadable) {
            if (consistency == Consistency.LOCAL) {
                return Finding.INCONCLUSIVE;
            }
            throw unreadable;
        }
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

    /// The view is taken only once a worker is free, so that queued commands do not pin old state.
    /// The write's own pin keeps its values readable.
    private CompletableFuture<Optional<Problem>> checkOnWorker(Command.Execute execute, long keys) {
        Function<KvStore, Supplier<@Nullable Problem>> freeze =
                replica -> replica.deferredProblem(execute);
        return store.catchUp()
                .thenCompose(_ ->
                        caller.dryRun(
                                keys,
                                () ->
                                        Optional.ofNullable(
                                                caller.await(
                                                                store.queryAsCluster(
                                                                        freeze, Consistency.LOCAL))
                                                        .get())));
    }

    private CompletableFuture<@Nullable Object> rejectIfPresent(Optional<Problem> problem) {
        return problem.isEmpty() || isRetry
                ? completedFuture(null)
                : failedFuture(RequestFailure.of(problem.get()));
    }

    /// The check costs a thread hop, so most writes skip it.
    private boolean isWorthChecking() {
        return !(command instanceof Command.Execute(var operation, _, _))
                || store.isFull()
                || !isAlwaysPossible(operation)
                || (comparesValues(operation) && store.mayLackValues());
    }

    /// If no member could read such a value, none could apply the command, or any after it.
    private static boolean comparesValues(Operation operation) {
        return operation instanceof Operation.Txn txn
                && txn.compares().stream().anyMatch(Compare.OfValue.class::isInstance);
    }

    private static boolean isAlwaysPossible(Operation operation) {
        return switch (operation) {
            case Operation.Put(_, var value, var lease, _) ->
                    value != null && lease != null && lease == 0;
            case Operation.DeleteRange _ -> true;
            case RangeQuery query -> query.keys().isSingle() && query.revision() <= 0;
            case Operation.Txn(var compares, var success, var failure) ->
                    compares.size() <= FEW
                            && compares.stream()
                                    .allMatch(compare ->
                                            compare.keys().isSingle() && !compare.ordersValues())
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
