package io.balsa.simulator.workload.watch;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Changes a few keys in bursts, often several in one revision. Sometimes it compacts the history
/// right after a burst, while slow watches still need it.
final class Writer {
    static final ByteString PREFIX = ByteString.copyFromUtf8("watched/");
    static final ByteString PREFIX_END = ByteString.copyFromUtf8("watched0");
    static final List<ByteString> KEYS =
            Stream.of("a", "b", "c", "d")
                    .map(name -> PREFIX.concat(ByteString.copyFromUtf8(name)))
                    .toList();

    private static final int BURST_MAX = 4;
    private static final long PAUSE_MILLIS = 300;
    private static final long RETRY_MILLIS = 100;

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private final boolean compacts;
    private int values;
    private boolean isFinishing;
    private boolean isDone;

    Writer(WorkloadContext context) {
        this.context = context;
        this.client = context.cluster().newClient("writer of watched keys");
        this.compacts = context.oneIn(2);
    }

    void start() {
        client.startAfter(
                context.drawNanos(PAUSE_MILLIS),
                () -> {
                    if (!isFinishing) {
                        for (var left = context.random().nextInt(BURST_MAX); left >= 0; left--) {
                            write();
                        }
                        start();
                    }
                });
    }

    private void write() {
        var txn = TxnRequest.newBuilder();
        if (context.oneIn(5)) {
            var range =
                    DeleteRangeRequest.newBuilder()
                            .setKey(context.any(KEYS))
                            .setRangeEnd(PREFIX_END);
            txn.addSuccess(RequestOp.newBuilder().setRequestDeleteRange(range));
        } else {
            Stream.generate(() -> context.any(KEYS))
                    .limit(context.random().nextInt(1, KEYS.size()))
                    .distinct()
                    .forEach(key -> txn.addSuccess(context.oneIn(6) ? delete(key) : put(key)));
        }
        context.call(
                client,
                KVGrpc.getTxnMethod(),
                txn.build(),
                (response, _) -> {
                    if (response != null && compacts && context.oneIn(5)) {
                        compact(response.getHeader().getRevision());
                    }
                });
    }

    private void compact(long revision) {
        var request = CompactionRequest.newBuilder().setRevision(revision).build();
        context.call(client, KVGrpc.getCompactMethod(), request, (_, _) -> {});
    }

    private RequestOp put(ByteString key) {
        var put =
                PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(ByteString.copyFromUtf8("v" + ++values));
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    private static RequestOp delete(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build();
    }

    /// Puts all keys until that succeeds, and reports the revision.
    void finish(Consumer<Long> then) {
        isFinishing = true;
        var txn =
                TxnRequest.newBuilder()
                        .addAllSuccess(KEYS.stream().map(this::put).toList())
                        .build();
        client.startAfter(
                context.drawNanos(RETRY_MILLIS),
                () ->
                        context.call(
                                client,
                                KVGrpc.getTxnMethod(),
                                txn,
                                (response, _) -> {
                                    if (response == null) {
                                        finish(then);
                                    } else {
                                        isDone = true;
                                        then.accept(response.getHeader().getRevision());
                                    }
                                }));
    }

    boolean isDone() {
        return isDone;
    }
}
