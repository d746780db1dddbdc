package io.balsa.cli.keys;

import io.balsa.cli.terminal.CommandLineFailure;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

/// The option `--limit` of a read.
final class LimitOption {
    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description = "Maximum number of keys (default: all).")
    private @Nullable Integer limit;

    /// 0 for all.
    ///
    /// @throws CommandLineFailure if the value is invalid
    int limit() {
        if (limit == null) {
            return 0;
        }
        if (limit < 1) {
            throw CommandLineFailure.usage("--limit must be at least 1, not " + limit);
        }
        return limit;
    }
}
