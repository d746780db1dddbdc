package io.balsa.cli.serve;

import io.balsa.cli.config.ConfigOptions;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.server.main.config.Overrides;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.startup.etcd.EtcdDataDirectory;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/// `balsa serve`.
@Command(
        name = "serve",
        description = {
            "Runs one member until SIGTERM or Ctrl-C, then exits with 0.",
            "Options override environment variables, which override the file.",
            "SIGHUP reloads the log level, limits, quota and retention from the file.",
            "After a fatal error, it prints the reason and exits with 1.",
            "With -o json, its log has one JSON object per line."
        })
public final class ServeCommand implements Callable<Integer> {

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The TOML configuration file (default: built-in defaults).")
    private @Nullable Path config;

    @Mixin private ConfigOptions options = new ConfigOptions();

    @Option(
            names = "--exit-on-stdin-eof",
            description =
                    "Exit when standard input is closed, for example because the"
                            + " parent process exits.")
    private boolean exitsOnStdinEof;

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() {
        ProcessShutdown.onOutOfMemory();

        return new ForegroundMember(
                        config,
                        () -> withLogFormat(options.overrides(), output),
                        output.err(),
                        false,
                        exitsOnStdinEof)
                .run(read -> EtcdDataDirectory.checkIsNotOne(read.node().dataDirectory()));
    }

    /// A member's output is its log.
    static Overrides withLogFormat(Overrides overrides, OutputOption output) {
        return overrides.option("-o", Settings.LOG_FORMAT, output.isJson() ? "json" : null);
    }
}
