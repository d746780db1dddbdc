package io.balsa.server.features.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

class ConsoleRoutesTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void servesEveryFileOfThePageAndNothingElse() throws Exception {
        var server = members.alone();
        var directory =
                Path.of("../../server/app/src/main/resources/io/balsa/server/features/console");

        try (var files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(ConsoleRoutes.OWN_FILES);
        }
        for (var name : ConsoleRoutes.OWN_FILES) {
            assertThat(http.get(server, "/console/" + name)).startsWith("200 ");
        }
        assertThat(http.get(server, "/console/../openapi/openapi.json")).startsWith("404 ");
        assertThat(http.get(server, "/console/package-info.class")).startsWith("404 ");
        assertThat(http.send(server, "GET", "/", "").headers().firstValue("location"))
                .hasValue("console/");
    }

    @Test
    void sendsFilesCompressedAndOnlyWhenTheyHaveChanged() {
        var server = members.alone();
        var reply = http.send(server, "GET", "/console/main.js", "", "accept-encoding", "gzip");
        assertThat(reply.headers().firstValue("content-encoding")).hasValue("gzip");

        var tag = http.send(server, "GET", "/console/", "").headers().firstValue("etag");
        var again = http.send(server, "GET", "/console/", "", "if-none-match", tag.orElseThrow());
        assertThat(again.statusCode()).isEqualTo(304);
        assertThat(again.body()).isEmpty();
    }

    @Test
    void letsBrowsersKeepWhatThePageLinksTo() {
        var server = members.alone();
        var link = Pattern.compile("src=\"(\\w+/main.js)\"").matcher(http.get(server, "/console/"));
        assertThat(link.find()).isTrue();

        assertThat(caching(server, "/console/" + link.group(1))).contains("immutable");
        assertThat(caching(server, "/console/older/main.js")).isEqualTo("no-cache");
        assertThat(caching(server, "/console/")).isEqualTo("no-cache");
    }

    private String caching(SimulatedServer server, String target) {
        var headers = http.send(server, "GET", target, "").headers();
        return headers.firstValue("cache-control").orElseThrow();
    }

    @Test
    void restrictsConnectionsToThisMemberAndForbidsFraming() {
        var headers = http.send(members.alone(), "GET", "/console/", "").headers();

        assertThat(headers.firstValue("content-security-policy"))
                .hasValueSatisfying(policy ->
                        assertThat(policy)
                                .contains(
                                        "default-src 'none'",
                                        "connect-src 'self';",
                                        "frame-ancestors 'none'")
                                .doesNotContain("unsafe"));
        assertThat(headers.firstValue("x-frame-options")).hasValue("DENY");
        assertThat(headers.firstValue("x-content-type-options")).hasValue("nosniff");
    }

    @Test
    void validatesTomlOfAnyDepth() {
        var server = members.alone();

        assertThat(http.postJson(server, "/console/toml", "{'text':'a = 1'}")).isEmpty();
        assertThat(http.postJson(server, "/console/toml", "{'text':'a = 1\\nb ='}").get("line"))
                .hasToString("2");
        for (var deep : List.of("a = " + "[".repeat(60_000), "a.".repeat(30_000) + "a = 1")) {
            assertThat(http.post(server, "/console/toml", "{'text':'%s'}".formatted(deep)))
                    .startsWith("200 ");
        }
    }

    @Test
    void isReadOnlyByConfiguration() {
        var server = members.alone(Map.of("console.mode", "read-only"));

        assertThat(http.json(server, "/console/settings.json").get("changes").asBoolean())
                .isFalse();
    }

    @Test
    void isOffByConfiguration() {
        var server = members.alone(Map.of("console.mode", "off"));

        assertThat(http.get(server, "/console/")).startsWith("404 ");
    }
}
