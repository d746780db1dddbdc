package io.balsa.server.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http.HttpResponse.StreamedBody;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.server.port.limit.ClientPortLimits.Timeouts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

class StreamedResponsesIT {
    private static final long LONG = SECONDS.toNanos(60);

    @RegisterExtension final PortFixture fixture = new PortFixture();

    @Test
    void sendsEachPartAsAChunkAndThenTakesTheNextRequest() throws Exception {
        var port =
                fixture.port(
                        streaming(output -> {
                            output.write(text("one"));
                            output.write(text("and two"));
                            output.end();
                            output.write(text("too late"));
                        }));
        var request = "GET / HTTP/1.1\r\nHost: x\r\n";
        var twice = request + "\r\n" + request + "Connection: close\r\n\r\n";

        var replies = fixture.exchange(port, twice).split("HTTP/1.1 200 OK\r\n");

        assertThat(replies).hasSize(3);
        for (var reply : new String[] {replies[1], replies[2]}) {
            assertThat(reply)
                    .contains("transfer-encoding: chunked\r\n")
                    .endsWith("\r\n\r\n3\r\none\r\n7\r\nand two\r\n0\r\n\r\n");
        }
    }

    /// HTTP/1.0 has no chunks.
    @Test
    void endsTheBodyForAnOldClientWithItsConnection() throws Exception {
        var port =
                fixture.port(
                        streaming(output -> {
                            output.write(text("one"));
                            output.write(text("two"));
                            output.end();
                        }));

        assertThat(fixture.exchange(port, "GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"))
                .doesNotContain("chunked")
                .endsWith("\r\n\r\nonetwo");
    }

    @Test
    void disconnectsAClientThatReadsNothingAndNotifiesTheHandler() throws Exception {
        var lost = new CompletableFuture<Void>();
        var stream = streaming(output -> output.write(ByteBuffer.allocate(64 << 20)));
        HttpHandler handler =
                request -> {
                    var _ = request.connection().lost().thenAccept(lost::complete);
                    return stream.handle(request);
                };
        var timeouts = new Timeouts(LONG, LONG, MILLISECONDS.toNanos(300), LONG);
        var port = fixture.port(handler, ClientPortLimits.defaults().withTimeouts(timeouts));

        try (var socket = fixture.socket(port)) {
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(ISO_8859_1));

            lost.get(LONG, NANOSECONDS);
        }
    }

    /// An idle stream does not indicate a slow reader.
    @Test
    void keepsASilentStream() throws Exception {
        var stream = new CompletableFuture<StreamedBody.Output>();
        var timeouts = new Timeouts(LONG, LONG, MILLISECONDS.toNanos(50), LONG);
        var port =
                fixture.port(
                        streaming(stream::complete),
                        ClientPortLimits.defaults().withTimeouts(timeouts));

        try (var socket = fixture.socket(port)) {
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(ISO_8859_1));
            var head = "HTTP/1.1 200 OK\r\ncontent-type: text/plain\r\n\r\n";
            assertThat(socket.getInputStream().readNBytes(head.length()))
                    .asString()
                    .isEqualTo(head);
            socket.setSoTimeout(500);
            assertThatThrownBy(() -> socket.getInputStream().read())
                    .isInstanceOf(SocketTimeoutException.class);
            socket.setSoTimeout((int) NANOSECONDS.toMillis(LONG));
            stream.join().write(text("last"));
            stream.join().end();
            assertThat(socket.getInputStream().readAllBytes()).asString().isEqualTo("last");
        }
    }

    @Test
    void rejectsPartsForWhichThereIsNoMemory() throws Exception {
        var port =
                fixture.withMemory(1 << 20)
                        .port(
                                streaming(output -> {
                                    var isSent = output.write(ByteBuffer.allocate(2 << 20));
                                    output.write(text("sent: " + isSent));
                                    output.end();
                                }));

        assertThat(fixture.exchange(port, "GET / HTTP/1.0\r\n\r\n"))
                .endsWith("\r\n\r\nsent: false");
    }

    private static ByteBuffer text(String text) {
        return ISO_8859_1.encode(text);
    }

    /// Responds to every request with a stream that `writer` writes when it begins.
    private static HttpHandler streaming(Consumer<StreamedBody.Output> writer) {
        return _ ->
                completedStage(
                        HttpResponse.streamed(
                                200,
                                "text/plain",
                                new StreamedBody() {
                                    @Override
                                    public void begin(Output output) {
                                        writer.accept(output);
                                    }

                                    @Override
                                    public void onWritable() {}
                                }));
    }
}
