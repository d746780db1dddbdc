package io.balsa.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.port.grpc.CallCounts;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;

class InProcessCallsTest {
    /// The loss of the leader ends a stream while the hub's thread may be sending its events.
    @Test
    void aCallIgnoresWhatFollowsItsEnd() throws Exception {
        var calls = new ArrayList<ServerCall<WatchRequest, WatchResponse>>();
        ServerCallHandler<WatchRequest, WatchResponse> handler =
                (call, _) -> {
                    calls.add(call);
                    return new ServerCall.Listener<>() {};
                };
        var service =
                ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME)
                        .addMethod(WatchGrpc.getWatchMethod(), handler);
        var counts = new CallCounts();
        var name = InProcessServerBuilder.generateName();
        var server =
                InProcessServerBuilder.forName(name)
                        .directExecutor()
                        .addService(counts.counting(service::build))
                        .build()
                        .start();
        var channel = InProcessChannelBuilder.forName(name).directExecutor().build();
        try {
            channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT)
                    .start(new ClientCall.Listener<>() {}, new Metadata());
            var call = calls.getFirst();
            call.sendHeaders(new Metadata());
            call.close(Status.UNAVAILABLE, new Metadata());

            call.sendMessage(WatchResponse.getDefaultInstance());
            call.close(Status.CANCELLED, new Metadata());

            assertThat(counts.cancelled()).isZero();
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
