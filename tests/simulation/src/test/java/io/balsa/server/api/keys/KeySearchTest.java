package io.balsa.server.api.keys;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

class KeySearchTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private JsonNode search(SimulatedServer server, String prefix, String text, String more) {
        return http.postJson(
                server,
                "/storage/search",
                "{'prefix':'%s','text':'%s'%s}".formatted(base64(prefix), base64(text), more));
    }

    private static List<String> keys(JsonNode reply) throws Exception {
        var keys = new ArrayList<String>();
        for (var key : reply.get("found").findValues("key")) {
            keys.add(new String(key.binaryValue(), UTF_8));
        }
        return keys;
    }

    @Test
    void searchesAfterThePrefixAndInValues() throws Exception {
        var server = members.alone();
        http.post(server, "/kv/app%2Fred", "colour");
        http.post(server, "/kv/app%2Fsize", "hundred");
        http.post(server, "/kv/other%2Fred", "");

        assertThat(keys(search(server, "app/", "red", ""))).containsExactly("app/red");
        assertThat(keys(search(server, "app/", "red", ",'values':true")))
                .containsExactly("app/red", "app/size");
        assertThat(keys(search(server, "app/", "app", ""))).isEmpty();
        assertThat(keys(search(server, "", "", ""))).hasSize(3);
        assertThat(http.post(server, "/storage/search", "{'text':'/'}")).startsWith("400 ");
    }

    @Test
    void paginatesResults() throws Exception {
        var server = members.alone();
        for (var first = 0; first < 500; first += 100) {
            var puts =
                    IntStream.range(first, first + 100)
                            .mapToObj(i -> base64("key %03d".formatted(i)))
                            .map("{'request_put':{'key':'%s'}}"::formatted)
                            .collect(Collectors.joining(","));
            http.postJson(server, "/v3/kv/txn", "{'success':[%s]}".formatted(puts));
        }

        var all = new ArrayList<String>();
        var seen = 0;
        var next = "";
        while (next != null) {
            var part = search(server, "key", "", ",'from':'%s'".formatted(next));
            all.addAll(keys(part));
            seen += part.get("seen").asInt();
            next = part.path("next").asString(null);
        }

        assertThat(all).hasSize(500).isSorted().doesNotHaveDuplicates();
        assertThat(seen).isEqualTo(500);
    }

    @Test
    void findsNothingThatTheClientMayNotRead() {
        var server = members.alone();
        http.postJson(server, "/v3/auth/user/add", "{'name':'root','password':'secret'}");
        http.postJson(server, "/v3/auth/user/grant", "{'user':'root','role':'root'}");
        http.postJson(server, "/v3/auth/enable", "{}");

        assertThat(http.post(server, "/storage/search", "{}"))
                .startsWith("4")
                .doesNotContain("found");
    }

    @Test
    void findsLocksAndServicesAmongLeasedKeys() throws Exception {
        var server = members.alone();
        http.postJson(server, "/v3/lease/grant", "{'TTL':600,'ID':255}");
        http.post(server, "/kv/static", "10.0.0.1:80");
        Map.of(
                        "job/ff", "10.0.0.1:80",
                        "job/read-ff", "",
                        "session/1", "ann",
                        "web/1", "10.0.0.1:80",
                        "web/2", "{\"Addr\":\"a\"}",
                        "web/3", "https://[::1]/")
                .forEach((key, value) ->
                        http.postJson(
                                server,
                                "/v3/kv/put",
                                "{'key':'%s','value':'%s','lease':255}"
                                        .formatted(base64(key), base64(value))));

        assertThat(keys(search(server, "", "", ",'only':'leased'"))).hasSize(6);
        assertThat(keys(search(server, "", "", ",'only':'locks'")))
                .containsExactly("job/ff", "job/read-ff");
        assertThat(keys(search(server, "", "", ",'only':'services'")))
                .containsExactly("web/1", "web/2", "web/3");
    }
}
