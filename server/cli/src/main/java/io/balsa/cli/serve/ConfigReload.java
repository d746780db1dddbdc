package io.balsa.cli.serve;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.Logging;
import io.balsa.server.RunningConfig;
import io.balsa.server.Server;
import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ServerConfig;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads a running member's configuration again, applies what it can, and logs the outcome.
final class ConfigReload implements Runnable {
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

    /// Applies all earlier and later reloads to a member that has started with the configuration of
    /// the process's start. A member may wait long for its cluster.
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
