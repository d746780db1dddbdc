package io.balsa.server.net.grpc;

import io.balsa.server.net.large.AssemblingSink;
import io.balsa.server.net.large.MessageSink;
import io.balsa.server.service.request.Credentials;
import io.balsa.server.service.request.RequestMemory;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;

import java.util.concurrent.Executor;

/// What a gRPC call says about its client and its connection.
public final class GrpcCalls {
    /// The memory of the current call.
    public static final Context.Key<RequestMemory> MEMORY =
            Context.keyWithDefault("balsa.request-memory", _ -> true);

    /// The event loop that is serving a call. An in-process client has none.
    public static final Attributes.Key<Executor> EVENT_LOOP =
            Attributes.Key.create("balsa.event-loop");

    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private GrpcCalls() {}

    /// The credentials of a call. The token is in the header `token`, else `authorization`.
    public static Credentials credentials(Metadata headers, Attributes attributes) {
        var token = headers.get(TOKEN);
        return Credentials.ofHeader(
                token == null ? headers.get(AUTHORIZATION) : token,
                attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION),
                attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }

    /// Where the large messages of a call go.
    ///
    /// @param memory the call's [#MEMORY]
    public static MessageSink sink(ServerCall<?, ?> call, RequestMemory memory) {
        if (memory instanceof GrpcCall<?, ?> onPort) {
            return new FrameSink(onPort);
        }
        var own = call.getAttributes().get(MessageSink.KEY);
        return own != null ? own : new AssemblingSink<>(call);
    }
}
