package io.balsa.server.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.raft.http.RequestDecoder;
import io.balsa.server.kernel.request.RequestMemory.CallClassifier;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.tls.netty.NettyTls;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// A client port on any free port, with clients that are closed when the test ends.
final class PortFixture implements AfterEachCallback {
    private static final int SOCKET_MILLIS_MAX = 60_000;

    /// The token is the owner, and clients without one are untrusted. Endpoints that end in `Renew`
    /// are renewals.
    static final CallClassifier BY_TOKEN =
            (endpoint, credentials) -> {
                var token = credentials.token();
                var reserve = endpoint.endsWith("Renew") ? Reserve.RENEWAL : Reserve.NONE;
                return new Classification(token == null ? "" : token, token != null, reserve);
            };

    /// Trusts every client, and treats each IP address as one owner.
    static final CallClassifier BY_ADDRESS =
            (_, credentials) ->
                    new Classification(
                            credentials.address() instanceof InetSocketAddress socket
                                    ? socket.getAddress()
                                    : "unknown address",
                            true,
                            Reserve.NONE);

    /// The calls of all its ports.
    final CallCounts calls = new CallCounts();

    Ledger ledger = new Ledger(1 << 30);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /// Gives the ports that follow this much memory.
    PortFixture withMemory(long bytes) {
        ledger = new Ledger(bytes);
        return this;
    }

    /// Waits until some client has not got the memory that it wanted.
    void awaitShortage(Account account) {
        MemoryLimitsIT.await("memory is short", () -> ledger.shortages(account) > 0);
    }

    /// Everything from the first of these connections that gets a response, and is then closed.
    static String firstResponse(List<Socket> sockets) throws IOException {
        var deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SOCKET_MILLIS_MAX);
        while (System.nanoTime() < deadline) {
            for (var socket : sockets) {
                if (socket.getInputStream().available() > 0) {
                    return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
                }
            }
            LockSupport.parkNanos(1_000_000);
        }
        throw new AssertionError("no connection got a response");
    }

    ClientPort port(HttpHandler handler) throws IOException {
        return port(handler, ClientPortLimits.defaults());
    }

    ClientPort port(HttpHandler handler, ClientPortLimits limits) throws IOException {
        return port(new EchoService(), handler, limits);
    }

    ClientPort port(EchoService service, HttpHandler handler, ClientPortLimits limits)
            throws IOException {
        var handlers = new ClientPort.Handlers(List.of(service), handler);
        return listen(new ClientPort(limits, ledger, BY_ADDRESS, calls), handlers, null);
    }

    /// A port that takes the owner from the token.
    ClientPort portByToken(BindableService service, HttpHandler handler, ClientPortLimits limits)
            throws IOException {
        var handlers = new ClientPort.Handlers(List.of(service), handler);
        return listen(new ClientPort(limits, ledger, BY_TOKEN, calls), handlers, null);
    }

    /// Adds a listener on any free port.
    ClientPort listen(ClientPort port, ClientPort.Handlers handlers, @Nullable NettyTls tls)
            throws IOException {
        var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        keep(port).listen(new ClientPort.Listener(any, handlers, tls, false));
        return port;
    }

    static InetSocketAddress address(ClientPort port) {
        return (InetSocketAddress) port.addresses().getFirst();
    }

    /// An HTTP/1.1 connection without a socket, with a frozen clock.
    static EmbeddedChannel embedded(
            HttpHandler handler, ClientPortLimits limits, ClientConnection.Port shared) {
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        var client = new ClientConnection(channel, shared, false);
        var decoder = new RequestDecoder(limits.httpHeadBytesMax());
        var connection = new Http11Connection(handler, limits, client, decoder, null);
        channel.pipeline().addLast(decoder, new HttpResponseEncoder(), connection);
        return channel;
    }

    /// Responds with the body, or with the path if there is none.
    static HttpHandler echo() {
        return request -> {
            var body = request.body();
            return completedStage(
                    body.hasRemaining()
                            ? HttpResponse.of(200, "text/plain", body)
                            : HttpResponse.text(200, request.target().path()));
        };
    }

    HttpClient http() {
        return keep(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
    }

    static URI uri(ClientPort port, String target) {
        return URI.create("http://127.0.0.1:%d%s".formatted(address(port).getPort(), target));
    }

    ManagedChannel grpc(ClientPort port) {
        return grpc(port, 1 << 20);
    }

    /// @param windowBytes what the client accepts on a stream before it has read it
    ManagedChannel grpc(ClientPort port, int windowBytes) {
        var channel =
                NettyChannelBuilder.forAddress(address(port))
                        .flowControlWindow(windowBytes)
                        .usePlaintext()
                        .build();
        open.push(() -> channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS));
        return channel;
    }

    /// A connection without a client library. Reads fail after a minute.
    Socket socket(ClientPort port) throws IOException {
        var socket = keep(new Socket(InetAddress.getLoopbackAddress(), address(port).getPort()));
        socket.setSoTimeout(SOCKET_MILLIS_MAX);
        return socket;
    }

    /// Sends `text` on a new connection, and returns everything until the connection is closed.
    String exchange(ClientPort port, String text) throws IOException {
        try (var socket = socket(port)) {
            socket.getOutputStream().write(text.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    <T extends AutoCloseable> T keep(T resource) {
        open.push(resource);
        return resource;
    }
}
