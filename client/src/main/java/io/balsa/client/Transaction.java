package io.balsa.client;

import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;

import java.util.List;

/// Operations that are applied atomically at one revision.
///
///     Transaction.when(Condition.value("stock", "3"), Condition.absent("order/7"))
///             .then(Operation.put("stock", "2"), Operation.put("order/7", "me"))
///             .otherwise(Operation.get("stock"))
///
/// Immutable: each method returns a copy with more operations. Commit it with [Keys#commit] or
/// [AsyncKeys#commit].
public final class Transaction {
    private final TxnRequest request;

    private Transaction(TxnRequest.Builder request) {
        this.request = request.build();
    }

    /// Starts a transaction with conditions that must all hold.
    public static Transaction when(Condition... all) {
        var request = TxnRequest.newBuilder();
        for (var condition : all) {
            request.addAllCompare(condition.toProto());
        }
        return new Transaction(request);
    }

    /// An unconditional transaction.
    public static Transaction of(Operation... steps) {
        return when().then(steps);
    }

    /// Adds operations to execute if the conditions hold.
    public Transaction then(Operation... steps) {
        var more = request.toBuilder();
        for (var step : steps) {
            more.addSuccess(step.toProto());
        }
        return new Transaction(more);
    }

    /// Adds operations to execute if a condition does not hold.
    public Transaction otherwise(Operation... steps) {
        var more = request.toBuilder();
        for (var step : steps) {
            more.addFailure(step.toProto());
        }
        return new Transaction(more);
    }

    TxnRequest toProto() {
        return request;
    }

    /// Whether no branch contains a write.
    boolean isReadOnly() {
        return isReadOnly(request);
    }

    private static boolean isReadOnly(TxnRequest request) {
        return isReadOnly(request.getSuccessList()) && isReadOnly(request.getFailureList());
    }

    private static boolean isReadOnly(List<RequestOp> steps) {
        return steps.stream()
                .allMatch(step ->
                        step.hasRequestRange()
                                || (step.hasRequestTxn() && isReadOnly(step.getRequestTxn())));
    }

    @Override
    public String toString() {
        return request.toString();
    }
}
