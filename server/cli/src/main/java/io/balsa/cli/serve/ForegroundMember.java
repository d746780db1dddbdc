package io.balsa.cli.serve;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Logging;
import io.balsa.cli.terminal.Terminal;
import io.balsa.raft.data.DataDirectory;
import io.balsa.server.RunningConfig;
import io.balsa.server.Server;
import io.balsa.server.features.Feature;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.Overrides;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.logging.LibraryLogging;
import io.balsa.server.main.startup.OpenPorts;
import io.balsa.server.main.startup.StartException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Runs a member in the foreground of this process.
///
/// @param config the configuration file; null for the defaults
/// @param overrides called at startup, and for each reload
/// @param err receives start-up progress
/// @param exitsWhenRemoved whether to shut down once removed from the cluster, as etcd does
/// @param exitsOnStdinEof whether to shut down when the parent process closes standard input
record ForegroundMember(
        @Nullable Path config,
        Supplier<Overrides> overrides,
        PrintWriter err,
        boolean exitsWhenRemoved,
        boolean exitsOnStdinEof) {
    /// The JVM caches DNS lookups for 30 s, and failed ones for 10 s. That is too long for members
    /// that change their address.
    private static final String NAMES_SECONDS = "1";

    /// What a command does once the log is configured, before the member starts.
    interface Preparation {
        void run(ServerConfig config) throws StartException;
    }

    /// Starts the member, and waits until a signal or a failure stops it.
    ///
    /// @return the exit code
    /// @throws CommandLineFailure if it cannot start, or stops after a fatal error; the message
    ///   says why
    int run(Preparation preparation) {
        var hangups = SighupHandler.install();
        if (System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", NAMES_SECONDS);
            Security.setProperty("networkaddress.cache.negative.ttl", NAMES_SECONDS);
        }
        // The JDK fails a TLS handshake whose server name has an underscore, or is the path of a
        // Unix socket. A member has one certificate, so it does not need the name.
        System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
        var configured = readAtStartup();
        var running = new RunningConfig(configured);
        var features = FeatureList.all();
        configure(
                configured,
                () -> features.forEach(feature -> feature.onProcessStart(running::text)),
                preparation);
        var reload = new ConfigReload(this::read, running);
        hangups.forEach(reload);
        var shutdown = ProcessShutdown.onSignal();
        if (exitsOnStdinEof) {
            shutdown.followStdin();
        }
        try {
            serve(reload.follow(start(configured, features, shutdown)));
            return ExitCode.OK;
        } catch (StartException failure) {
            shutdown.onFailed(failure);
            throw cannotStart(failure);
        } catch (RuntimeException | Error failure) {
            shutdown.onFailed(failure);
            throw failure;
        } finally {
            Logging.flush();
        }
    }

    /// Waits until the member has stopped.
    private void serve(Server server) {
        announceWhenReady(server);
        HeapShrinker.start();
        if (exitsWhenRemoved) {
            shutDownWhenRemoved(server);
        }
        try {
            server.termination().join();
        } catch (CompletionException failure) {
            var cause = failure.getCause() == null ? failure : failure.getCause();
            var reason = "the member stopped after a fatal error: " + cause.getMessage();
            Logging.fatal(reason);
            throw CommandLineFailure.failed(reason, cause);
        }
    }

    /// As in etcd, a member is ready when it can serve requests, which takes a quorum.
    private static void announceWhenReady(Server server) {
        var systemd = SystemdNotifier.ofProcess();
        systemd.send("STATUS=waiting for a quorum");
        Runnable announce =
                () -> {
                    // Tools that launch etcd wait for these exact lines. They take the first as
                    // proof that the member has not been removed.
                    var log = LoggerFactory.getLogger(Server.class);
                    if (server.state().membership().members().size() > 1) {
                        log.info("established TCP streaming connection with remote peer");
                    }
                    log.info("ready to serve client requests");
                    systemd.send("READY=1", "STATUS=");
                };
        var _ = server.ready().thenRunAsync(announce, Thread.ofPlatform().daemon()::start);
    }

    private static void shutDownWhenRemoved(Server server) {
        Runnable shutDown =
                () -> {
                    LoggerFactory.getLogger(Server.class)
                            .warn("the member has been permanently removed from the cluster");
                    server.close();
                };
        var _ = server.removed().thenRunAsync(shutDown, Thread.ofPlatform()::start);
    }

    /// The launcher sets the property if there is no AOT cache, and this user could write one.
    private static void suggestTraining() {
        var command = System.getProperty("balsa.train");
        if (command != null) {
            LoggerFactory.getLogger(Server.class)
                    .info("to start faster next time, run {} once", command);
        }
    }

    /// Prints a progress message if start-up takes more than a second.
    private void explain(Path directory, AtomicBoolean isUp) {
        if (Terminal.isErrorInteractive()) {
            CompletableFuture.delayedExecutor(1, SECONDS)
                    .execute(() -> {
                        if (!isUp.get()) {
                            err.println("starting: loading data from %s …".formatted(directory));
                            err.flush();
                        }
                    });
        }
    }

    private ServerConfig read() throws ConfigException {
        return ConfigReader.read(config, overrides.get());
    }

    private ServerConfig readAtStartup() {
        try {
            return read();
        } catch (ConfigException failure) {
            throw CommandLineFailure.usage(String.valueOf(failure.getMessage()));
        }
    }

    private void configure(
            ServerConfig configuration, Runnable onLogging, Preparation preparation) {
        try {
            Logging.applyToServer(configuration);
            LibraryLogging.install();
            onLogging.run();
            suggestTraining();
            preparation.run(configuration);
        } catch (StartException failure) {
            throw cannotStart(failure);
        }
    }

    private Server start(
            ServerConfig configuration, List<Feature> features, ProcessShutdown shutdown)
            throws StartException {
        var isUp = new AtomicBoolean();
        if (DataDirectory.exists(configuration.node().dataDirectory())) {
            explain(configuration.node().dataDirectory(), isUp);
        }
        try {
            var server = Server.start(configuration, OpenPorts.ALL, features, shutdown.failure());
            shutdown.onStarted(server);
            return server;
        } finally {
            isUp.set(true);
        }
    }

    private static CommandLineFailure cannotStart(StartException failure) {
        Logging.fatal(String.valueOf(failure.getMessage()));
        Logging.flush();
        return CommandLineFailure.failed(String.valueOf(failure.getMessage()), failure);
    }

    /// Reads a running member's configuration again, applies what it can, and logs the outcome.
    static final class ConfigReload implements Runnable {
        private static final Logger LOG = LoggerFactory.getLogger(ConfigReload.class);

        private final Source source;
        private final RunningConfig running;

        // Guarded by this.
        private @Nullable Server server;
        private @Nullable ServerConfig reloaded;

        /// Reads the configuration.
        interface Source {
            ServerConfig read() throws ConfigException;
        }

        ConfigReload(Source source, RunningConfig running) {
            this.source = source;
            this.running = running;
        }

        /// Applies all earlier and later reloads to a member that has started with the
        /// configuration of the process's start. A member may wait long for its cluster.
        synchronized Server follow(Server started) {
            server = started;
            if (reloaded != null) {
                started.reload(reloaded);
            }
            return started;
        }

        @Override
        public void run() {
            try {
                apply(source.read());
            } catch (ConfigException | CommandLineFailure invalid) {
                LOG.error(
                        "did not reload the configuration, and changed nothing: {}",
                        String.valueOf(invalid.getMessage()).replace("\n", "; "));
            } catch (RuntimeException unexpected) {
                LOG.error("could not reload the configuration", unexpected);
            }
        }

        private synchronized void apply(ServerConfig configured) {
            var changes = running.update(configured);
            if (!changes.reloaded().isEmpty()) {
                reloaded = configured;
                if (server != null) {
                    server.reload(configured);
                }
                Logging.reload(configured);
                LOG.info("reloaded the configuration: {}", String.join(", ", changes.reloaded()));
            } else if (changes.pending().isEmpty()) {
                LOG.info(
                        "reloaded the configuration: nothing has changed. Options and environment"
                                + " variables override the file");
            }
            if (!changes.pending().isEmpty()) {
                LOG.warn("these changes need a restart: {}", String.join(", ", changes.pending()));
            }
        }
    }

    /// The SIGHUP signals that this process receives, which would otherwise terminate it.
    static final class SighupHandler {
        private static final int SIGHUP = 1;

        private final Semaphore received = new Semaphore(0);
        private String problem = "";

        private SighupHandler() {}

        /// Starts counting signals. Logs nothing, so that it can be called first of all.
        static SighupHandler install() {
            var hangups = new SighupHandler();
            try {
                if (!hangups.handle()) {
                    // The JVM leaves an ignored signal ignored, as under nohup.
                    SystemdNotifier.call("signal", JAVA_LONG, SIGHUP, MemorySegment.NULL);
                    var _ = hangups.handle();
                }
            } catch (ReflectiveOperationException | IOException unsupported) {
                hangups.problem = String.valueOf(unsupported.getCause());
            }
            return hangups;
        }

        /// `sun.misc.Signal` is the JDK's only API for signals (JEP 260). It is called by
        /// reflection, because javac's warning about it cannot be suppressed.
        ///
        /// @return false if the signal was being ignored
        private boolean handle() throws ReflectiveOperationException {
            var signal = Class.forName("sun.misc.Signal");
            var handler = Class.forName("sun.misc.SignalHandler");
            var release =
                    MethodHandles.lookup()
                            .bind(received, "release", MethodType.methodType(void.class));
            var before =
                    signal.getMethod("handle", signal, handler)
                            .invoke(
                                    null,
                                    signal.getConstructor(String.class).newInstance("HUP"),
                                    MethodHandleProxies.asInterfaceInstance(
                                            handler,
                                            MethodHandles.dropArguments(release, 0, signal)));
            return !handler.getField("SIG_IGN").get(null).equals(before);
        }

        /// Runs `action` after each signal, also for those that came earlier. Signals that arrive
        /// while it runs count as one.
        void forEach(Runnable action) {
            if (!problem.isEmpty()) {
                LoggerFactory.getLogger(SighupHandler.class)
                        .warn("SIGHUP will not reload the configuration: {}", problem);
                return;
            }
            Thread.ofPlatform()
                    .daemon()
                    .name("reload")
                    .start(() -> {
                        while (true) {
                            received.acquireUninterruptibly();
                            received.drainPermits();
                            action.run();
                        }
                    });
        }
    }
}
