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

import io.balsa.server.config.ServerConfig.LogRotation;
import io.balsa.server.telemetry.logging.NonBlockingAppender;

import java.util.List;

/// Sends a member's log to other places than stderr. Each output has its own queue, so one that
/// blocks delays no other.
final class LogOutputs {
    private static final String STDERR = "stderr";
    private static final String STDOUT = "stdout";

    private final Logger root;
    private final LogRotation rotation;

    LogOutputs(Logger root, LogRotation rotation) {
        this.root = root;
        this.rotation = rotation;
    }

    /// Replaces the queue to stderr that `logback.xml` sets up, and keeps its format. A Logback
    /// configuration of the user's own is left alone.
    ///
    /// @param outputs `stderr`, `stdout` or files
    /// @throws CommandLineFailure if a file cannot be opened
    void redirect(List<String> outputs) {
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
        if (rotation.fileBytesMax() == 0) {
            var appender = new FileAppender<ILoggingEvent>();
            appender.setFile(path);
            return appender;
        }
        var appender = new RollingFileAppender<ILoggingEvent>();
        appender.setFile(path);
        var policy = new SizeAndTimeBasedRollingPolicy<ILoggingEvent>();
        policy.setContext(root.getLoggerContext());
        policy.setParent(appender);
        policy.setFileNamePattern(path.replaceAll("[%()]", "\\\\$0") + ".%d.%i");
        policy.setMaxFileSize(new FileSize(rotation.fileBytesMax()));
        policy.setMaxHistory(rotation.days());
        policy.setTotalSizeCap(new FileSize(rotation.files() * rotation.fileBytesMax()));
        policy.start();
        appender.setRollingPolicy(policy);
        return appender;
    }
}
