package io.balsa.cli.backup;

import io.balsa.cli.config.ConfigOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.backup.archive.Archive;
import io.balsa.server.service.backup.archive.RestoreTarget;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.membership.RevisionBump;
import io.balsa.server.startup.ClusterRestore;
import io.balsa.server.startup.StartException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;

/// `balsa restore`.
@Command(
        name = "restore",
        description = {
            "Creates the first member of a new cluster from a continuous backup.",
            "Run it with the configuration that the member will use. Then start the member, and",
            "let the others join it with --join."
        })
public final class RestoreCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private BackupSource source = new BackupSource();
    @Mixin private TargetOptions target = new TargetOptions();

    @Option(
            names = "--start-revision",
            paramLabel = "N",
            description = {
                "The revision at which the new cluster starts. The default is derived from the",
                "clock, so that it is above every revision that clients have seen."
            })
    private @Nullable Long startRevision;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The configuration of the member, as for serve.")
    private @Nullable Path file;

    @Mixin private ConfigOptions options = new ConfigOptions();
    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() {
        var config = config();
        var wanted = target.target();
        var err = spec.commandLine().getErr();
        var result =
                source.use(
                        "restore",
                        err,
                        (store, progress) -> restore(store, config, wanted, progress));
        result.problems().forEach(problem -> err.println("warning: in the backup, " + problem));
        err.flush();
        var directory = config.node().dataDirectory();
        output.print(
                Json.object()
                        .put("revision", result.revision())
                        .put("time", result.time().toString())
                        .put("data_dir", directory.toString()),
                ("restored revision %d, of %s, into %s\n"
                                + "Start this member with the same options, and the others with"
                                + " --name NAME --join %s.\n")
                        .formatted(
                                result.revision(),
                                result.time(),
                                directory,
                                config.node().advertised()));
        return ExitCode.OK;
    }

    private ServerConfig config() {
        try {
            return ConfigReader.read(file, options.overrides()).config();
        } catch (ConfigException failure) {
            throw CommandLineFailure.usage(String.valueOf(failure.getMessage()));
        }
    }

    private ClusterRestore.Result restore(
            Archive store, ServerConfig config, RestoreTarget wanted, Progress progress)
            throws IOException {
        var bump =
                startRevision == null
                        ? RevisionBump.at(Instant.now())
                        : new RevisionBump(startRevision);
        try {
            return ClusterRestore.into(config, progress).restore(store, wanted, bump);
        } catch (StartException failure) {
            throw CommandLineFailure.failed(String.valueOf(failure.getMessage()), failure);
        }
    }
}
