package io.balsa.client.call;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.netty.NettyTls;
import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/// Connects to members over TCP. All connections of a client share one thread.
final class SocketChannels {
    private static final int THREADS = 1;

    private final ClosedClientInterceptor calls = new ClosedClientInterceptor();
    private final EventLoopGroup loops;
    private final ChannelFactory<Channel> socket;
    private final @Nullable Credentials credentials;
    private final @Nullable NettyTls tls;

    SocketChannels(ConnectionSecurity security) {
        this.credentials = security instanceof ConnectionSecurity.Tls files ? open(files) : null;
        this.tls =
                credentials == null
                        ? null
                        : NettyTls.forClient(credentials, List.of(NettyTls.HTTP_2));
        var factory = new DefaultThreadFactory("balsa-client", true);
        var isNative = Epoll.isAvailable();
        var handler = isNative ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        this.loops = new MultiThreadIoEventLoopGroup(THREADS, factory, handler);
        this.socket = isNative ? EpollSocketChannel::new : NioSocketChannel::new;
    }

    private static Credentials open(ConnectionSecurity.Tls tls) {
        try {
            return Credentials.open(
                    "the client",
                    TlsFiles.ofClient(tls.authorities(), tls.certificate(), tls.key()));
        } catch (TlsException unusable) {
            throw new IllegalArgumentException(unusable.getMessage(), unusable);
        }
    }

    ManagedChannelBuilder<?> to(Endpoint endpoint) {
        var builder =
                builder(endpoint)
                        .channelFactory(socket, InetSocketAddress.class)
                        .eventLoopGroup(loops)
                        .intercept(calls);
        return tls == null ? builder.usePlaintext() : builder.sslContext(tls.context());
    }

    /// The alternative to the deprecated method is a resolver for all gRPC channels of the JVM.
    @SuppressWarnings("deprecation")
    private static NettyChannelBuilder builder(Endpoint endpoint) {
        return endpoint.host().contains("_")
                ? NettyChannelBuilder.forTarget("dns:///" + endpoint)
                        .nameResolverFactory(HostResolver.factory(endpoint))
                : NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port());
    }

    /// Stops the event loop. Close the connections first.
    void close(long nanosMax) {
        if (credentials != null) {
            credentials.close();
        }
        calls.close(nanosMax);
        loops.shutdownGracefully(0, nanosMax, NANOSECONDS).awaitUninterruptibly();
    }

    /// Looks up a host name with an underscore, such as that of a Compose service. gRPC's own
    /// resolver rejects it, because `java.net.URI` finds no host in it.
    static final class HostResolver extends NameResolver {
        private final Endpoint endpoint;
        private final Executor blocking;
        private @Nullable Listener2 listener;

        private HostResolver(Endpoint endpoint, Executor blocking) {
            this.endpoint = endpoint;
            this.blocking = blocking;
        }

        static Factory factory(Endpoint endpoint) {
            return new Factory() {
                @Override
                public NameResolver newNameResolver(URI target, Args args) {
                    return new HostResolver(endpoint, requireNonNull(args.getOffloadExecutor()));
                }

                @Override
                public String getDefaultScheme() {
                    return "dns";
                }
            };
        }

        @Override
        public String getServiceAuthority() {
            return endpoint.toString();
        }

        @Override
        public void start(Listener2 listener) {
            this.listener = listener;
            refresh();
        }

        /// gRPC calls this whenever a connection fails, so a member is found at a new address.
        @Override
        public void refresh() {
            var started = requireNonNull(listener);
            blocking.execute(() -> resolve(started));
        }

        private void resolve(Listener2 started) {
            try {
                var found = new ArrayList<EquivalentAddressGroup>();
                for (var address : InetAddress.getAllByName(endpoint.host())) {
                    found.add(
                            new EquivalentAddressGroup(
                                    new InetSocketAddress(address, endpoint.port())));
                }
                var result =
                        ResolutionResult.newBuilder()
                                .setAddressesOrError(StatusOr.fromValue(found));
                started.onResult(result.build());
            } catch (UnknownHostException unknown) {
                var why = "cannot resolve the host name " + endpoint.host();
                started.onError(Status.UNAVAILABLE.withDescription(why).withCause(unknown));
            }
        }

        @Override
        public void shutdown() {
            // It holds nothing between lookups.
        }
    }
}
