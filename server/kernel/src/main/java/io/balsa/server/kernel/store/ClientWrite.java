package io.balsa.server.kernel.store;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.Command.OnBehalfOf;
import io.balsa.kv.store.files.Pin;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.RetryingRequest.Kind;
import io.balsa.server.kernel.store.ReplicatedStore.WriteTracer;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// One write of a client, from the pipeline to the Raft log and back. [#run] lists its steps.
///
/// @param kind says when an attempt may be repeated
/// @param isRetry see [PreProposalCheck]
record ClientWrite(
        ReplicatedStore store, CallerContext caller, Command command, Kind kind, boolean isRetry) {

    /// Completes when the write is durable on a quorum, and applied on this member.
    CompletableFuture<StoreResult> run() {
        // 1. Pin. What a write returns may be compacted as soon as it is applied. The pin also
        //    covers the values that a transaction's dry run compares.
        var pin = mayReturnValues() ? store.pin() : null;
        try {
            // 2. Encode the command, once for all attempts.
            var trace = command instanceof Execute ? store.tracer().begin() : null;
            var bytes = encode(trace);

            // 3. Reject it now if the store would.
            var checked = new PreProposalCheck(store, caller, command, isRetry).check();

            // 4. Propose it until it is applied, and 5. deliver its result.
            var response =
                    checked.thenCompose(
                            _ -> store.retry(() -> propose(bytes), this::deliver, kind));

            // 6. End the trace, and release the pin unless the result needs it.
            if (trace != null) {
                response = response.whenComplete((_, failure) -> trace.end(failure));
            }
            return pin == null ? response : releasing(pin, response);
        } catch (RuntimeException | Error failure) {
            if (pin != null) {
                pin.close();
            }
            throw failure;
        }
    }

    private boolean mayReturnValues() {
        return command instanceof Execute execute
                && switch (execute.operation()) {
                    case Operation.Put put -> put.previous();
                    case Operation.DeleteRange delete -> delete.previous();
                    case Operation.Txn _, RangeQuery _ -> true;
                };
    }

    private ByteBuffer encode(WriteTracer.@Nullable Write trace) {
        var plain = CommandFormat.encode(new OnBehalfOf(caller.principal(), command));
        return trace == null ? plain : CommandFormat.withTrace(plain, trace.context());
    }

    private CompletableFuture<Applied<LazyResult>> propose(ByteBuffer bytes) {
        return caller.isCancelled()
                ? failedFuture(RequestFailure.cancelled())
                : store.propose(bytes);
    }

    /// A small result is complete on the apply thread. Any other is computed on a worker.
    private void deliver(Applied<LazyResult> applied, CompletableFuture<StoreResult> response) {
        if (applied.result() instanceof KvResult ready && !StoreResult.isLarge(ready)) {
            ReplicatedStore.complete(response, applied.id(), ready);
            return;
        }
        var _ =
                caller.compute(() -> compute(applied.result()))
                        .whenComplete((result, failure) -> {
                            if (failure == null) {
                                deliverOncePaid(applied, result, response);
                            } else {
                                response.completeExceptionally(RequestFailure.afterWrite(failure));
                            }
                        });
    }

    /// Blocks, on a worker.
    private KvResult compute(LazyResult result) throws Exception {
        return StoreResult.compute(
                result instanceof LazyResult.Postponed(var view)
                        ? caller.await(store.queryAsCluster(_ -> view.get(), Consistency.LOCAL))
                        : result);
    }

    /// While it waits for the memory of its response, it holds no values. It then computes them
    /// again.
    private void deliverOncePaid(
            Applied<LazyResult> applied, KvResult result, CompletableFuture<StoreResult> response) {
        var bytes = new StoreResult(applied.id(), result).responseBytes();
        var memory = response.isDone() ? null : caller.prepayResponse(bytes);
        if (memory == null) {
            ReplicatedStore.complete(response, applied.id(), result);
            return;
        }
        var _ =
                memory.whenCompleteAsync(
                        (_, failure) -> {
                            if (failure == null) {
                                deliver(applied, response);
                            } else {
                                response.completeExceptionally(RequestFailure.afterWrite(failure));
                            }
                        },
                        caller.runtime().background());
    }

    private static CompletableFuture<StoreResult> releasing(
            Pin pin, CompletableFuture<StoreResult> response) {
        return response.handle((result, failure) -> {
            if (failure == null) {
                return result.keepingIfLarge(pin);
            }
            pin.close();
            throw failure instanceof CompletionException wrapped
                    ? wrapped
                    : new CompletionException(failure);
        });
    }
}
