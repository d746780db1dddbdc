package io.balsa.server.features.debug;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecentLogTest {
    private final LoggerContext context = new LoggerContext();
    private final RecentLog log = new RecentLog();

    private void log(String logger, String message, @Nullable Throwable failure) {
        log.append(
                new LoggingEvent(
                        "", context.getLogger(logger), Level.WARN, message, failure, null));
    }

    @Test
    void keepsOnlyTheEnd() {
        for (var i = 0; i < 1_000; i++) {
            log("a.Raft", i + " " + "x".repeat(5_000), null);
        }

        assertThat(log.text())
                .hasSizeBetween(RecentLog.CHARACTERS_MAX / 2, RecentLog.CHARACTERS_MAX)
                .contains("WARN Raft - 999 x")
                .doesNotContain("- 1 x");
    }

    @Test
    void leavesOutWhatMayQuoteAClient() {
        log("audit", "put hidden", null);
        log("a", "failed", new IllegalStateException("hidden", new Error("hidden")));
        log("a", "failed: " + new NumberFormatException("a\nhidden"), null);
        log("a", "failed: java.io.IOException: No space left on device", null);

        assertThat(log.text())
                .doesNotContain("hidden")
                .contains("java.lang.NumberFormatException\n", "Caused by: java.lang.Error\n\tat ")
                .contains("No space left on device");
    }

    @Test
    void credentialsInUrlsAreRedacted() {
        var url = "https://ann:hid@den@collector/v1?key=hidden";
        log("a", "cannot reach " + url, null);

        var files = new ProcessDiagnostics(() -> "endpoint = \"" + url + "\"", log).collect(null);

        for (var name : new String[] {"log.txt", "settings.txt"}) {
            assertThat(new String(files.get(name), UTF_8))
                    .contains("https://REDACTED@collector/v1?REDACTED");
        }
    }
}
