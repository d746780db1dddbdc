package io.balsa.server.api.etcd;

import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.watch.WatchHub;
import io.balsa.wire.etcd.WatchGrpc;
import io.grpc.BindableService;

/// etcd's watch service. Its responses share encoded bytes, so it has a marshaller of its own.
public final class EtcdWatch {
    private final WatchHub hub;

    private final WatchResponses responses;
    private final long timeoutNanos;

    /// @param fragmentBytesMax larger responses are fragmented, if the client allows it
    /// @param timeoutNanos how long a client may take nothing of a large response
    public EtcdWatch(
            WatchHub hub,
            ReplicatedStore store,
            ResponseHeaders headers,
            int fragmentBytesMax,
            long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
        this.hub = hub;

        this.responses = new WatchResponses(headers, () -> store.state().term(), fragmentBytesMax);
    }

    public BindableService bind(Pipeline pipeline) {
        var generated = WatchGrpc.getWatchMethod();
        var method =
                generated.toBuilder(generated.getRequestMarshaller(), EncodedResponse.MARSHALLER)
                        .build();
        return new GrpcService(pipeline, WatchGrpc.getServiceDescriptor(), EtcdErrors::of)
                .stream(
                        method,
                        (caller, call) ->
                                new WatchCall(call, caller, responses, hub, timeoutNanos)
                                        .begin(pipeline));
    }
}
