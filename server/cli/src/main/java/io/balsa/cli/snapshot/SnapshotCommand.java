package io.balsa.cli.snapshot;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/// `balsa snapshot`.
@Command(
        name = "snapshot",
        description = {
            "Saves a snapshot of all keys to a file, which 'balsa restore' reads.",
            "The format is that of 'etcdctl snapshot save', so etcd can restore it too."
        })
public final class SnapshotCommand {
    @Command(
            name = "save",
            description = {
                "Saves a snapshot of all keys and their history from a running cluster.",
                "The file appears only after it has been verified and fsynced."
            })
    void save(
            @Parameters(paramLabel = "FILE", description = "The snapshot file to create.")
                    Path file,
            @Option(
                            names = "--stale",
                            description =
                                    "Save what a member has even without a quorum. The snapshot"
                                            + " may then lack acknowledged writes.")
                    boolean isStale,
            @Mixin ClientCommandOptions options) {
        var output = options.output();
        var client = options.client();
        try {
            SnapshotSummary.save(file, out -> receive(client, isStale, out), output.err())
                    .print(output);
        } catch (IOException failure) {
            throw SnapshotSummary.failure("cannot save " + file, failure);
        }
    }

    private static void receive(CommandLineClient client, boolean isStale, OutputStream out) {
        var member = client.awaitCluster();
        var download =
                isStale
                        ? client.admin().downloadStaleSnapshot(member, out)
                        : client.admin().downloadSnapshot(member, out);
        client.await(
                () ->
                        download.bytes() == 0
                                ? ProgressBar.Step.of("the member is sorting its keys")
                                : ProgressBar.Step.of(
                                        "saving", download.receivedBytes(), download.bytes()),
                download.end());
    }

    @Command(name = "status", description = "Verifies a snapshot file and summarizes its contents.")
    void status(
            @Parameters(paramLabel = "FILE", description = "A saved snapshot.") Path file,
            @Mixin ChecksumOption hashCheck,
            @Mixin OutputOption output) {
        try {
            SnapshotSummary.read(file, hashCheck.checksum(), output.err()).print(output);
        } catch (IOException failure) {
            throw SnapshotSummary.failure("cannot read " + file, failure);
        }
    }

    /// `--skip-hash-check`, named as in etcdutl.
    public static final class ChecksumOption {
        @Option(
                names = "--skip-hash-check",
                description = {
                    "Accept a file without a checksum: a copy of etcd's member/snap/db.",
                    "A file that has a checksum is still verified."
                })
        private boolean isOptional;

        /// For picocli.
        public ChecksumOption() {}

        public Checksum checksum() {
            return isOptional ? Checksum.OPTIONAL : Checksum.REQUIRED;
        }
    }
}
