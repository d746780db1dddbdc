package io.balsa.raft.http;

import static io.balsa.raft.testkit.contract.Polling.until;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// The lines that a class logs during a test.
final class CapturedLog extends AppenderBase<ILoggingEvent>
        implements BeforeEachCallback, AfterEachCallback {
    private final ConcurrentLinkedQueue<String> lines = new ConcurrentLinkedQueue<>();
    private final Logger logger;

    CapturedLog(Class<?> source) {
        logger = (Logger) LoggerFactory.getLogger(source);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        start();
        logger.addAppender(this);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        logger.detachAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(event.getFormattedMessage());
    }

    /// The lines that contain all of `parts`.
    List<String> with(String... parts) {
        return lines.stream().filter(line -> Stream.of(parts).allMatch(line::contains)).toList();
    }

    /// Waits for a line that contains all of `parts`.
    void await(String... parts) {
        until(String.join(", ", parts) + " in " + lines, () -> !with(parts).isEmpty());
    }
}
