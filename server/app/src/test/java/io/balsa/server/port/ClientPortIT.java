package io.balsa.server.port;

import static io.balsa.server.port.PortFixture.echo;
import static io.balsa.server.port.PortFixture.uri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static java.net.http.HttpResponse.BodyHandlers;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

class ClientPortIT {
    @RegisterExtension final PortFixture fixture = new PortFixture();

    @Test
    void connectionsWaitUntilTheListenerIsReady() throws Exception {
        var ready = new CompletableFuture<Boolean>();
        var port =
                fixture.keep(
                        new ClientPort(
                                ClientPortLimits.defaults(),
                                new Ledger(1 << 30),
                                PortFixture.BY_ADDRESS,
                                fixture.calls));
        var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var handlers = new ClientPort.Handlers(List.of(), PortFixture.echo());
        port.listen(new ClientPort.Listener(any, handlers, null, false), ready);
        var socket = fixture.socket(port);
        var timeout = socket.getSoTimeout();
        socket.getOutputStream().write("GET /a HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(ISO_8859_1));

        socket.setSoTimeout(200);
        assertThatThrownBy(socket.getInputStream()::read)
                .isInstanceOf(SocketTimeoutException.class);

        ready.complete(true);
        socket.setSoTimeout(timeout);
        assertThat(socket.getInputStream().readNBytes(12))
                .asString(ISO_8859_1)
                .isEqualTo("HTTP/1.1 200");
    }

    @Test
    void servesGrpcAndHttpOnOnePort() throws Exception {
        var port = fixture.port(echo());
        var get = java.net.http.HttpRequest.newBuilder(uri(port, "/healthz")).build();

        var viaHttp = fixture.http().send(get, BodyHandlers.ofString());
        var viaGrpc = EchoService.say(fixture.grpc(port), "hello");

        assertThat(viaHttp.statusCode()).isEqualTo(200);
        assertThat(viaHttp.body()).isEqualTo("/healthz");
        assertThat(viaGrpc).isEqualTo("hello");
    }

    @Test
    void passesTheBodyToTheHandlerAndReturnsItsResponse() throws Exception {
        var port = fixture.port(echo());
        var body = "balsa ".repeat(10_000);
        var post = java.net.http.HttpRequest.newBuilder(uri(port, "/kv/a")).POST(ofString(body));

        var reply = fixture.http().send(post.build(), BodyHandlers.ofString());

        assertThat(reply.body()).isEqualTo(body);
        assertThat(reply.headers().firstValue("content-type"))
                .hasValueSatisfying(type -> assertThat(type).startsWith("text/plain"));
    }

    @Test
    void letsAnyThreadCompleteAResponse() throws Exception {
        var port =
                fixture.port(
                        _ -> CompletableFuture.supplyAsync(() -> HttpResponse.text(200, "later")));
        var get = java.net.http.HttpRequest.newBuilder(uri(port, "/")).build();

        assertThat(fixture.http().send(get, BodyHandlers.ofString()).body()).isEqualTo("later");
    }

    @Test
    void respondsToHeadWithTheLengthAndNoBody() throws Exception {
        var port = fixture.port(echo());
        var head =
                java.net.http.HttpRequest.newBuilder(uri(port, "/kv/key"))
                        .method("HEAD", noBody())
                        .build();

        var reply = fixture.http().send(head, BodyHandlers.ofString());

        assertThat(reply.statusCode()).isEqualTo(200);
        assertThat(reply.headers().firstValueAsLong("content-length")).hasValue("/kv/key".length());
        assertThat(reply.body()).isEmpty();
    }

    @Test
    void hidesAHandlersFailureBehind500() throws Exception {
        var http = fixture.http();
        List<HttpHandler> broken =
                List.of(
                        _ -> {
                            throw new IllegalStateException("secret");
                        },
                        _ -> CompletableFuture.failedStage(new IllegalStateException("secret")),
                        _ ->
                                CompletableFuture.completedStage(
                                        HttpResponse.text(200, "").with("bad\nname", "")));
        for (var handler : broken) {
            var port = fixture.port(handler);
            var get = java.net.http.HttpRequest.newBuilder(uri(port, "/")).build();

            var reply = http.send(get, BodyHandlers.ofString());

            assertThat(reply.statusCode()).isEqualTo(500);
            assertThat(reply.body()).contains("internal error").doesNotContain("secret");
        }
    }

    @Test
    void rejectsAGrpcMessageOverTheLimit() throws Exception {
        var limits = ClientPortLimits.defaults().withGrpcMessageBytesMax(1_000);
        var channel = fixture.grpc(fixture.port(echo(), limits));

        assertThat(EchoService.say(channel, "x".repeat(1_000))).hasSize(1_000);
        assertThatThrownBy(() -> EchoService.say(channel, "x".repeat(1_001)))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        rejected -> {
                            assertThat(rejected.getStatus().getCode())
                                    .isEqualTo(Status.Code.INVALID_ARGUMENT);
                            assertThat(requireNonNull(rejected.getTrailers()).get(Reason.TRAILER))
                                    .returns("TOO_LARGE", ErrorDetail::getReason);
                        })
                .hasMessageContaining("request is too large: the limit is 1000 bytes")
                .hasMessageContaining("limits.request_bytes_max");
    }
}
