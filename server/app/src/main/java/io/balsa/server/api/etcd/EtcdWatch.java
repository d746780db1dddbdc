package io.balsa.server.api.etcd;

import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.service.pipeline.Pipeline;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.service.watch.WatchHub;
import io.balsa.wire.etcd.WatchGrpc;
import io.grpc.BindableService;

/// etcd's watch service. Its responses share encoded bytes, so it has a marshaller of its own.
public final class EtcdWatch {
    private final WatchHub hub;

    private final WatchResponses responses;

    /// @param fragmentBytesMax larger responses are fragmented, if the client allows it
    public EtcdWatch(
            WatchHub hub, ReplicatedStore store, ResponseHeaders headers, int fragmentBytesMax) {
        this.hub = hub;

        this.responses = new WatchResponses(headers, () -> store.state().term(), fragmentBytesMax);
    }

    public BindableService bind(Pipeline pipeline) {
        var generated = WatchGrpc.getWatchMethod();
        var method =
                generated.toBuilder(generated.getRequestMarshaller(), EncodedResponse.MARSHALLER)
                        .build();
        return new GrpcService(pipeline, WatchGrpc.getServiceDescriptor(), EtcdErrors::exception)
                .stream(
                        method,
                        (caller, call) -> WatchCall.begin(call, responses, hub, pipeline, caller));
    }
}
