package io.balsa.server.features.console;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;

import io.balsa.server.TestHttpClient;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

@Isolated("all members of a process write to one audit log")
class ConsoleAuditIT {
    /// The page must not interpret it as HTML.
    private static final String KEY = "<img src=x onerror=alert(1)>";

    @RegisterExtension static final Browser BROWSER = new Browser();

    @RegisterExtension final TestCluster members = new TestCluster();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    @Test
    void showsTheAuditLog() throws Exception {
        var log = (Logger) LoggerFactory.getLogger("audit");
        log.setLevel(Level.INFO);
        try {
            var server = members.alone();
            var key = Base64.getEncoder().encodeToString(KEY.getBytes(StandardCharsets.UTF_8));
            http.postJson(server, "/v3/kv/put", "{'key':'%s'}".formatted(key));

            var page = BROWSER.open(TestCluster.uri(server, "/console/#/audit"));
            page.awaitText("put \"" + KEY);
            page.awaitText("anonymous");
            page.fill("Filter", "no such line");
            page.awaitText("No matching lines.");
            assertThat(page.errors()).isEmpty();
        } finally {
            log.setLevel(Level.OFF);
        }
    }
}
