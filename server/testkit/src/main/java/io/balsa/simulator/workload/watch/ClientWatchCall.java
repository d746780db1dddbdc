package io.balsa.simulator.workload.watch;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;

import java.util.function.Consumer;

/// One `Watch` call, whose client may read slowly.
final class ClientWatchCall extends ClientCall.Listener<WatchResponse> {
    private static final Metadata.Key<String> REQUIRE_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final long SLOW_READ_MILLIS = 150;

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private final String address;
    private final ClientCall<WatchRequest, WatchResponse> call;
    private final Consumer<WatchResponse> onResponse;
    private final Runnable onEnd;
    private boolean isSlow;
    private boolean isCancelled;

    /// @param onEnd called once, when the stream has broken or was cancelled
    ClientWatchCall(
            WorkloadContext context,
            SimulatedApiClient client,
            Consumer<WatchResponse> onResponse,
            Runnable onEnd) {
        this.context = context;
        this.client = client;
        this.address = context.anyAddress();
        this.call =
                client.channel(address).newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        this.onResponse = onResponse;
        this.onEnd = onEnd;
    }

    void open(boolean readsSlowly) {
        isSlow = readsSlowly;
        var headers = context.asRoot();
        if (context.oneIn(3)) {
            headers.put(REQUIRE_LEADER, "true");
        }
        call.start(this, headers);
        call.request(1);
    }

    void send(WatchRequest request) {
        if (!isCancelled) {
            call.sendMessage(request);
        }
    }

    void readQuickly() {
        isSlow = false;
    }

    void cancel() {
        isCancelled = true;
        call.cancel("the client changes to another member", null);
    }

    /// Whether its member has left the cluster or has never joined it, and so sees no changes.
    boolean isStranded() {
        var leader = context.cluster().leader();
        var member = context.cluster().memberAt(address);
        return leader != null
                && (member == null || !leader.state().membership().members().contains(member.id()));
    }

    @Override
    public void onMessage(WatchResponse response) {
        if (!isCancelled) {
            onResponse.accept(response);
        }
        if (isSlow) {
            client.startAfter(context.drawNanos(SLOW_READ_MILLIS), () -> call.request(1));
        } else {
            call.request(1);
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        onEnd.run();
    }
}
