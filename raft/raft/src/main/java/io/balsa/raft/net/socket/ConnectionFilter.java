package io.balsa.raft.net.socket;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.net.protocol.ConnectionPreface;
import io.balsa.raft.net.protocol.GracefulClose;
import io.balsa.raft.net.protocol.InboundStreams.InboundStream;
import io.balsa.raft.net.protocol.InboundStreams.ProtocolDetector;
import io.balsa.raft.net.protocol.InboundStreams.ProtocolDetector.Verdict;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.SocketSettings.PeerTls;
import io.balsa.tls.CertificateNames;
import io.balsa.tls.TlsFailures;
import io.balsa.tls.TlsPolicy.Verification;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import javax.net.ssl.SSLPeerUnverifiedException;

/// Filters new connections at the listening socket, and rejects those that do not begin with the
/// peer protocol: port scanners, browsers, and clients that use the wrong port. With TLS, it also
/// rejects connections without a certificate.
final class ConnectionFilter extends ChannelInboundHandlerAdapter {
    private final ProtocolDetector detector;
    private final ConnectionLimiter connections;
    private final long timeoutNanos;
    private final @Nullable PeerTls tls;
    private final SourceAddressCheck addresses;
    private final Rejections rejections;
    private final PlaintextPeers plaintext;

    /// Otherwise each frame has one, and its protocol checks it.
    private final boolean beginsWithHandshake;

    /// Where rejections are counted and logged.
    record Rejections(Counters counters, RateLimitedLog log) {}

    ConnectionFilter(
            ProtocolDetector detector,
            ConnectionLimiter connections,
            SocketSettings sockets,
            SourceAddressCheck addresses,
            Rejections rejections,
            ConnectionContext shared) {
        this.beginsWithHandshake = !shared.protocol().sendsHelloWithEachFrame();
        this.plaintext = shared.plaintext();
        this.detector = detector;
        this.connections = connections;
        this.timeoutNanos = sockets.handshakeNanos();
        this.tls = sockets.tls();
        this.addresses = addresses;
        this.rejections = rejections;
    }

