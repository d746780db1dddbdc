package io.balsa.server.net;

import io.balsa.server.service.request.Credentials;
import io.balsa.server.service.request.RequestMemory;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Executor;

/// What a gRPC call says about its client and its connection.
public final class GrpcCalls {
    /// The memory of the current call.
    public static final Context.Key<RequestMemory> MEMORY =
            Context.keyWithDefault("balsa.request-memory", _ -> true);

    /// The event loop of a call that does not arrive through the client port.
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

    /// The event loop that is serving a call; null for an in-process client.
    public static @Nullable Executor eventLoop(Attributes attributes) {
        var current = EventLoops.current();
        return current != null ? current : attributes.get(EVENT_LOOP);
    }
}
