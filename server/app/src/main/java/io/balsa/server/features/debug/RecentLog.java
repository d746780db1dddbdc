package io.balsa.server.features.debug;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;

import io.balsa.base.text.PrintableText;

import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The end of the process's log, in memory. Thread-safe.
///
/// It leaves out what may quote a client's data: the audit log, and the messages of exceptions.
public final class RecentLog extends AppenderBase<ILoggingEvent> {
    static final int CHARACTERS_MAX = 512 << 10;

    private static final int MESSAGE_CHARACTERS_MAX = 2_000;
    private static final int FRAMES_MAX = 20;
    private static final int CAUSES_MAX = 5;

    /// An exception in a message. The I/O errors of the JDK describe only files and sockets.
    private static final Pattern EXCEPTION =
            Pattern.compile(
                    "(?s)(?<![\\w.$])(?!java\\.(?:io|nio|net)\\.)"
                            + "([\\w.$]+(?:Exception|Error)): .*");

    private final Deque<String> lines = new ArrayDeque<>();
    private int characters;

    /// Starts recording. Records nothing without Logback.
    public void attach() {
        if (LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
            setContext(root.getLoggerContext());
            start();
            root.addAppender(this);
        }
    }

    @Override
    protected synchronized void append(ILoggingEvent event) {
        if (event.getLoggerName().equals("audit")) {
            return;
        }
        lines.add(line(event));
        characters += lines.getLast().length();
        while (characters > CHARACTERS_MAX) {
            characters -= lines.removeFirst().length();
        }
    }

    private static String line(ILoggingEvent event) {
        var whole = String.valueOf(event.getFormattedMessage());
        var message = whole.substring(0, Math.min(whole.length(), MESSAGE_CHARACTERS_MAX));
        var logger = event.getLoggerName();
        var line = new StringBuilder();
        line.append(Instant.ofEpochMilli(event.getTimeStamp()))
                .append(" " + event.getLevel() + " ")
                .append(logger.substring(logger.lastIndexOf('.') + 1))
                .append(" - ")
                .append(PrintableText.of(EXCEPTION.matcher(message).replaceFirst("$1")))
                .append('\n');
        var cause = event.getThrowableProxy();
        for (var i = 0; cause != null && i < CAUSES_MAX; i++, cause = cause.getCause()) {
            line.append(i == 0 ? "" : "Caused by: ").append(cause.getClassName()).append('\n');
            Stream.of(cause.getStackTraceElementProxyArray())
                    .limit(FRAMES_MAX)
                    .forEach(frame -> line.append('\t').append(frame).append('\n'));
        }
        return line.toString();
    }

    synchronized String text() {
        return String.join("", lines);
    }
}
