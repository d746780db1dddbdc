package io.balsa.raft.net.socket;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.protobuf.ByteString;

import io.balsa.base.net.SocketFamily;
import io.balsa.raft.net.SecretProofs;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.message.Frames;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.SocketSettings.PeerTls;
import io.balsa.raft.net.protocol.SocketSettings.SocketEventLoop;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.net.socket.SourceAddressCheck.Resolver;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Hello;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/// Sends requests to the peer ports of members ([SocketTransport#serve]), for a process that does
/// not know its id or its cluster yet. Thread-safe.
public final class SocketClient implements AutoCloseable {
    private static final long POLL_MILLIS = 50;

    private final TransportProtocol protocol;
    private final SocketSettings sockets;
    private final @Nullable SecretProofs secret;
    private final Function<PeerAddress, List<PeerListener>> listenersAt;
    private final Function<String, List<InetAddress>> resolver;

    /// @param own the first listener that this process will have; the others are assumed to be
    ///   alike
    /// @param options those of the members
    public SocketClient(TransportProtocol protocol, PeerListener own, TransportOptions options) {
        this(protocol, own, options, Resolver.SYSTEM::addressesOf);
    }

    SocketClient(
            TransportProtocol protocol,
            PeerListener own,
            TransportOptions options,
            Function<String, List<InetAddress>> resolver) {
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
        this.listenersAt = options.listenersAt();
        this.resolver = resolver;
    }

    /// Sends one request to the process at `address`, on a connection of its own. It tries the IP
    /// addresses of a host name in turn, each for at most the connect timeout.
    ///
    /// Fails with an [IOException] that says why. The request may have been executed even then, and
    /// may be executed once for each IP address.
    public CompletableFuture<ByteString> call(PeerAddress address, ByteString request) {
        return call(address, resolver, request);
    }

    /// Sends a request to each process behind a host name, like [#call]. Certificates must be valid
    /// for the name.
    ///
    /// A process may have both an IPv4 and an IPv6 address, and listen on only one. So if all
    /// addresses of one family respond, and the other has no more, the other's failures are left
    /// out.
    ///
    /// @return the completed calls, by IP address and port; one failure if the name cannot be
    ///   resolved
    public CompletableFuture<SortedMap<String, CompletableFuture<ByteString>>> callEach(
            PeerAddress name, ByteString request) {
        return supplyAsync(() -> callEachAndWait(name, request), Thread::startVirtualThread);
    }

    private SortedMap<String, CompletableFuture<ByteString>> callEachAndWait(
            PeerAddress name, ByteString request) {
        var calls = new TreeMap<String, CompletableFuture<ByteString>>();
        var hosts =
                sockets.family() == SocketFamily.TCP
                        ? resolver.apply(name.host())
                        : List.<InetAddress>of();
        if (hosts.size() < 2) {
            calls.put(name.toString(), call(name, unused -> hosts, request));
            var unused = allSucceed(calls.values());
            return calls;
        }
        var families =
                hosts.stream()
                        .collect(groupingBy(InetAddress::getClass, LinkedHashMap::new, toList()))
                        .values();
        for (var family : families) {
            var ofFamily = new TreeMap<String, CompletableFuture<ByteString>>();
            for (var host : family) {
                ofFamily.put(
                        new PeerAddress(host.getHostAddress(), name.port()).toString(),
                        call(name, unused -> List.of(host), request));
            }
            calls.putAll(ofFamily);
            if (allSucceed(ofFamily.values()) && 2 * family.size() >= hosts.size()) {
                calls.values().removeIf(CompletableFuture::isCompletedExceptionally);
                break;
            }
        }
        return calls;
    }

    /// Blocks until all have ended.
    private static boolean allSucceed(Collection<? extends CompletableFuture<?>> calls) {
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                .handle((unused, failure) -> failure == null)
                .join();
    }

    private CompletableFuture<ByteString> call(
            PeerAddress name, Function<String, List<InetAddress>> hosts, ByteString request) {
        var dialer =
                new Dialer(
                        PossibleAddresses.of(name),
                        listenersAt,
                        sockets,
                        host -> (host.equals(name.host()) ? hosts : resolver).apply(host),
                        this::execute);
        var result = new CompletableFuture<ByteString>();
        execute(() -> attempt(dialer, request, result, new LinkedHashSet<>()));
        return result;
    }

    /// @param problems of the earlier attempts
    private void attempt(
            Dialer dialer,
            ByteString request,
            CompletableFuture<ByteString> result,
            Set<String> problems) {
        var response = new CompletableFuture<ByteString>();
        var unused =
                sockets.eventLoop()
                        .loop()
                        .schedule(
                                () -> fail(response, "it did not respond in time"),
                                sockets.timing().connectNanos(),
                                NANOSECONDS);
        dialer.next(
                (address, settings) ->
                        new Call(
                                        protocol.dial(address, TrafficKind.LEADERSHIP, settings),
                                        request,
                                        response)
                                .start(),
                failure -> fail(response, failure.reason()));
        var ignored =
                response.whenCompleteAsync(
                        (bytes, failure) -> {
                            if (failure == null) {
                                result.complete(bytes);
                                return;
                            }
                            problems.add(String.valueOf(failure.getMessage()));
                            if (dialer.hasUntried()) {
                                attempt(dialer, request, result, problems);
                            } else {
                                fail(result, String.join("; ", problems));
                            }
                        },
                        this::execute);
    }

    private void execute(Runnable task) {
        try {
            sockets.eventLoop().loop().execute(task);
        } catch (RejectedExecutionException ignored) {
            // This client was closed.
        }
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

        Call(
                TransportProtocol.OutboundStream stream,
                ByteString request,
                CompletableFuture<ByteString> response) {
            this.stream = stream;
            this.request = request;
            this.response = response;
        }

        void start() {
            var loop = sockets.eventLoop().loop();
            if (secret != null) {
                hello.setNonce(SecretProofs.nonce());
            }
            stream.open(this);
            send();
            var polls =
                    loop.scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, MILLISECONDS);
            var unused =
                    response.whenCompleteAsync(
                            (result, thrown) -> {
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
