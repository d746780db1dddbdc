package io.balsa.cli.restore;

import io.balsa.base.text.PrintableText;
import io.balsa.cli.config.ConfigOptions;
import io.balsa.cli.snapshot.SnapshotCommand.ChecksumOption;
import io.balsa.cli.snapshot.SnapshotSummary;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.startup.ClusterRestore;
import io.balsa.server.main.startup.StartException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// `balsa restore`.
@Command(
        name = "restore",
        description = {
            "Creates a new cluster's first member from a backup, a snapshot or data directories.",
            "Run it with the configuration that the member will use. Then start the member, and",
            "let the others join it with --join."
        })
public final class RestoreCommand implements Runnable {

    @Parameters(
            arity = "1..*",
            paramLabel = "SOURCE",
            description = {
                "A continuous backup (s3://BUCKET/PATH, or a directory), a snapshot"
                        + " file of Balsa or",
                "etcd, or the data directories of stopped members."
            })
    private List<String> locations = List.of();

    @Mixin private KeyFileOption keyFile = new KeyFileOption();

    @Mixin private TargetOptions target = new TargetOptions();

    @Option(
            names = "--partial",
            description =
                    "If the source is damaged, restore all that is intact, and list what is not.")
    private boolean acceptsPartial;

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

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The configuration of the member, as for serve.")
    private @Nullable Path file;

    @Mixin private ConfigOptions options = new ConfigOptions();
    @Mixin private OutputOption output = new OutputOption();

    @Override
    public void run() {
        if (keepsRevisions && startRevision != null) {
            throw CommandLineFailure.usage("use either --keep-revisions or --start-revision");
        }
        var config = config();
        var source =
                new ClusterRestore.Source(
                        locations, keyFile.path(), target.target(), hashCheck.checksum());
        var err = output.err();

        try {
            var result =
                    output.progress()
                            .during("the source", progress -> restore(source, config, progress));
            Stream.concat(result.warnings().stream(), result.summary().flaws().stream())
                    .forEach(line -> err.println("warning: " + PrintableText.of(line)));
            result.missing().forEach(line -> err.println("missing: " + PrintableText.of(line)));
            err.flush();
            output.print(json(result, config), text(result, config));
        } catch (IOException failure) {
            throw SnapshotSummary.failure("cannot restore " + locations.getFirst(), failure);
        }
    }

    private ServerConfig config() {
        try {
            return ConfigReader.read(file, options.overrides());
        } catch (ConfigException failure) {
            throw CommandLineFailure.usage(String.valueOf(failure.getMessage()));
        }
    }

    private ClusterRestore.Result restore(
            ClusterRestore.Source source, ServerConfig config, Progress progress)
            throws IOException {
        try {
            var wanted =
                    new RestoredStore.Options(
                            keepsRevisions, startRevision, leaseGrace, acceptsPartial);
            return ClusterRestore.restore(source, config, wanted, progress);
        } catch (StartException failure) {
            throw CommandLineFailure.failed(String.valueOf(failure.getMessage()), failure);
        }
    }

    private static ObjectNode json(ClusterRestore.Result result, ServerConfig config) {
        var json =
                OutputJson.object()
                        .put("revision", result.revision())
                        .put("time", Objects.toString(result.time(), null))
                        .put("keys", result.summary().keys())
                        .put("leases", result.summary().leases())
                        .put("users", result.summary().users())
                        .put("data_dir", config.node().dataDirectory().toString())
                        .put("partial", result.isPartial());
        result.missing().forEach(json.putArray("missing")::add);
        Stream.concat(result.warnings().stream(), result.summary().flaws().stream())
                .forEach(json.putArray("warnings")::add);
        return json;
    }

    private static String text(ClusterRestore.Result result, ServerConfig config) {
        return """
        restored %srevision %d%s into %s: %,d keys, %,d leases, %,d users
        If the member runs as another user, first give it that directory with 'chown -R'.
        Next, start this member or its service with the usual options. Then start the others
        with theirs, with empty data directories and --join %s
        It serves once its former cluster is stopped and, with --expect, the others have started.
        """
                .formatted(
                        result.isPartial() ? "a part of " : "",
                        result.revision(),
                        result.time() == null ? "" : ", of " + result.time() + ",",
                        config.node().dataDirectory(),
                        result.summary().keys(),
                        result.summary().leases(),
                        result.summary().users(),
                        config.node().advertised());
    }
}
