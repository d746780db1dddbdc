package io.balsa.cli.snapshot;

import io.balsa.cli.config.ConfigOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.membership.RevisionBump;
import io.balsa.server.startup.RestoredDirectory;
import io.balsa.server.startup.StartException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;

/// `balsa snapshot restore`.
@Command(
        name = "restore",
        description = {
            "Creates a member's data directory for a new cluster from a snapshot.",
            "Run it for each initial member, with the configuration that the member will use.",
            "The cluster must have a new name. Members that join later start empty, as usual."
        })
public final class SnapshotRestoreCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "A Balsa or etcd snapshot.")
    private Path file = Path.of("");

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The configuration of the member, as for serve.")
    private @Nullable Path config;

    @Mixin private ConfigOptions options = new ConfigOptions();

    @Option(
            names = "--keep-revisions",
            description = {
                "Keep the revisions and the history. Use it only if no writes followed the",
                "snapshot, or before 'balsa migrate': otherwise fencing tokens go back."
            })
    private boolean keepsRevisions;

    @Option(
            names = "--start-revision",
            paramLabel = "N",
            description = {
                "The revision at which the new cluster starts, without history. The default is",
                "derived from the clock, so that it is above every revision that clients have seen."
            })
    private @Nullable Long startRevision;

    @Option(
            names = "--lease-grace",
            defaultValue = "0s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = {
                "Minimum time before restored leases expire without renewal (default: their TTL).",
                "Use 1h before 'balsa migrate', because their owners switch over later."
            })
    private Duration leaseGrace = Duration.ZERO;

    @Mixin private ChecksumOption hashCheck = new ChecksumOption();

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() {
        if (keepsRevisions && startRevision != null) {
            throw CommandLineFailure.usage("use either --keep-revisions or --start-revision");
        }
        var command = spec.commandLine();
        try {
            var configuration = ConfigReader.read(config, options.overrides()).config();
            var progress = new FileProgress(file);
            var revision =
                    ProgressBar.to(command.getErr())
                            .during(progress::step, () -> restore(configuration, progress));
            var directory = configuration.node().dataDirectory().toString();
            output.print(
                    Json.object().put("revision", revision).put("data_dir", directory),
                    "restored revision %d into %s\n".formatted(revision, directory));
            return ExitCode.OK;
        } catch (ConfigException failure) {
            throw CommandLineFailure.usage(String.valueOf(failure.getMessage()));
        } catch (IOException failure) {
            throw SnapshotSummary.failure("cannot restore " + file, failure);
        }
    }

    private @Nullable RevisionBump bump() {
        if (startRevision != null) {
            return new RevisionBump(startRevision);
        }
        return keepsRevisions ? null : RevisionBump.at(Instant.now());
    }

    /// Returns the revision of the snapshot.
    private long restore(ServerConfig configuration, FileProgress progress) throws IOException {
        try {
            var restoring = new RestoredDirectory.Options(bump(), leaseGrace, hashCheck.checksum());
            return RestoredDirectory.restore(file, configuration, restoring, progress);
        } catch (StartException failure) {
            throw CommandLineFailure.failed(String.valueOf(failure.getMessage()), failure);
        }
    }
}
