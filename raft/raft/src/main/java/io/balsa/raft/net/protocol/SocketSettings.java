package io.balsa.raft.net.protocol;

import io.balsa.base.net.SocketFamily;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsPolicy.Verification;
import io.balsa.tls.netty.NettyTls;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The settings of a listening socket, or of all outbound connections of a transport.
///
/// @param eventLoop their thread
/// @param tls null without TLS
public record SocketSettings(
        SocketEventLoop eventLoop,
        SocketFamily family,
        TransportLimits limits,
        TransportTiming timing,
        @Nullable PeerTls tls) {
    /// One thread runs the handshakes of all connections at once, in a JVM that may have just
    /// started. If that takes longer than the timeout, every attempt fails, and so does every
    /// retry.
    private static final int TLS_TIMEOUT_FACTOR = 4;

    /// The timeout for connecting and the handshakes together.
    public long handshakeNanos() {
        return timing.connectNanos() * (tls == null ? 1 : TLS_TIMEOUT_FACTOR);
    }

    public SocketSettings withoutTls() {
        return new SocketSettings(eventLoop, family, limits, timing, null);
    }

    /// TLS between members.
    ///
    /// @param client for outbound connections; the protocol must verify the host name
    /// @param server for inbound connections; the transport installs it
    public record PeerTls(NettyTls client, NettyTls server, Verification verification) {
        /// Null if members do not use TLS.
        public static @Nullable PeerTls of(
                @Nullable Credentials credentials, List<String> protocols) {
            if (credentials == null) {
                return null;
            }
            var verification = credentials.policy().verification();
            var clientAuth = verification.isMutual() ? ClientAuth.REQUIRE : ClientAuth.NONE;
            return new PeerTls(
                    NettyTls.forClient(credentials, protocols),
                    NettyTls.forServer(credentials, clientAuth, protocols),
                    verification);
        }
    }

    /// The I/O thread of a transport: epoll where available.
    ///
    /// One thread is enough: messages are batched, so there are few of them, and each further
    /// thread would cost wake-ups.
    public record SocketEventLoop(MultiThreadIoEventLoopGroup group) {
        private static final long SHUTDOWN_MILLIS_MAX = 2_000;

        /// Starts the thread for a member's sockets.
        ///
        /// @param name the name of the thread
        public static SocketEventLoop open(String name) {
            var io = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
            var threads = new DefaultThreadFactory(name, true);
            return new SocketEventLoop(new MultiThreadIoEventLoopGroup(1, threads, io));
        }

        /// The only thread of the group.
        public SingleThreadEventLoop loop() {
            return (SingleThreadEventLoop) group.next();
        }

        /// Completes when the thread has terminated, for any reason.
        public CompletableFuture<Void> end() {
            var end = new CompletableFuture<Void>();
            group.terminationFuture().addListener(unused -> end.complete(null));
            return end;
        }

        public void close() {
            group.shutdownGracefully(0, SHUTDOWN_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .awaitUninterruptibly(SHUTDOWN_MILLIS_MAX);
        }
    }
}
