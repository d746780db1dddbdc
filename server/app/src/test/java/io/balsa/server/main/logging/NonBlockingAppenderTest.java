package io.balsa.server.main.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

class NonBlockingAppenderTest {
    private static final int QUEUE_SIZE = 10;

    private final LoggerContext context = new LoggerContext();
    private final Output output = new Output();
    private final NonBlockingAppender appender = new NonBlockingAppender();

    @Test
    void dropsLinesWhileTheOutputIsBlockedAndReportsHowMany() throws Exception {
        var log = context.getLogger("test");
        start();
        log.info("first");
        output.isFull.await();
        for (var line = 0; line < QUEUE_SIZE + 5; line++) {
            log.info("waits {}", line);
        }

        output.isRead.countDown();
        while (appender.getNumberOfElementsInQueue() > 0) {
            Thread.onSpinWait();
        }
        log.info("last");
        context.stop();

        assertThat(output.lines)
                .startsWith("first", "waits 0")
                .contains("waits 9")
                .doesNotContain("waits 10")
                .endsWith(
                        "dropped 5 log lines, because the output was not read fast enough", "last");
    }

    private void start() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        output.setContext(context);
        output.start();
        appender.setContext(context);
        appender.setQueueSize(QUEUE_SIZE);
        appender.addAppender(output);
        appender.start();
        context.getLogger("ROOT").addAppender(appender);
    }

    /// Blocks at the first line.
    private static final class Output extends AppenderBase<ILoggingEvent> {
        final List<String> lines = new CopyOnWriteArrayList<>();
        final CountDownLatch isFull = new CountDownLatch(1);
        final CountDownLatch isRead = new CountDownLatch(1);

        @Override
        protected void append(ILoggingEvent line) {
            isFull.countDown();
            try {
                isRead.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            lines.add(line.getFormattedMessage());
        }
    }
}
