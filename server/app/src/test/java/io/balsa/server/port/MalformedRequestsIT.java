package io.balsa.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/// Checks over a real socket that requests are rejected as RFC 9112 requires. No handler sees them
/// or anything after them, and the connection is closed. The cases are in `malformed-requests.txt`.
class MalformedRequestsIT {
    private static final List<MalformedRequest> CASES = MalformedRequest.all();

    private static final String BEHIND = "POST /smuggled HTTP/1.1\r\nHost: x\r\n\r\n";
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1.1 (?=\\d{3} )");
    private static final String BEFORE = "GET /before HTTP/1.1\r\nHost: x\r\n\r\n";

    @RegisterExtension final PortFixture fixture = new PortFixture();

    private final Queue<String> handled = new ConcurrentLinkedQueue<>();
    private ClientPort port;

    @BeforeEach
    void open() throws IOException {
        port =
                fixture.port(request -> {
                    handled.add(request.target().path());
                    return completedStage(HttpResponse.text(200, ""));
                });
    }

    @Test
    void rejectsThemAndAllThatFollows() throws Exception {
        for (var malformed : CASES) {
            expect(malformed, fixture.exchange(port, malformed.bytes() + BEHIND));
            expect(malformed, fixture.exchange(port, BEFORE + malformed.bytes() + BEHIND));

            assertThat(handled).as(malformed.toString()).containsExactly("/before");
            handled.clear();
        }
    }

    @Test
    void rejectsThemAllWhereverTheyAreCutInTwo() {
        for (var malformed : CASES) {
            var bytes = malformed.bytes();
            for (var cut = 1; cut < bytes.length(); cut++) {
                expect(malformed, reply(bytes.substring(0, cut), bytes.substring(cut)));
            }
        }
    }

    /// Does not use a socket, because that would sometimes join the parts.
    private static String reply(String... parts) {
        var limits = ClientPortLimits.defaults();
        var shared = ClientConnection.Port.of(PortFixture.BY_ADDRESS, limits, new Ledger(1 << 30));
        var channel = PortFixture.embedded(PortFixture.echo(), limits, shared);
        for (var part : parts) {
            if (channel.isOpen()) {
                channel.writeInbound(Unpooled.copiedBuffer(part, ISO_8859_1));
            }
        }
        var reply = new StringBuilder();
        for (ByteBuf sent = channel.readOutbound(); sent != null; sent = channel.readOutbound()) {
            reply.append(sent.toString(ISO_8859_1));
            sent.release();
        }
        assertThat(channel.isOpen()).isFalse();
        return reply.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 5\r\n\r\nhello",
                "Transfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n0\r\nX: a\r\n\r\n"
            })
    void neverTakesPartOfARequestForTheWhole(String end) throws Exception {
        var request = "POST /whole HTTP/1.1\r\nHost: x\r\nConnection: close\r\n" + end;
        for (var length = 1; length < request.length(); length++) {
            try (var socket = fixture.socket(port)) {
                send(socket, request.substring(0, length));
                socket.shutdownOutput();

                assertThat(socket.getInputStream().readAllBytes()).isEmpty();
            }
        }
        assertThat(handled).isEmpty();

        assertThat(fixture.exchange(port, request)).startsWith("HTTP/1.1 200 ");
        assertThat(handled).containsExactly("/whole");
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    private static void expect(MalformedRequest malformed, String replies) {
        var last = STATUS_LINE.splitAsStream(replies).reduce("", (_, next) -> next);

        assertThat(last)
                .as(malformed.toString())
                .startsWith(malformed.status())
                .containsIgnoringCase("connection: close")
                .containsIgnoringCase(malformed.text());
    }
}
