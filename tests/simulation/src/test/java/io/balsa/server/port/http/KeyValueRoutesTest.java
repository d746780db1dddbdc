package io.balsa.server.port.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Base64;
import java.util.Map;

class KeyValueRoutesTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();
    private SimulatedServer server;

    @BeforeEach
    void startAMember() {
        server = members.alone(Map.of("limits.request_bytes_max", "1000"));
    }

    @Test
    void reportsLiveness() {
        assertThat(send("GET", "/healthz", "")).isEqualTo("200 ok");
    }

    @Test
    void setsGetsAndDeletesAKey() {
        assertThat(send("GET", "/kv/k", "")).isEqualTo("404 {\"error\":\"Key 'k' not found\"}");
        assertThat(send("POST", "/kv/k", "hellö"))
                .isEqualTo("200 {\"message\":\"Key 'k' updated successfully\"}");
        var value = Base64.getEncoder().encodeToString("hellö".getBytes(UTF_8));
        for (var suffix : new String[] {"", "?consistency=local", "?consistency=linearizable"}) {
            assertThat(send("GET", "/kv/k" + suffix, ""))
                    .isEqualTo("200 {\"value\":\"%s\"}".formatted(value));
        }
        for (var i = 0; i < 2; i++) {
            assertThat(send("DELETE", "/kv/k", ""))
                    .isEqualTo("200 {\"message\":\"Key 'k' deleted successfully\"}");
        }
        assertThat(send("GET", "/kv/k", "")).startsWith("404");
    }

    @Test
    void takesAnyTextAsAKey() {
        assertThat(send("POST", "/kv/a%2Fb%20%22%C3%A4", "1"))
                .isEqualTo("200 {\"message\":\"Key 'a/b \\\"ä' updated successfully\"}");
        assertThat(send("POST", "/kv/read", "{\"key\":\"a/b \\\"ä\"}"))
                .isEqualTo("200 {\"Ok\":{\"value\":\"1\"}}");
    }

    @Test
    void writesAndReadsTexts() {
        assertThat(send("POST", "/kv/read", "{\"key\":\"k\"}"))
                .isEqualTo("200 {\"Ok\":{\"value\":null}}");
        assertThat(write("{'key':'k','value':'1','serial':1}"))
                .isEqualTo("200 {\"Ok\":{\"previous\":null}}");
        assertThat(write("{'key':'k','value':'2','serial':1}"))
                .isEqualTo("200 {\"Ok\":{\"previous\":\"1\"}}");
        assertThat(send("POST", "/kv/read", "{\"key\":\"k\"}"))
                .isEqualTo("200 {\"Ok\":{\"value\":\"2\"}}");
    }

    @Test
    void writesOncePerSessionAndSerial() {
        var first = "{'key':'k','value':'1','serial':7,'session':'s'}";
        assertThat(write(first)).isEqualTo("200 {\"Ok\":{\"previous\":null}}");
        assertThat(write("{'key':'k','value':'2','serial':8,'session':'s','opens':false}"))
                .isEqualTo("200 {\"Ok\":{\"previous\":\"1\"}}");
        assertThat(write(first)).isEqualTo("200 {\"Ok\":{\"previous\":null}}");
        assertThat(send("POST", "/kv/read", "{\"key\":\"k\"}")).contains("\"2\"");

        assertThat(write("{'key':'k','value':'3','serial':9,'session':'t','opens':false}"))
                .startsWith("409 {\"Err\":\"session is unknown");
        assertThat(
                        write(
                                "{'key':'k','value':'3','serial':9,'session':'s',"
                                        + "'acknowledged_below':9}"))
                .startsWith("200");
        assertThat(write(first)).startsWith("409 {\"Err\":\"serial is too far behind");
    }

    @Test
    void makesNoTextFit() {
        assertThat(write("{'key':'?','value':'theirs'}")).startsWith("200");
        for (var half : new String[] {"\\ud800", "a\\udc00b", "\\ud800\\ud800\\udc00"}) {
            assertThat(write("{'key':'%s','value':'x'}".formatted(half)))
                    .startsWith("400 {\"Err\":\"\\\"key\\\" is invalid text: unpaired surrogate");
            assertThat(write("{'key':'?','value':'%s'}".formatted(half))).startsWith("400");
            assertThat(send("POST", "/write", set(half, "x"))).startsWith("400");
            assertThat(send("POST", "/write", set("?", half))).startsWith("400");
            assertThat(send("POST", "/read", "\"" + half + "\"")).startsWith("400");
        }
        assertThat(send("POST", "/kv/read", "{\"key\":\"?\"}")).contains("\"theirs\"");

        assertThat(write("{'key':'\\ud83c\\udf33','value':'tree'}")).startsWith("200");
        assertThat(send("GET", "/kv/%F0%9F%8C%B3", "")).startsWith("200");
    }

    private static String set(String key, String value) {
        return "{\"Set\":{\"key\":\"%s\",\"value\":\"%s\"}}".formatted(key, value);
    }

    @Test
    void returnsBinaryValuesAsBase64() {
        assertThat(http.post(server, "/kv/k", new byte[] {(byte) 0xff})).startsWith("200");

        assertThat(send("POST", "/kv/read", "{\"key\":\"k\"}"))
                .isEqualTo("200 {\"Ok\":{\"value_base64\":\"/w==\"}}");
        assertThat(send("POST", "/read", "\"k\"")).isEqualTo("200 {\"Ok_base64\":\"/w==\"}");
        assertThat(http.json(server, "/state").get("kv_truncated").booleanValue()).isTrue();
        assertThat(write("{'key':'k','value':'v'}"))
                .isEqualTo("200 {\"Ok\":{\"previous_base64\":\"/w==\"}}");
    }

    @Test
    void rejectsJsonWithInvalidUtf8() {
        var broken = "{\"key\":\"\u00ff\"}".getBytes(ISO_8859_1);

        assertThat(http.post(server, "/kv/read", broken))
                .isEqualTo("400 {\"Err\":\"malformed JSON: invalid UTF-8 at byte 9\"}");
    }

    @Test
    void describesTheMember() {
        send("POST", "/kv/k", "v");

        var state = http.json(server, "/state");
        assertThat(state.get("node_id").longValue()).isEqualTo(1);
        assertThat(state.get("role").stringValue()).isEqualTo("Leader");
        assertThat(state.get("current_leader").longValue()).isEqualTo(1);
        assertThat(state.get("current_term").longValue()).isPositive();
        assertThat(state.get("last_log_index").longValue()).isPositive();
        assertThat(state.get("commit_index")).isEqualTo(state.get("last_log_index"));
        assertThat(state.get("last_applied_index")).isEqualTo(state.get("last_log_index"));
        assertThat(state.get("voters")).hasToString("[1]");
        assertThat(state.get("client_addr").stringValue()).isEqualTo(server.address());
        assertThat(state.get("kv")).hasToString("{\"k\":\"v\"}");
        assertThat(state.get("kv_truncated").booleanValue()).isFalse();
    }

    @Test
    void rejectsInvalidJson() {
        assertThat(send("POST", "/kv/write", "{\"key\": \"k\",\n  nonsense}"))
                .startsWith("400 {\"Err\":\"malformed JSON at line 2, column ");
        assertThat(send("POST", "/kv/read", "")).startsWith("400 {\"Err\":");
        assertThat(send("POST", "/kv/read", "[]")).startsWith("400 {\"Err\":\"the body must be");
        assertThat(send("POST", "/kv/read", "{\"key\":\"k\"} x")).startsWith("400 {\"Err\":");
        assertThat(send("POST", "/kv/read", "{\"key\":\"k\",\"key\":\"l\"}")).startsWith("400");
    }

    @Test
    void rejectsFieldsThatAreMissingOrWrong() {
        assertThat(write("{'value':'1','serial':1}"))
                .isEqualTo("400 {\"Err\":\"the field \\\"key\\\" is missing: expected text\"}");
        assertThat(write("{'key':1,'value':'1','serial':1}"))
                .isEqualTo("400 {\"Err\":\"the field \\\"key\\\" must be text\"}");
        assertThat(write("{'key':'k','value':'1','serial':1.5}"))
                .isEqualTo("400 {\"Err\":\"the field \\\"serial\\\" must be an integer\"}");
        assertThat(write("{'key':'k','value':'1','serial':1,'ttl':5}"))
                .startsWith("400 {\"Err\":\"unknown field \\\"ttl\\\"; expected one of ");
        assertThat(write("{'key':'k','value':'1','serial':-1,'session':'s'}"))
                .startsWith("400 {\"Err\":\"session must have");
        assertThat(send("GET", "/kv/k?consistency=strong", ""))
                .isEqualTo("400 {\"error\":\"consistency must be linearizable or local\"}");
    }

    @Test
    void rejectsAnEmptyKey() {
        var rejection = "400 {\"error\":\"key is not provided\"}";
        assertThat(send("GET", "/kv/", "")).isEqualTo(rejection);
        assertThat(send("POST", "/kv/", "v")).isEqualTo(rejection);
        assertThat(send("DELETE", "/kv/", "")).isEqualTo(rejection);
        assertThat(write("{'key':'','value':'1','serial':1}"))
                .isEqualTo("400 {\"Err\":\"key is not provided\"}");
    }

    @Test
    void rejectsWhatIsTooLarge() {
        assertThat(send("POST", "/kv/k", "v".repeat(900))).startsWith("200");
        assertThat(send("POST", "/kv/k", "v".repeat(1001)))
                .startsWith("413 {\"error\":\"request is too large: it has 10")
                .endsWith("limits.request_bytes_max is 1000\",\"may_have_happened\":false}");
    }

    @Test
    void listsTheRoutesForAnUnknownPath() {
        assertThat(send("GET", "/nothing", ""))
                .startsWith(
                        "404 {\"error\":\"no route for /nothing; available routes: GET /health, ")
                .contains("DELETE /kv/{key}");
    }

    @Test
    void saysWhichMethodsARouteTakes() {
        var response = http.send(server, "PUT", "/kv/k", "");

        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.headers().firstValue("allow")).contains("GET, POST, DELETE, HEAD");
    }

    @Test
    void canBeSwitchedOff() {
        server.configure(VirtualMembers.settings(1, 1, Map.of("http.enabled", "false")));
        members.restart(server);

        assertThat(send("GET", "/healthz", "")).startsWith("404 {\"error\":\"HTTP is disabled");
    }

    @Test
    void canBeLimitedToMonitoring() {
        server.configure(VirtualMembers.settings(1, 1, Map.of("internal.monitoring_only", "true")));
        members.restart(server);

        assertThat(send("GET", "/livez", "")).startsWith("200 ");
        assertThat(send("POST", "/v3/kv/range", "{\"key\":\"YQ==\"}")).startsWith("404 ");
        assertThat(write("{'key':'a','value':'b'}")).startsWith("404 ");
    }

    private String write(String body) {
        return send("POST", "/kv/write", body.replace('\'', '"'));
    }

    private String send(String method, String target, String body) {
        return http.send(server, method, target, body).line();
    }
}
