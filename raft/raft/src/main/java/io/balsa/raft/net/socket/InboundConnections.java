package io.balsa.raft.net.socket;

import com.google.protobuf.ByteString;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.SecretProofs;
import io.balsa.raft.net.message.MessageDecoder;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.InboundStreams;
import io.balsa.raft.net.protocol.InboundStreams.ProtocolDetector;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TransportProtocol.FrameStream;
import io.balsa.raft.net.socket.SourceAddressCheck.Resolver;
import io.balsa.raft.transport.v1.Wire.Hello;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

import javax.net.ssl.SSLPeerUnverifiedException;

/// Accepts streams from other members, at most one for each member and kind of traffic. Runs on the
/// event loop only.
final class InboundConnections implements InboundStreams {
    private static final String ANONYMOUS = "anonymous";

    private final ConnectionContext context;
    private final Receivers receivers;
    private final MemberRoutes routes;
    private final RateLimitedLog rateLimitedLog;
    private final ConnectionLimiter connections;
    private final ByteString nonce = SecretProofs.nonce();
    private final Map<InboundConnection.Caller, InboundConnection> streams = new HashMap<>();

    private volatile BiFunction<ByteString, String, CompletableFuture<ByteString>> requests =
            (unused, ignored) ->
                    CompletableFuture.failedFuture(new IOException("it serves no requests yet"));

    InboundConnections(
            ConnectionContext context,
            Receivers receivers,
            MemberRoutes routes,
            RateLimitedLog rateLimitedLog) {
        this.context = context;
        this.receivers = receivers;
        this.routes = routes;
        this.rateLimitedLog = rateLimitedLog;
        this.connections = new ConnectionLimiter(context.limits().connectionsMax());
    }

    @Override
    public InboundConnection receive(FrameStream stream, Object address) {
        return new InboundConnection(this, stream, address);
    }

    @Override
    public ChannelHandler connectionFilter(ProtocolDetector detector, SocketSettings sockets) {
        var addresses = new SourceAddressCheck(context.loop(), Resolver.SYSTEM, routes::hosts);
        var rejections = new ConnectionFilter.Rejections(context.counters(), rateLimitedLog);
        return new ConnectionFilter(detector, connections, sockets, addresses, rejections, context);
    }

    /// The nonce for a caller's proof. If a proxy may share connections, it is constant for this
    /// member's lifetime.
    ByteString nonce() {
        return context.protocol().sendsHelloWithEachFrame() ? nonce : SecretProofs.nonce();
    }

    ConnectionContext context() {
        return context;
    }

    /// The caller has completed the handshake. Closes its previous stream.
    void onOpen(InboundConnection.Caller caller, Hello hello, InboundConnection stream) {
        connections.onIdentified(stream.address(), routes.isKnown(caller.member()));
        var before = streams.put(caller, stream);
        if (before != null) {
            warn(stream, "replaced " + before + "; check for duplicate member ids");
            before.close(
                    CloseReason.REPLACED, "replaced by a newer connection from the same member");
        }
        receivers.onStreamOpened(caller);
        routes.onAdvertised(caller.member(), hello.getAddress(), hello.getLoggedAddress());
        routes.reconnectNow(caller.member());
    }

    void onUnidentifiedFrame(InboundConnection stream, int bytes) {
        connections.addPending(stream.address(), -bytes);
    }

    void onClosed(InboundConnection.Caller caller, InboundConnection stream) {
        if (streams.remove(caller, stream)) {
            receivers.onStreamClosed(caller);
        }
    }

    /// Notifies the other members that this one is shutting down. Can be called on any thread.
    void close() {
        context.execute(() -> {
            var why = context.handshake().self() + " is shutting down";
            List.copyOf(streams.values())
                    .forEach(stream -> stream.close(CloseReason.UNAVAILABLE, why));
        });
    }

    /// Can be called on any thread.
    void serveWith(BiFunction<ByteString, String, CompletableFuture<ByteString>> handler) {
        requests = handler;
    }

    CompletableFuture<ByteString> serve(ByteString request, Object address) {
        var from = address.toString().replaceFirst("^/", "");
        return requests.apply(request, subjectOf(address) + " at " + from);
    }

    private String subjectOf(Object address) {
        var channel = connections.channelOf(address);
        var tls = channel == null ? null : channel.pipeline().get(SslHandler.class);
        try {
            return tls == null ? ANONYMOUS : tls.engine().getSession().getPeerPrincipal().getName();
        } catch (SSLPeerUnverifiedException e) {
            return ANONYMOUS;
        }
    }

    void deliver(MemberId from, MessageDecoder.Incoming message) {
        receivers.deliver(from, message);
    }

    void warn(InboundConnection stream, String what) {
        rateLimitedLog.warn("stream", stream + " " + what);
    }
}
