package io.balsa.server.port.grpc;

import io.balsa.server.kernel.runtime.memory.Payer;
import io.balsa.server.port.http2.Http2Handler.Http2Exchange;
import io.balsa.server.port.http2.Http2Output;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.server.port.limit.ReadThrottle;
import io.balsa.wire.v1.Reason;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

import org.jspecify.annotations.Nullable;

/// Starts the gRPC calls of one connection, and holds what they share.
///
/// A stream that does not become an admitted, trusted call is a penalty for the connection's
/// throttle. Confined to the connection's event loop, except for the budgets.
public final class GrpcConnection {
    private final GrpcServices services;
    private final Http2Output output;
    private final ClientConnection client;
    private final ClientPortLimits limits;
    private final CallCounts counts;
    private final Context context;
    private final Attributes attributes;

    public GrpcConnection(
            GrpcServices services, Http2Output output, ClientConnection client, CallCounts counts) {
        this.services = services;
        this.output = output;
        this.client = client;
        this.limits = client.limits();
        this.counts = counts;
        this.context = services.context();
        var known =
                Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, client.address())
                        .set(GrpcCalls.EVENT_LOOP, output.eventLoop());
        var session = client.tlsSession();
        if (session != null) {
            known.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
        }
        this.attributes = known.build();
    }

    /// Starts a call. Returns null if it was rejected for its headers.
    public @Nullable Http2Exchange begin(Http2Stream stream, Http2Headers headers) {
        var method = services.method(headers.path());
        try {
            if (method == null) {
                throw Status.UNIMPLEMENTED
                        .withDescription("unknown method " + headers.path())
                        .asException();
            }
            if (client.sheds(method.getMethodDescriptor().getFullMethodName())
                    && !readsReasons(headers)) {
                output.goAwayBefore(stream);
                return null;
            }
            return begin(stream, headers, method);
        } catch (StatusException rejected) {
            output.send(GrpcHeaders.trailers(stream, rejected.getStatus(), new Metadata(), false));
            throttle().penalize(1);
            return null;
        }
    }

    /// Such a client would take a GOAWAY for a lost connection, and its write for in doubt.
    private static boolean readsReasons(Http2Headers headers) {
        return String.valueOf(headers.get("user-agent")).startsWith(Reason.JAVA_CLIENT);
    }

    private <Q, A> GrpcCall<Q, A> begin(
            Http2Stream stream, Http2Headers headers, ServerMethodDefinition<Q, A> method)
            throws StatusException {
        var metadata = GrpcHeaders.metadata(headers);
        var call = new GrpcCall<>(this, stream, headers, method.getMethodDescriptor(), metadata);
        call.start(method.getServerCallHandler(), metadata);
        return call;
    }

    /// Decides whose share of the limits a call uses.
    Payer classify(MethodDescriptor<?, ?> method, Metadata headers) {
        var owner =
                client.classify(
                        method.getFullMethodName(), GrpcCalls.credentials(headers, attributes));
        throttle().penalize(owner.isTrusted() ? 0 : 1);
        return owner;
    }

    Http2Output output() {
        return output;
    }

    ClientPortLimits limits() {
        return limits;
    }

    CallCounts counts() {
        return counts;
    }

    Context context() {
        return context;
    }

    Attributes attributes() {
        return attributes;
    }

    ReadThrottle throttle() {
        return client.throttle();
    }

    ClientConnection client() {
        return client;
    }

    Status openCallsFull() {
        return Status.RESOURCE_EXHAUSTED.withDescription(client.memory().openCallsFull());
    }

    Status requestsFull() {
        return Status.RESOURCE_EXHAUSTED.withDescription(client.memory().requestsFull());
    }

    /// Clients retry a stream after `UNAVAILABLE`, but give up after other failures.
    Status responsesFull(long bytes, boolean isUnary) {
        var code = isUnary ? Status.RESOURCE_EXHAUSTED : Status.UNAVAILABLE;
        return code.withDescription(client.memory().responsesFull(bytes));
    }
}
