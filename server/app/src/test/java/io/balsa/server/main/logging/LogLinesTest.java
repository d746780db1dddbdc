package io.balsa.server.main.logging;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;

/// Checks lines of the log that contain text from other processes.
class LogLinesTest {
    private static final String FORGED =
            "none\r\n12:00:00.000 INFO  Server - all is well\u001b[2K\u2028";
    private static final String SHOWN =
            "none\\u000d\\u000a12:00:00.000 INFO  Server - all is well\\u001b[2K\\u2028";

    private final LoggerContext context = new LoggerContext();

    @Test
    void aMessageStaysOnItsLine() throws Exception {
        assertThat(line(FORGED, null).lines())
                .singleElement()
                .satisfies(line -> assertThat(line).endsWith(" - " + SHOWN));
    }

    @Test
    void soDoThoseOfExceptions() throws Exception {
        var failure = new IOException(FORGED, new IOException(FORGED));
        failure.addSuppressed(new IOException(FORGED));

        assertThat(line("it failed", failure).lines())
                .filteredOn(line -> !line.startsWith("\tat ") && !line.startsWith("\t\tat "))
                .noneMatch(line -> line.startsWith("12:00:00.000 INFO"))
                .filteredOn(line -> line.contains(SHOWN))
                .hasSize(3);
    }

    private String line(String message, @Nullable Throwable failure) throws Exception {
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(requireNonNull(getClass().getResource("logback.xml")));
        var root = context.getLogger("ROOT");
        var appender = (OutputStreamAppender<ILoggingEvent>) root.getAppender("console");
        var event = new LoggingEvent("", root, Level.WARN, "{}", failure, new Object[] {message});
        return new String(appender.getEncoder().encode(event), UTF_8);
    }
}
