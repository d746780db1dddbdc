package io.balsa.server.features.console;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;

import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/// Renders every view on small and large screens, in both languages. The screenshots are in
/// `target/console`.
class ConsoleLayoutIT {
    /// Each view, and what it shows when it is complete.
    private static final List<View> VIEWS =
            List.of(
                    new View("overview", ".trend"),
                    new View("charts", "canvas"),
                    new View("members", "table"),
                    new View("storage", "table"),
                    new View("backups", ".card"),
                    new View("keys?in=app/&key=app/limits", ".panes:has(.tree li) .entry pre"),
                    new View("history?in=app/", "table"),
                    new View("watch", ".empty"),
                    new View("locks", "table"),
                    new View("services", "table"),
                    new View("leases", "table"),
                    new View("access", "table"),
                    new View("audit", "table"));

    private record View(String link, String content) {
        String name() {
            return link.replaceFirst("\\?.*", "");
        }
    }

    /// Controls that have no accessible name.
    private static final String NAMELESS =
            """
            [...document.querySelectorAll('button, a, input, select, textarea')].filter(seen)
                .filter(each => !(nameOf(each).trim() || labelOf(each).trim()))
                .map(each => each.outerHTML)
            """;

    @RegisterExtension static final Browser BROWSER = new Browser();

    @RegisterExtension final TestCluster members = new TestCluster();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    private final Logger audit = (Logger) LoggerFactory.getLogger("audit");

    @BeforeEach
    void writeAnAuditLog() {
        audit.setLevel(Level.INFO);
    }

    @AfterEach
    void writeNone() {
        audit.setLevel(Level.OFF);
    }

    @Test
    void fitsPhonesAndWideScreensInBothLanguages() throws Exception {
        var server = TestCluster.leader(members.three());
        fill(server);
        var page = BROWSER.open(TestCluster.uri(server, "/console/"));
        page.awaitText("It tolerates the failure of one member");
        screenshotAll(page, server, "en", 1280, "light");
        page.choose("Language", "中文");
        page.awaitText("概览");
        screenshotAll(page, server, "zh", 390, "dark");

        assertThat(page.errors()).isEmpty();
    }

    private static void screenshotAll(
            BrowserPage page, Server server, String language, int width, String theme)
            throws Exception {
        page.resize(width, 800, theme);
        for (var view : VIEWS) {
            page.go(TestCluster.uri(server, "/console/#/" + view.link));
            var link = "document.querySelector('.views a[aria-current]')";
            page.await("%s.hash === '#/%s'".formatted(link, view.name()));
            page.await("document.querySelector('main %s')".formatted(view.content));
            page.screenshot(
                    Path.of("target", "console", "%s-%s.png".formatted(view.name(), language)));

            assertThat(page.evaluate("document.documentElement.scrollWidth").asInt())
                    .as("the width of " + view.name())
                    .isLessThanOrEqualTo(width);
            assertThat(page.evaluate(NAMELESS)).as("nameless in " + view.name()).isEmpty();
        }
    }

    private void fill(Server server) throws Exception {
        put(server, "app/limits", "{\"requests\": 100, \"seconds\": 60}");
        put(server, "app/limits", "{\"requests\": 250, \"seconds\": 60}");
        put(server, "app/motd", "Welcome");
        for (var host = 1; host <= 3; host++) {
            put(server, "app/servers/10.0.0." + host, "{\"port\": 8080}");
        }
        var lease = http.postJson(server, "/v3/lease/grant", "{'TTL':600}").get("ID").asString();
        var _ =
                http.postJson(
                        server,
                        "/v3/election/campaign",
                        "{'name':'%s','lease':'%s','value':'%s'}"
                                .formatted(base64("jobs/scheduler"), lease, base64("10.0.0.2")));
        for (var host = 2; host <= 3; host++) {
            var held = http.postJson(server, "/v3/lease/grant", "{'TTL':600}").get("ID").asString();
            var address =
                    "{'Addr':'10.0.0.%d:8080','Metadata':{'zone':'eu-%d'}}".formatted(host, host);
            put(server, "services/web/10.0.0." + host, address.replace('\'', '"'), held);
        }
        var _ = http.postJson(server, "/v3/auth/user/add", "{'name':'root','password':'secret'}");
    }

    private void put(Server server, String key, String value) throws Exception {
        put(server, key, value, "0");
    }

    private void put(Server server, String key, String value, String lease) throws Exception {
        var body =
                "{'key':'%s','value':'%s','lease':'%s'}"
                        .formatted(base64(key), base64(value), lease);
        var _ = http.postJson(server, "/v3/kv/put", body);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
