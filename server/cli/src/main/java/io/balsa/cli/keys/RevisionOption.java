package io.balsa.cli.keys;

import io.balsa.cli.terminal.CommandLineFailure;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

/// The option `--revision` of a read.
final class RevisionOption {
    @Option(
            names = "--revision",
            paramLabel = "REVISION",
            description = "Read at this revision (default: the latest).")
    private @Nullable Long revision;

    /// The chosen revision; 0 for the latest.
    ///
    /// @throws CommandLineFailure if the value is invalid
    long revision() {
        if (revision == null) {
            return 0;
        }
        if (revision < 1) {
            throw CommandLineFailure.usage("--revision must be at least 1, not " + revision);
        }
        return revision;
    }
}
