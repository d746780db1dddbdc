package io.balsa.server.port.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.server.port.http.HttpRequest.HttpConnection;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

class HttpRoutesTest {
    private final HttpRoutes routes =
            new HttpRoutes()
                    .on(HttpMethod.GET, "/", saying("root"))
                    .on(HttpMethod.GET, "/kv/{key}", HttpRoutesTest::key)
                    .on(HttpMethod.DELETE, "/kv/{key}", saying("gone"))
                    .on(HttpMethod.POST, "/kv/write", saying("written"));

    @Test
    void findsTheRouteByMethodAndPath() {
        assertThat(dispatch(HttpMethod.GET, "/")).isEqualTo("200 root");
        assertThat(dispatch(HttpMethod.DELETE, "/kv/a")).isEqualTo("200 gone");
        assertThat(dispatch(HttpMethod.POST, "/kv/write")).isEqualTo("200 written");
    }

    @Test
    void decodesPathVariables() {
        assertThat(dispatch(HttpMethod.GET, "/kv/a%2Fb+c%20%C3%A4")).isEqualTo("200 a/b+c ä");
        assertThat(dispatch(HttpMethod.GET, "/kv/")).isEqualTo("200 ");
    }

    @Test
    void rejectsAnUnknownPathWith404() {
        assertThat(dispatch(HttpMethod.GET, "/kv")).startsWith("404");
        assertThat(dispatch(HttpMethod.GET, "/kv/a/b")).startsWith("404");
    }

    @Test
    void rejectsAWrongMethodWith405AndListsTheAllowedOnes() {
        var response = routes.handle(request(HttpMethod.PUT, "/kv/a")).toCompletableFuture().join();

        assertThat(response.status()).isEqualTo(405);
        assertThat(response.headers()).containsEntry("allow", "GET, DELETE, HEAD");
    }

    @Test
    void readsParametersFromTheQuery() {
        var target = HttpTarget.parse("/kv/a?consistency=local&x=1+2%2B3&flag");

        assertThat(target.parameters())
                .containsExactly(
                        Map.entry("consistency", "local"),
                        Map.entry("x", "1 2+3"),
                        Map.entry("flag", ""));
    }

    @Test
    void rejectsATargetThatIsNoPathOrNoUtf8() {
        for (var wrong :
                new String[] {"", "x", "ftp://x/", "/%", "/%zz", "/%ff", "/?a=%C3", "/?a&a"}) {
            assertThatThrownBy(() -> HttpTarget.parse(wrong))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(HttpTarget.parse("/%EF%BF%BD").segments()).containsExactly("\uFFFD");
    }

    @Test
    void reportsErrorsAsValidJsonWhateverTheyQuote() {
        var response = HttpResponse.error(400, "no \"key\" in a\\b\n");

        assertThat(StandardCharsets.UTF_8.decode(response.body()).toString())
                .isEqualTo("{\"error\":\"no \\\"key\\\" in a\\\\b\\n\"}");
    }

    private String dispatch(HttpMethod method, String target) {
        var response = routes.handle(request(method, target)).toCompletableFuture().join();
        return response.status() + " " + StandardCharsets.UTF_8.decode(response.body().duplicate());
    }

    private static HttpRequest request(HttpMethod method, String target) {
        return new HttpRequest(
                method,
                HttpTarget.parse(target),
                Map.of(),
                Map.of(),
                ByteBuffer.allocate(0),
                new HttpConnection(
                        Runnable::run,
                        null,
                        null,
                        new CompletableFuture<>(),
                        _ -> true,
                        _ -> Optional.empty()));
    }

    private static HttpHandler saying(String text) {
        return _ -> completedStage(HttpResponse.text(200, text));
    }

    private static CompletionStage<HttpResponse> key(HttpRequest request) {
        return completedStage(HttpResponse.text(200, request.variable("key")));
    }
}
