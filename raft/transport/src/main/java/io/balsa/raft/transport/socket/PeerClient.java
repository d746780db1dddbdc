package io.balsa.raft.transport.socket;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.protobuf.ByteString;

import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.PeerListener;
import io.balsa.raft.transport.SharedSecret;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.raft.transport.message.Frames;
import io.balsa.raft.transport.protocol.CloseReason;
import io.balsa.raft.transport.protocol.Disconnect;
import io.balsa.raft.transport.protocol.MalformedFrame;
import io.balsa.raft.transport.protocol.PeerTls;
import io.balsa.raft.transport.protocol.SocketEventLoop;
import io.balsa.raft.transport.protocol.SocketFamily;
import io.balsa.raft.transport.protocol.SocketSettings;
import io.balsa.raft.transport.protocol.TrafficKind;
import io.balsa.raft.transport.protocol.TransportProtocol;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Hello;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Sends requests to the peer ports of members ([SocketTransport#serve]), for a process that does
/// not know its id or its cluster yet. Thread-safe.
public final class PeerClient implements AutoCloseable {
    private static final long POLL_MILLIS = 50;

    private final TransportProtocol protocol;
    private final SocketSettings sockets;
    private final @Nullable SharedSecret secret;

    /// @param own the first listener that this process will have; the others are assumed to be
    ///   alike
    /// @param options those of the members
    public PeerClient(TransportProtocol protocol, PeerListener own, TransportOptions options) {
        var tls = PeerTls.of(options.credentials(), protocol.applicationProtocols());
        var eventLoop = SocketEventLoop.open("raft-client");
        this.protocol = protocol;
        this.sockets =
                new SocketSettings(
                        eventLoop,
                        own.isUnix() ? SocketFamily.UNIX : SocketFamily.TCP,
                        options.limits(),
                        options.timing(),
                        own.isTls() ? tls : null);
        this.secret = options.secret();
    }

    /// Sends one request on a connection of its own. Fails with an [IOException] that says why, at
    /// the latest after the connect timeout. The request may have been executed even then.
    public CompletableFuture<ByteString> call(PeerAddress address, ByteString request) {
        return call(() -> new InetSocketAddress(address.host(), address.port()), request);
    }

    /// Sends a request to each IP address of a host name, like [#call]. Of a name with both IPv4
    /// and IPv6 addresses, only the preferred family counts. Certificates must be valid for the
    /// name.
    ///
    /// Blocks while it resolves the name.
    ///
    /// @return the responses by IP address and port; one failure if the name cannot be resolved
    public SortedMap<String, CompletableFuture<ByteString>> callEach(
            PeerAddress name, ByteString request) {
        var responses = new TreeMap<String, CompletableFuture<ByteString>>();
        var hosts =
                sockets.family() == SocketFamily.TCP
                        ? resolve(name.host())
                        : List.<InetAddress>of();
        if (hosts.size() < 2) {
            responses.put(name.toString(), call(name, request));
            return responses;
        }
        for (var host : hosts) {
            responses.put(
                    new PeerAddress(host.getHostAddress(), name.port()).toString(),
                    call(() -> new InetSocketAddress(host, name.port()), request));
        }
        return responses;
    }

    private static List<InetAddress> resolve(String host) {
        var all = SourceAddressCheck.Resolver.SYSTEM.addressesOf(host);
        return all.stream()
                .filter(each -> each.getAddress().length == all.getFirst().getAddress().length)
                .toList();
    }

    private CompletableFuture<ByteString> call(
            Supplier<InetSocketAddress> resolver, ByteString request) {
        var response = new CompletableFuture<ByteString>();
        var loop = sockets.eventLoop().loop();
        var _ =
                loop.schedule(
                        () -> fail(response, "it did not respond in time"),
                        sockets.timing().connectNanos(),
                        NANOSECONDS);
        Thread.startVirtualThread(() -> {
            var resolved = resolver.get();
            if (resolved.isUnresolved() && sockets.family() == SocketFamily.TCP) {
                fail(response, "its host name cannot be resolved");
            } else if (!loop.isShuttingDown()) {
                loop.execute(() -> new Call(resolved, request, response).start());
            }
        });
        return response;
    }

    private static void fail(CompletableFuture<?> response, String why) {
        response.completeExceptionally(new IOException(why));
    }

    /// Calls in flight may never complete.
    @Override
    public void close() {
        sockets.eventLoop().close();
    }

    /// Runs on the event loop only.
    private final class Call implements TransportProtocol.StreamListener {
        private final TransportProtocol.OutboundStream stream;
        private final ByteString request;
        private final CompletableFuture<ByteString> response;
        private final Hello.Builder hello =
                Hello.newBuilder()
                        .setProtocol(Handshake.PROTOCOL)
                        .setOldestProtocol(Handshake.OLDEST_PROTOCOL);

        Call(InetSocketAddress to, ByteString request, CompletableFuture<ByteString> response) {
            this.stream = protocol.dial(to, TrafficKind.LEADERSHIP, sockets);
            this.request = request;
            this.response = response;
        }

        void start() {
            var loop = sockets.eventLoop().loop();
            if (secret != null) {
                hello.setNonce(SharedSecret.nonce());
            }
            stream.open(this);
            send();
            var polls =
                    loop.scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, MILLISECONDS);
            var _ =
                    response.whenCompleteAsync(
                            (_, _) -> {
                                polls.cancel(false);
                                stream.close(CloseReason.DONE, "closed");
                            },
                            loop);
        }

        private void poll() {
            if (!response.isDone() && stream.isReady()) {
                send();
            }
        }

        private void send() {
            stream.write(Frames.bare(Frame.newBuilder().setHello(hello).setRequest(request)));
        }

        @Override
        public void onFrame(byte[] bytes) {
            try {
                var frame = Frames.parse(bytes);
                if (frame.hasResponse() && (secret == null || hello.getProofsCount() > 0)) {
                    response.complete(frame.getResponse());
                } else {
                    onChallenge(frame.getHello());
                }
            } catch (MalformedFrame e) {
                fail(response, "it sent a malformed frame: " + e.why());
            }
        }

        private void onChallenge(Hello challenge) {
            var proof = secret == null ? null : secret.confirm(hello.build(), challenge);
            if (proof == null) {
                fail(response, "it does not know this shared secret: " + Handshake.SECRET_REMEDY);
            } else {
                hello.clearProofs().addProofs(proof);
                send();
            }
        }

        @Override
        public void onReady() {}

        @Override
        public void onClosed(Disconnect disconnect) {
            fail(response, disconnect.reason());
        }
    }
}
