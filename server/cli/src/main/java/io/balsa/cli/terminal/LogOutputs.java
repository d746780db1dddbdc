package io.balsa.cli.terminal;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import ch.qos.logback.core.util.FileSize;

import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.logging.NonBlockingAppender;

import java.io.IOException;
import java.util.Set;

/// Sends a member's log to other places than stderr. Each output has its own queue, so one that
/// blocks delays no other.
final class LogOutputs {
    private static final String STDERR = "stderr";
    private static final String STDOUT = "stdout";

    private final Logger root;
    private final ServerConfig config;

    LogOutputs(Logger root, ServerConfig config) {
        this.root = root;
        this.config = config;
    }

    /// Replaces the queue to stderr that `logback.xml` sets up, and keeps its format. A Logback
    /// configuration of the user's own is left alone.
    ///
    /// @throws CommandLineFailure if a file cannot be opened
    void redirect() {
        var outputs = Set.copyOf(config.get(Settings.LOG_OUTPUTS));
        if (root.getAppender("queue") instanceof NonBlockingAppender queue
                && queue.getAppender(STDERR)
                        instanceof OutputStreamAppender<ILoggingEvent> stderr) {
            outputs.stream()
                    .filter(output -> !output.equals(STDERR))
                    .forEach(output -> add(output, stderr.getEncoder()));
            if (!outputs.contains(STDERR)) {
                root.detachAppender(queue);
            }
        }
    }

    private void add(String output, Encoder<ILoggingEvent> encoder) {
        var appender = output.equals(STDOUT) ? new ConsoleAppender<ILoggingEvent>() : file(output);
        appender.setContext(root.getLoggerContext());
        appender.setName(output);
        appender.setEncoder(encoder);
        appender.start();
        if (!appender.isStarted()) {
            throw CommandLineFailure.usage(
                    "cannot write the log to %s: check the path and its permissions"
                            .formatted(output));
        }
        var queue = new NonBlockingAppender();
        queue.setContext(root.getLoggerContext());
        queue.addAppender(appender);
        queue.start();
        root.addAppender(queue);
    }

    private FileAppender<ILoggingEvent> file(String path) {
        long fileBytes = config.get(Settings.LOG_FILE_BYTES);
        if (fileBytes == 0) {
            var appender = new FileAppender<ILoggingEvent>();
            appender.setFile(path);
            return appender;
        }
        var appender = new Reopening();
        appender.setFile(path);
        var policy = new SizeAndTimeBasedRollingPolicy<ILoggingEvent>();
        policy.setContext(root.getLoggerContext());
        policy.setParent(appender);
        policy.setFileNamePattern(path.replaceAll("[%()]", "\\\\$0") + ".%d.%i");
        policy.setMaxFileSize(new FileSize(fileBytes));
        policy.setMaxHistory(config.get(Settings.LOG_DAYS));
        policy.setTotalSizeCap(new FileSize(config.get(Settings.LOG_FILES) * fileBytes));
        policy.start();
        appender.setRollingPolicy(policy);
        return appender;
    }

    /// After a rotation that cannot open the file, Logback would log nothing until the next day.
    private static final class Reopening extends RollingFileAppender<ILoggingEvent> {
        @Override
        protected void subAppend(ILoggingEvent event) {
            try {
                if (getOutputStream() == null) {
                    openFile(getFile());
                }
                super.subAppend(event);
            } catch (IOException _) {
                // The next event tries again.
            }
        }
    }
}
