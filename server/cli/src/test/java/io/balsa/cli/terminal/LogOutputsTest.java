package io.balsa.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;

import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.logging.NonBlockingAppender;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

class LogOutputsTest {

    @TempDir private Path directory;

    private final LoggerContext context = new LoggerContext();
    private final Logger root = context.getLogger("ROOT");
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();

    /// As `logback.xml` does for a member.
    @BeforeEach
    void logToStderr() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        var encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%msg;");
        encoder.start();
        var appender = new OutputStreamAppender<ILoggingEvent>();
        appender.setContext(context);
        appender.setName("stderr");
        appender.setEncoder(encoder);
        appender.setOutputStream(stderr);
        appender.start();
        var queue = new NonBlockingAppender();
        queue.setContext(context);
        queue.setName("queue");
        queue.setMaxFlushTime(0);
        queue.addAppender(appender);
        queue.start();
        root.addAppender(queue);
    }

    @AfterEach
    void flush() {
        root.iteratorForAppenders()
                .forEachRemaining(queue -> ((NonBlockingAppender) queue).setMaxFlushTime(0));
        context.stop();
    }

    @Test
    void appendsToAFileInsteadOfStderr() throws Exception {
        var file = Files.writeString(directory.resolve("balsa.log"), "old;");
        redirect("" + file, 0);

        root.info("new");
        flush();

        assertThat(file).hasContent("old;new;");
        assertThat(stderr.size()).isZero();
    }

    @Test
    void rotatesAFullFileAndWritesToStderrAsWell() throws Exception {
        var file = Files.writeString(directory.resolve("balsa.log"), "full;");
        redirect("stderr," + file, 5);

        root.info("new");
        flush();

        assertThat(file).hasContent("new;");
        assertThat(directory).isDirectoryContaining("glob:**/balsa.log.*.0");
        assertThat(stderr).hasToString("new;");
    }

    /// As when the process has no descriptor left.
    @Test
    void goesOnAfterARotationThatCouldNotOpenTheFile() throws Exception {
        var logs = Files.createDirectory(directory.resolve("logs"));
        var file = Files.writeString(logs.resolve("balsa.log"), "full;");
        redirect("" + file, 5);
        var appender =
                ((NonBlockingAppender) root.iteratorForAppenders().next()).getAppender("" + file);
        Files.move(logs, directory.resolve("moved"));
        Files.createFile(logs);
        appender.doAppend(new LoggingEvent("", root, Level.INFO, "a", null, null));

        Files.delete(logs);
        appender.doAppend(new LoggingEvent("", root, Level.INFO, "b", null, null));

        assertThat(file).hasContent("b;");
    }

    @Test
    void rejectsAFileThatCannotBeOpened() {
        assertThatThrownBy(() -> redirect("" + directory, 0))
                .hasMessageContaining("cannot write the log to " + directory);
    }

    private void redirect(String outputs, int fileBytes) throws ConfigException {
        var settings = Map.of("logging.outputs", outputs, "logging.file_bytes_max", "" + fileBytes);
        new LogOutputs(root, ConfigReader.withoutFile(settings)).redirect();
    }
}
