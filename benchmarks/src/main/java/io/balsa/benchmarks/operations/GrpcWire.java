package io.balsa.benchmarks.operations;

import com.google.protobuf.Message;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;

import java.util.function.Predicate;

/// etcd's API over gRPC.
final class GrpcWire implements Wire {
    private final ManagedChannel channel;

    /// @param endpoint as `host:port`
    GrpcWire(String endpoint) {
        channel =
                NettyChannelBuilder.forTarget(endpoint)
                        .usePlaintext()
                        .proxyDetector(_ -> null)
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .build();
    }

    @Override
    public <Q extends Message, R extends Message> R call(MethodDescriptor<Q, R> method, Q request) {
        return ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
    }

    @Override
    public <Q extends Message, R extends Message> void stream(
            MethodDescriptor<Q, R> method, Q request, Predicate<R> wantsMore) {
        var call = channel.newCall(method, CallOptions.DEFAULT);
        var responses = ClientCalls.blockingServerStreamingCall(call, request);
        while (responses.hasNext()) {
            if (!wantsMore.test(responses.next())) {
                call.cancel("done", null);
                return;
            }
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
