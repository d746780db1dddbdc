package io.balsa.server.port;

import static io.balsa.server.port.PortFixture.echo;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.server.port.limit.ClientPortLimits.Timeouts;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/// Checks clients that keep a connection open without finishing their requests.
class SlowClientsIT {
    private static final long TENTH = MILLISECONDS.toNanos(100);
    private static final long LONG = SECONDS.toNanos(60);
    private static final String GET_REQUEST = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";

    @RegisterExtension final PortFixture fixture = new PortFixture();

    /// A byte from time to time must not keep the connection open.
    @Test
    void disconnectsAClientThatTricklesItsRequest() throws Exception {
        var port = port(echo(), new Timeouts(LONG, 5 * TENTH, LONG, LONG));

        for (var start :
                new String[] {"GET / HTTP/1.1\r\nX: ", GET_REQUEST + "POST / HTTP/1.1\r\nX: "}) {
            try (var socket = fixture.socket(port)) {
                socket.getOutputStream().write(start.getBytes(ISO_8859_1));
                trickle(socket);
            }
        }
    }

    @Test
    void disconnectsAClientThatTricklesItsBodyAndSaysWhy() throws Exception {
        var port = port(echo(), new Timeouts(LONG, 5 * TENTH, LONG, LONG));

        try (var socket = fixture.socket(port)) {
            var head = "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(ISO_8859_1));
            var reply = new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
            assertThat(reply)
                    .startsWith("HTTP/1.1 408 ")
                    .contains("did not arrive completely within the request timeout");
        }
    }

    @Test
    void theTimeThatAConnectionWasIdleDoesNotCountForABody() {
        var limits = ClientPortLimits.defaults();
        var shared = ClientConnection.Port.of(PortFixture.BY_TOKEN, limits, fixture.ledger);
        var channel = PortFixture.embedded(echo(), limits, shared);
        var head = "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\n";

        for (var part : List.of(GET_REQUEST, head)) {
            channel.writeInbound(Unpooled.copiedBuffer(part, ISO_8859_1));
            channel.advanceTimeBy(59, SECONDS);
            channel.runPendingTasks();
        }

        assertThat(channel.outboundMessages())
                .noneMatch(sent -> ((ByteBuf) sent).toString(ISO_8859_1).contains(" 408 "));
        channel.finishAndReleaseAll();
    }

    @Test
    void timesOutACallWhoseRequestNeverCompletes() throws Exception {
        var port = port(echo(), new Timeouts(LONG, 5 * TENTH, LONG, LONG));
        var channel = fixture.grpc(port);
        var endless = channel.newCall(EchoService.ONCE, CallOptions.DEFAULT);
        var end = new CompletableFuture<Status>();
        endless.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                new Metadata());
        endless.sendMessage("and then");

        var status = end.get(LONG, NANOSECONDS);

        assertThat(status.getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
        assertThat(status.getDescription())
                .contains("did not arrive completely within the request timeout");
        assertThat(EchoService.say(channel, "all")).isEqualTo("all");
    }

    /// A stream may be silent between its messages for any time.
    @Test
    void timesOutAStreamOnlyOnAnIncompleteMessage() throws Exception {
        var port = port(echo(), new Timeouts(LONG, 5 * TENTH, LONG, LONG));
        try (var socket = fixture.socket(port)) {
            var frames = Http2Frames.begin(socket.getOutputStream());
            frames.call(1, "/" + EchoService.FOREVER.getFullMethodName());
            frames.write(Http2Frames.DATA, 1, new byte[] {0, 0, 0, 0, 2, 'h', 'i'});
            frames.call(3, "/" + EchoService.FOREVER.getFullMethodName());
            frames.write(Http2Frames.DATA, 3, new byte[] {0, 0, 0, 0, 2, 'h'});
            awaitText(socket, "within the request timeout");

            frames.write(Http2Frames.DATA, 1, new byte[] {0, 0, 0, 0, 5, 'a', 'g', 'a', 'i', 'n'});
            awaitText(socket, "again");
        }
    }

    private static void awaitText(Socket socket, String text) throws IOException {
        var heard = new StringBuilder();
        while (heard.indexOf(text) < 0) {
            var next = socket.getInputStream().read();
            assertThat(next).as("the connection, after %s", heard).isNotNegative();
            heard.append((char) next);
        }
    }

    /// One response fills the buffers of both sides. The second request shows that the port creates
    /// no further response before the first is sent.
    @Test
    void disconnectsAClientThatDoesNotReadAndCreatesNoMoreResponses() throws Exception {
        var requested = new AtomicInteger();
        var large = ByteBuffer.allocate(64 << 20);
        HttpHandler handler =
                _ -> {
                    requested.incrementAndGet();
                    return completedStage(HttpResponse.of(200, "text/plain", large.duplicate()));
                };
        var port = port(handler, new Timeouts(LONG, LONG, 5 * TENTH, LONG));

        try (var socket = narrow(port)) {
            socket.getOutputStream()
                    .write((GET_REQUEST + GET_REQUEST + GET_REQUEST).getBytes(ISO_8859_1));
            awaitReset(socket);
        }

        assertThat(requested).hasValue(1);
    }

    /// It has sent its settings, but does not acknowledge pings.
    @Test
    void disconnectsAStuckGrpcClient() throws Exception {
        var defaults = ClientPortLimits.defaults();
        var limits =
                new ClientPortLimits(
                        defaults.connectionsMax(),
                        defaults.callsPerConnectionMax(),
                        defaults.httpHeadBytesMax(),
                        defaults.httpBodyBytesMax(),
                        defaults.grpcMessageBytesMax(),
                        new Timeouts(LONG, LONG, LONG, LONG),
                        new ClientPortLimits.KeepAlive(5 * TENTH, 5 * TENTH));
        var port = fixture.port(echo(), limits);

        try (var socket = fixture.socket(port)) {
            // gRPC sends its first ping after ten seconds at the earliest.
            socket.setSoTimeout((int) NANOSECONDS.toMillis(LONG));
            var out = socket.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
            out.write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});
            assertThat(socket.getInputStream().readAllBytes()).isNotEmpty();
        }
    }

    /// Sends one byte at a time until the other side closes the connection.
    private static void trickle(Socket socket) throws IOException {
        socket.setSoTimeout(20);
        var start = System.nanoTime();
        while (System.nanoTime() - start < LONG) {
            try {
                socket.getOutputStream().write('x');
                if (socket.getInputStream().read() < 0) {
                    return;
                }
            } catch (java.net.SocketTimeoutException _) {
                // Nothing has arrived yet.
            } catch (SocketException _) {
                return;
            }
        }
        throw new AssertionError("it was never cut off");
    }

    /// A connection with small receive buffers.
    private static Socket narrow(ClientPort port) throws IOException {
        var socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.connect(
                new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), PortFixture.address(port).getPort()));
        return socket;
    }

    /// Writing to a connection that the other side has closed fails soon.
    private static void awaitReset(Socket socket) {
        var start = System.nanoTime();
        while (System.nanoTime() - start < LONG) {
            try {
                socket.getOutputStream().write('\n');
                Thread.onSpinWait();
            } catch (IOException _) {
                return;
            }
        }
        throw new AssertionError("it was never cut off");
    }

    private ClientPort port(HttpHandler handler, Timeouts timeouts) throws IOException {
        return fixture.port(handler, ClientPortLimits.defaults().withTimeouts(timeouts));
    }
}
