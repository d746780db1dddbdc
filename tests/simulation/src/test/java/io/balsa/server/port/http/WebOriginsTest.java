package io.balsa.server.port.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualHttpClient.Response;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Map;

class WebOriginsTest {
    private static final String ALLOW_ORIGIN = "access-control-allow-origin";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void letsOnlyPagesOfAllowedSitesAndItsOwnUseTheRoutes() {
        var server = members.alone(Map.of("http.cors_origins", "https://a.example, http://b:81"));

        var foreign = post(server, "https://c.example");
        var allowed = post(server, "http://b:81");
        var own = post(server, "http://" + server.address());
        var requested =
                http.send(server, "OPTIONS", "/v3/kv/put", "", "origin", "https://a.example");

        assertThat(foreign.statusCode()).isEqualTo(403);
        assertThat(foreign.body()).contains("https://c.example", "http.cors_origins");
        assertThat(allowed.statusCode()).isEqualTo(200);
        assertThat(allowed.headers().firstValue(ALLOW_ORIGIN)).hasValue("http://b:81");
        assertThat(own.statusCode()).isEqualTo(200);
        assertThat(own.headers().firstValue(ALLOW_ORIGIN)).isEmpty();
        assertThat(requested.statusCode()).isEqualTo(200);
        assertThat(requested.headers().firstValue(ALLOW_ORIGIN)).hasValue("https://a.example");
        assertThat(requested.headers().firstValue("access-control-allow-headers"))
                .hasValueSatisfying(headers -> assertThat(headers).contains("content-type"));
        assertThat(http.postJson(server, "/v3/kv/range", "{'key':'YQ=='}").at("/kvs/0/version"))
                .as("the rejected page has written nothing")
                .hasToString("\"2\"");
    }

    @Test
    void allowsEveryOriginIfConfigured() {
        var server = members.alone(Map.of("http.cors_origins", "*"));

        assertThat(post(server, "https://c.example").headers().firstValue(ALLOW_ORIGIN))
                .hasValue("https://c.example");
    }

    private Response post(SimulatedServer server, String origin) {
        return http.send(server, "POST", "/v3/kv/put", "{\"key\":\"YQ==\"}", "origin", origin);
    }
}
