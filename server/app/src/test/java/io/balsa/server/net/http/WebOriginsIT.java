package io.balsa.server.net.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.server.TestMembers;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.http.HttpResponse;
import java.util.Map;

class WebOriginsIT {
    private static final String ALLOW_ORIGIN = "access-control-allow-origin";

    @RegisterExtension final TestMembers members = new TestMembers();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    @Test
    void letsOnlyPagesOfAllowedSitesAndItsOwnUseTheRoutes() throws Exception {
        var server = members.alone(Map.of("http.cors_origins", "https://a.example, http://b:81"));

        var foreign = post(server, "https://c.example");
        var allowed = post(server, "http://b:81");
        var own = post(server, "http://" + server.clientAddress());
        var requested =
                http.send(server, "OPTIONS", "/v3/kv/put", "", "origin", "https://a.example");

        assertThat(foreign.statusCode()).isEqualTo(403);
        assertThat(foreign.body()).contains("https://c.example", "http.cors_origins");
        assertThat(allowed.statusCode()).isEqualTo(200);
        assertThat(allowed.headers().firstValue(ALLOW_ORIGIN)).hasValue("http://b:81");
        assertThat(own.statusCode()).isEqualTo(200);
        assertThat(own.headers().firstValue(ALLOW_ORIGIN)).isEmpty();
        assertThat(requested.statusCode()).isEqualTo(204);
        assertThat(requested.headers().firstValue(ALLOW_ORIGIN)).hasValue("https://a.example");
        assertThat(requested.headers().firstValue("access-control-allow-headers"))
                .hasValueSatisfying(headers -> assertThat(headers).contains("content-type"));
        assertThat(http.postJson(server, "/v3/kv/range", "{'key':'YQ=='}").at("/kvs/0/version"))
                .as("the rejected page has written nothing")
                .hasToString("\"2\"");
    }

    @Test
    void allowsEveryOriginIfConfigured() throws Exception {
        var server = members.alone(Map.of("http.cors_origins", "*"));

        assertThat(post(server, "https://c.example").headers().firstValue(ALLOW_ORIGIN))
                .hasValue("https://c.example");
    }

    @Test
    void letsTheConsoleOfAnotherMemberUseThem() throws Exception {
        var servers = members.three();
        var other = "http://" + servers.get(1).clientAddress();
        TestMembers.await(() -> isAllowed(servers.get(0), other));

        assertThat(isAllowed(servers.get(0), other.replace("127.0.0.1", "localhost"))).isTrue();
        assertThat(isAllowed(servers.get(0), other + "1")).isFalse();
    }

    /// Members exchange their client addresses when they connect.
    private boolean isAllowed(Server server, String origin) {
        try {
            return post(server, origin).statusCode() == 200;
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    private HttpResponse<String> post(Server server, String origin) throws Exception {
        return http.send(server, "POST", "/v3/kv/put", "{\"key\":\"YQ==\"}", "origin", origin);
    }
}
