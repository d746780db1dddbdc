package io.balsa.simulator.workload.keys;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.keys.HistoryLastsUntilCompacted;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.Status;

import java.util.List;
import java.util.function.Consumer;

/// An operator who changes a key, compacts the history at a recent revision, and reads the key on
/// both sides of that revision.
public final class CompactionWorkload implements Workload {
    private static final ByteString KEY = ByteString.copyFromUtf8("compaction/key");

    /// The mean time between two compactions, with one client. More clients compact more often.
    private static final long PAUSE_MILLIS = 800;

    private final WorkloadContext context;
    private final SimulatedApiClient operator;
    private boolean isFinishing;
    private boolean isServed;

    public CompactionWorkload(WorkloadContext context) {
        this.context = context;
        this.operator = context.cluster().newClient("compactor");
        context.checking(new HistoryLastsUntilCompacted(context.cluster()));
    }

    @Override
    public void start() {
        operator.startAfter(context.drawNanos(PAUSE_MILLIS / context.clients()), this::runRound);
    }

    private void runRound() {
        if (isFinishing) {
            return;
        }
        var revision = Math.max(1, context.ledger().revision() + 2 - context.random().nextInt(6));
        change(() -> compact(revision, _ -> readAround(revision)));
        start();
    }

    private void change(Runnable then) {
        if (context.oneIn(4)) {
            var delete = DeleteRangeRequest.newBuilder().setKey(KEY).build();
            context.call(operator, KVGrpc.getDeleteRangeMethod(), delete, (_, _) -> then.run());
        } else {
            var put = PutRequest.newBuilder().setKey(KEY).build();
            context.call(operator, KVGrpc.getPutMethod(), put, (_, _) -> then.run());
        }
    }

    private void compact(long revision, Consumer<Status> then) {
        var request =
                CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(context.oneIn(2))
                        .build();
        context.call(
                operator, KVGrpc.getCompactMethod(), request, (_, status) -> then.accept(status));
    }

    private void readAround(long compacted) {
        for (var revision = Math.max(1, compacted - 1); revision <= compacted; revision++) {
            var read =
                    RangeRequest.newBuilder()
                            .setKey(KEY)
                            .setRevision(revision)
                            .setSerializable(context.oneIn(4));
            context.call(operator, KVGrpc.getRangeMethod(), read.build(), (_, _) -> {});
        }
    }

    @Override
    public void finish() {
        isFinishing = true;
        operator.start(this::compactLast);
    }

    /// It counts as served if another compaction came first.
    private void compactLast() {
        compact(
                Math.max(1, context.ledger().revision() - context.random().nextInt(6)),
                status -> {
                    isServed = status.isOk() || status.getCode() == Status.Code.OUT_OF_RANGE;
                    if (!isServed) {
                        operator.startAfter(context.drawNanos(100), this::compactLast);
                    }
                });
    }

    @Override
    public List<String> pending() {
        return isServed ? List.of() : List.of("a compaction");
    }
}