    /// Called for each accepted connection.
    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        var connection = (Channel) accepted;
        if (connection.remoteAddress() == null || (connections.isFull() && !evictFor(connection))) {
            connection.unsafe().closeForcibly(); // Already closed, or over the limit.
            return;
        }
        connections.add(connection);
        if (tls != null && plaintext.exist()) {
            connection.pipeline().addLast(new OptionalTls(tls));
        } else if (tls != null) {
            tlsHandlers(tls, connection).forEach(connection.pipeline()::addLast);
        }
        connection.pipeline().addLast(new PrefaceCheck());
        if (beginsWithHandshake) {
            connection.pipeline().addLast(new InputLimit());
        }
        context.fireChannelRead(connection);
    }

    private List<ChannelHandler> tlsHandlers(PeerTls tls, Channel connection) {
        var handler = tls.server().accept(connection, timeoutNanos);
        if (tls.verification() == Verification.ADDRESS
                && connection.remoteAddress() instanceof InetSocketAddress source) {
            Consumer<String> onRejected = why -> reject(connection, "address", why);
            return List.of(
                    handler, new SourceAddressGate(addresses, source.getAddress(), onRejected));
        }
        return List.of(handler);
    }

    /// Evicts a connection. Returns whether there is capacity now.
    private boolean evictFor(Channel newest) {
        var limit = "the limit of %d connections is reached".formatted(connections.max());
        var victim = connections.takeVictim();
        if (victim == null) {
            reject(newest, "connections", limit + ", and all belong to known members");
            return false;
        }
        reject(
                victim,
                "connections",
                limit
                        + ", so this one was evicted for a newer one; check for a"
                        + " connection leak or a port scan");
        victim.unsafe().close(victim.voidPromise()); // Skips TLS's close_notify, which takes time.
        return true;
    }

    private void reject(Channel connection, String subject, String why) {
        rejections.counters.connectionsRejected.increment();
        rejections.log.warn(
                subject,
                "closed a connection to the peer port from "
                        + connection.remoteAddress()
                        + ": "
                        + why);
    }

    /// Decides by the first byte whether a connection has TLS, and then removes itself.
    private final class OptionalTls extends ByteToMessageDecoder {
        private final PeerTls tls;

        OptionalTls(PeerTls tls) {
            this.tls = tls;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (plaintext.exist() && !ConnectionPreface.isTls(in)) {
                plaintext.admit(context.channel());
            } else {
                for (var handler : tlsHandlers(tls, context.channel()).reversed()) {
                    context.pipeline().addAfter(context.name(), null, handler);
                }
            }
            context.pipeline().remove(this);
        }
    }

    /// Bounds what a protocol buffers before the handshake. gRPC shows a frame only once it is
    /// complete.
    private final class InputLimit extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            var address = context.channel().remoteAddress();
            var bytes = message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
            context.fireChannelRead(message);
            if (connections.addPending(address, bytes)
                    > 4L * InboundStream.UNIDENTIFIED_BYTES_MAX) {
                reject(context.channel(), "input", "it sent too much before the handshake");
                var unused = context.close();
            }
        }
    }

    /// Waits for the connection preface, and removes itself once it is accepted.
    private final class PrefaceCheck extends ByteToMessageDecoder {
        private @Nullable Future<?> timeout;
        private boolean isRejected;

        @Override
        public void channelActive(ChannelHandlerContext context) throws Exception {
            timeout =
                    context.executor()
                            .schedule(() -> onTimeout(context), timeoutNanos, TimeUnit.NANOSECONDS);
            super.channelActive(context);
        }

        private void onTimeout(ChannelHandlerContext context) {
            if (!isRejected) {
                reject(context.channel(), "silence", "it sent nothing before the timeout");
            }
            var unused = context.close();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake
                    && !handshake.isSuccess()
                    && !isRejected) {
                isRejected = true;
                var why = TlsFailures.explain(handshake.cause());
                reject(
                        context.channel(),
                        "tls",
                        why.orElse("it disconnected during the TLS handshake"));
            }
            context.fireUserEventTriggered(event);
        }

        /// The same failure again, as an exception.
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            if (TlsFailures.explain(failure).isEmpty()) {
                context.fireExceptionCaught(failure);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (isRejected) {
                in.skipBytes(in.readableBytes());
                return;
            }
            switch (detector.detect(in)) {
                case Verdict.NeedMoreBytes() -> {}
                case Verdict.Accepted() -> context.pipeline().remove(this);
                case Verdict.Rejected(var why, var closeMessage) -> {
                    in.skipBytes(in.readableBytes());
                    isRejected = true;
                    reject(context.channel(), "preface", why);
                    closeWith(context, closeMessage);
                }
            }
        }

        private static void closeWith(ChannelHandlerContext context, ByteBuf closeMessage) {
            if (closeMessage.isReadable()) {
                GracefulClose.sendAndClose(context, closeMessage);
            } else {
                closeMessage.release();
                var unused = context.close();
            }
        }

        @Override
        protected void handlerRemoved0(ChannelHandlerContext context) {
            if (timeout != null) {
                timeout.cancel(false);
            }
        }
    }

    /// Follows the TLS handler of an inbound connection, and holds back what it receives until
    /// [SourceAddressCheck] has passed it. Then it removes itself. The socket is not read
    /// meanwhile.
    static final class SourceAddressGate extends ChannelInboundHandlerAdapter {
        private final SourceAddressCheck check;
        private final InetAddress source;
        private final Consumer<String> onRejected;
        private final Queue<Object> held = new ArrayDeque<>();

        /// @param onRejected takes the reason, before the connection is closed
        SourceAddressGate(
                SourceAddressCheck check, InetAddress source, Consumer<String> onRejected) {
            this.check = check;
            this.source = source;
            this.onRejected = onRejected;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            context.fireUserEventTriggered(event);
            if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
                context.channel().config().setAutoRead(false);
                try {
                    var session = context.pipeline().get(SslHandler.class).engine().getSession();
                    var names =
                            CertificateNames.of((X509Certificate) session.getPeerCertificates()[0]);
                    var unused =
                            check.matches(names, source)
                                    .thenAccept(isMatch -> onChecked(context, names, isMatch));
                } catch (SSLPeerUnverifiedException e) {
                    // A certificate is required, but Netty reports a cancelled handshake as a
                    // success.
                    reject(context, "it cancelled the TLS handshake, as after a timeout");
                } catch (CertificateParsingException unreadable) {
                    reject(context, "its certificate cannot be read: " + unreadable.getMessage());
                }
            }
        }

        private void onChecked(
                ChannelHandlerContext context, CertificateNames names, boolean isMatch) {
            if (!isMatch) {
                reject(
                        context,
                        ("its certificate is for %s, but it connects from %s. Add that"
                                        + " address to the certificate, or turn the check off if"
                                        + " peers connect through NAT or a proxy")
                                .formatted(
                                        String.join(", ", names.hosts()), source.getHostAddress()));
            } else if (!context.isRemoved()) {
                context.channel().config().setAutoRead(true);
                while (!held.isEmpty()) {
                    context.fireChannelRead(held.remove());
                }
                context.fireChannelReadComplete();
                if (!context.isRemoved()) {
                    context.pipeline().remove(this);
                }
            }
        }

        private void reject(ChannelHandlerContext context, String why) {
            onRejected.accept(why);
            var unused = context.close();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            held.add(message);
        }

        /// Not passed on, because later handlers would ask for more.
        @Override
        public void channelReadComplete(ChannelHandlerContext context) {}

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            while (!held.isEmpty()) {
                ReferenceCountUtil.release(held.remove());
            }
        }
    }
}
