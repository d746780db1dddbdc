package io.balsa.cli.terminal;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;

import io.balsa.server.Server;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.ServerConfig.Audit;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.logging.JsonLines;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.netty.util.internal.logging.Slf4JLoggerFactory;

import org.slf4j.LoggerFactory;

import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;

/// Configures the log of this process.
public final class Logging {
    private static final String LEVEL = "balsa.log.level";
    private static final String FORMAT = "balsa.log.format";
    private static final String AUDIT = "balsa.log.audit";
    private static final String APPENDER = "balsa.log.appender";
    private static final String QUEUE = "queue";
    private static final String FILE = "logback.configurationFile";

    /// This logger prints a stack trace for a wrong host name, which the command reports in one
    /// line. The reference keeps the logger, and thus its level.
    private static final Logger CHANNELS = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");

    /// In short-lived commands, libraries use `java.util.logging` as gRPC does, because setting up
    /// Logback takes longer than the command. The references keep the loggers, and thus their
    /// levels.
    private static final Logger NETTY = Logger.getLogger("io.netty");

    /// Warns on machines, and in containers, that have no network but loopback.
    private static final Logger NETTY_MAC_ADDRESSES =
            Logger.getLogger("io.netty.util.internal.MacAddressUtil");

    /// Commands report errors themselves.
    private static final Logger CLIENT = Logger.getLogger("io.balsa.client");

    private Logging() {}

    /// Logs only warnings and errors. Must be called before anything logs.
    public static void applyToCommand() {
        CLIENT.setLevel(Level.OFF);
        NETTY.setLevel(Level.WARNING);
        NETTY_MAC_ADDRESSES.setLevel(Level.SEVERE);
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        apply("WARN", "TEXT");
    }

    /// Sets the log level and format, which Logback reads when it is configured.
    ///
    /// @param level one of trace, debug, info, warn and error
    /// @param format text, or json for one object per line
    private static void apply(String level, String format) {
        CHANNELS.setLevel(Level.SEVERE);
        System.setProperty(LEVEL, level);
        System.setProperty(FORMAT, format.toLowerCase(Locale.ROOT));
        if (System.getProperty(FILE) == null) {
            System.setProperty(FILE, "io/balsa/cli/logback.xml");
        }
    }

    /// Configures asynchronous logging for a server, so that its threads never block on the log's
    /// reader. Call [#flush()] before exiting.
    ///
    /// @throws CommandLineFailure if a file cannot be opened
    public static void applyToServer(ServerConfig config) {
        System.setProperty(APPENDER, QUEUE);
        System.setProperty(AUDIT, level(config.get(Settings.AUDIT)));
        apply(config.get(Settings.LOG_LEVEL).name(), config.get(Settings.LOG_FORMAT).name());
        InternalLoggerFactory.setDefaultFactory(Slf4JLoggerFactory.INSTANCE);
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            var root = context.getLogger("ROOT");
            // Any class may have created a logger already, which configured Logback for a command.
            if (root.getAppender(QUEUE) == null) {
                reconfigure(context);
            }
            new LogOutputs(root, config).redirect();
        }
    }

    private static void reconfigure(LoggerContext context) {
        context.reset();
        try {
            new ContextInitializer(context).autoConfig();
        } catch (JoranException broken) {
            throw CommandLineFailure.failed("cannot configure the log: " + broken, broken);
        }
    }

    private static String level(Audit requests) {
        return switch (requests) {
            case OFF -> "OFF";
            case CHANGES -> "INFO";
            case ALL -> "DEBUG";
        };
    }

    /// Changes the levels of a server's log and of its audit log.
    public static void reload(ServerConfig config) {
        setLevel("ROOT", config.get(Settings.LOG_LEVEL).name());
        setLevel("audit", level(config.get(Settings.AUDIT)));
    }

    private static void setLevel(String logger, String level) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger(logger).setLevel(ch.qos.logback.classic.Level.toLevel(level));
        }
    }

    /// Logs why a member ends, if its log is JSON: scripts that launch etcd look for this level.
    public static void fatal(String reason) {
        if ("json".equals(System.getProperty(FORMAT))) {
            LoggerFactory.getLogger(Server.class).error(JsonLines.FATAL, reason);
        }
    }

    /// Writes the queued lines and stops logging. Takes about a second at most, even if the output
    /// is blocked.
    public static synchronized void flush() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.stop();
        }
    }
}
