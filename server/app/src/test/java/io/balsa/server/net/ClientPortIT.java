package io.balsa.server.net;

import static io.balsa.server.net.PortFixture.echo;
import static io.balsa.server.net.PortFixture.uri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static java.net.http.HttpResponse.BodyHandlers;

import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.limit.ClientPortLimits;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.concurrent.CompletableFuture;

class ClientPortIT {
    @RegisterExtension final PortFixture fixture = new PortFixture();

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
                        rejected ->
                                assertThat(rejected.getStatus().getCode())
                                        .isEqualTo(Status.Code.INVALID_ARGUMENT))
                .hasMessageContaining("request is too large: the limit is 1000 bytes")
                .hasMessageContaining("limits.request_bytes_max");
    }
}
