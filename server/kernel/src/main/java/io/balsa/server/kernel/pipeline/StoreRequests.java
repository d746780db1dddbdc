package io.balsa.server.kernel.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.RequestValidation;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.CommandRules;
import io.balsa.kv.store.command.Features;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.WorkClass;
import io.balsa.server.kernel.store.ClusterVersion;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.ReplicatedStore.IdempotencyToken;
import io.balsa.server.kernel.store.ReplicatedStore.RequestListener;
import io.balsa.server.kernel.store.ReplicatedStore.RequestListener.Access;
import io.balsa.server.kernel.store.StoreResult;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Creates store requests for all APIs: validates them, and determines their required permissions
/// and cost.
///
/// @param rules supplies the validation for the current limits
/// @param listener notified of the outcome of each key-value request
public record StoreRequests(
        ReplicatedStore store,
        ClusterVersion version,
        Supplier<RequestValidation> rules,
        RequestListener listener) {

    /// An operation on at most this many single keys does not count as [WorkClass#RANGE].
    private static final int FEW_KEYS = 16;

    /// What a write is charged for each stored value that it reads or copies. Their real sizes may
    /// change before it is applied.
    private static final int STORED_VALUE_BYTES = 256 << 10;

    /// These take the whole budget.
    private static final int STORED_VALUES_MAX = 32;

    /// A range query or a read-only transaction.
    public Request<StoreResult> read(Operation query, Consistency consistency) {
        var problem = rules.get().problem(query);
        if (problem.isPresent()) {
            return invalid(Access.READ, RequestFailure.of(problem.get()));
        }
        var request = request(query, Access.READ, call -> store.read(call, query, consistency));
        return keys(query) <= FEW_KEYS
                ? request.withCost(WorkClass.READ, 1)
                : request.withCost(
                        WorkClass.RANGE, WorkClass.rangeUnits(0, CommandRules.parts(query)));
    }

    /// The changes of a key since the last compaction.
    public Request<StoreResult> history(Bytes key, int changesMax, Consistency consistency) {
        var query = RangeQuery.of(KeyRange.of(key));
        var problem = rules.get().problem(query);
        return problem.isPresent()
                ? invalid(Access.READ, RequestFailure.of(problem.get()))
                : request(
                                query,
                                Access.READ,
                                call -> store.history(call, key, changesMax, consistency))
                        .withCost(WorkClass.RANGE, 1);
    }

    /// An operation that may write.
    ///
    /// @param number makes it idempotent, or null
    public Request<StoreResult> write(Operation operation, @Nullable IdempotencyToken number) {
        var serial = number == null ? null : number.serial();
        return write(operation, serial, call -> store.write(call, operation, number));
    }

    /// See [ReplicatedStore#writeIdempotent].
    public Request<StoreResult> writeIdempotent(Operation.Txn txn) {
        return write(txn, null, call -> store.writeIdempotent(call, txn));
    }

    private Request<StoreResult> write(
            Operation operation,
            @Nullable SessionSerial serial,
            Request.Action<StoreResult> action) {
        var access = operation instanceof Operation.DeleteRange ? Access.DELETE : Access.WRITE;
        var validation = rules.get();
        var problem = validation.problem(operation, serial);
        var size = CommandFormat.size(operation, serial);
        if (problem.isPresent()) {
            return invalid(
                    access,
                    problem.get() == Problem.REQUEST_TOO_LARGE
                            ? RequestFailure.tooLarge(size, validation.limits().requestBytesMax())
                            : RequestFailure.of(problem.get()));
        }
        var request = request(operation, access, action);
        var keys = keys(operation);
        var stored = Math.min(storedValues(operation), STORED_VALUES_MAX);
        var bytes = size + stored * STORED_VALUE_BYTES;
        return keys <= FEW_KEYS
                ? request.withCost(WorkClass.WRITE, WorkClass.units(bytes) + keys / 2)
                : request.withCost(
                        WorkClass.RANGE,
                        WorkClass.rangeUnits(bytes, CommandRules.parts(operation)));
    }

    private Request<StoreResult> request(
            Operation operation, Access access, Request.Action<StoreResult> action) {
        return new Request<>(
                PermissionCheck.toExecute(operation),
                null,
                1,
                AuditEvent.of(operation, access != Access.READ),
                call ->
                        action.execute(call)
                                .whenComplete(
                                        (_, failure) -> listener.onEnd(access, failure == null)));
    }

    /// Does not retain the operation, which may be huge.
    private Request<StoreResult> invalid(Access access, RequestFailure failure) {
        return Request.of(_ -> {
            listener.onEnd(access, false);
            throw failure;
        });
    }

    private static int storedValues(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> put.value() == null ? 1 : 0;
            case Operation.DeleteRange _, RangeQuery _ -> 0;
            case Operation.Txn(var compares, var success, var failure) -> {
                var count = Math.max(storedValues(success), storedValues(failure));
                for (var compare : compares) {
                    count += compare.ordersValues() ? 1 : 0;
                }
                yield count;
            }
        };
    }

    private static int storedValues(List<Operation> branch) {
        var count = 0;
        for (var operation : branch) {
            count += storedValues(operation);
        }
        return count;
    }

    /// How many keys an operation names. A transaction counts as one more, a range as more than
    /// [#FEW_KEYS].
    private static int keys(Operation operation) {
        return switch (operation) {
            case Operation.Put _ -> 1;
            case Operation.DeleteRange delete -> keys(delete.keys());
            case RangeQuery query -> keys(query.keys());
            case Operation.Txn txn -> keys(txn);
        };
    }

    private static int keys(Operation.Txn txn) {
        var keys = 1;
        for (var compare : txn.compares()) {
            keys += keys(compare.keys());
        }
        for (var operation : txn.success()) {
            keys += keys(operation);
        }
        for (var operation : txn.failure()) {
            keys += keys(operation);
        }
        return keys;
    }

    private static int keys(KeyRange range) {
        return range.isSingle() ? 1 : FEW_KEYS + 1;
    }

    /// A command other than a key-value operation. It uses the budget of its endpoint.
    public Request<StoreResult> command(Command command) {
        return Request.of(call -> execute(call, command))
                .requiring((authorization, principal) -> authorization.check(principal, command))
                .loggedAs(AuditEvent.of(command));
    }

    /// The action of [#command]. It first raises the cluster version, if the command needs that.
    public CompletableFuture<StoreResult> execute(Call call, Command command) {
        return version.reach(Features.versionFor(command))
                .thenCompose(_ -> store.execute(call, command));
    }

    /// Makes `revision` the first one that can be read.
    ///
    /// @param untilFree complete only once this member has freed the memory of earlier revisions
    public Request<StoreResult> compact(long revision, boolean untilFree) {
        var compaction =
                command(new Command.Compact(revision)).withCost(WorkClass.ADMINISTRATION, 1);
        return compaction.withAction(call ->
                compaction
                        .action()
                        .execute(call)
                        .thenCompose(response ->
                                untilFree
                                        ? store.freeCompacted()
                                                .thenApply(_ -> response)
                                                .exceptionallyCompose(failure ->
                                                        CompletableFuture.failedFuture(
                                                                RequestFailure.afterWrite(failure)))
                                        : completedFuture(response))
                        .whenComplete(
                                (_, failure) -> listener.onEnd(Access.WRITE, failure == null)));
    }
}
