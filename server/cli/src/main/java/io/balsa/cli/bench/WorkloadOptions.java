package io.balsa.cli.bench;

import io.balsa.cli.terminal.CommandLineFailure;

import picocli.CommandLine.Option;

/// The options for which requests to send.
final class WorkloadOptions {
    private static final int VALUE_BYTES_MAX = 64 << 20;

    @Option(
            names = "--keys",
            defaultValue = "10000",
            description = "Number of distinct keys (default: ${DEFAULT-VALUE}).")
    private long keys;

    @Option(
            names = "--key-bytes",
            defaultValue = "16",
            description = "Key size in bytes (default: ${DEFAULT-VALUE}).")
    private int keyBytes;

    @Option(
            names = "--value-bytes",
            defaultValue = "256",
            description = "Value size in bytes (default: ${DEFAULT-VALUE}).")
    private int valueBytes;

    @Option(
            names = "--consistency",
            defaultValue = "linearizable",
            description = "For get: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Consistency consistency = Consistency.LINEARIZABLE;

    @Option(
            names = "--no-fill",
            description = "For get: read existing keys, instead of writing all keys first.")
    private boolean noFill;

    /// @throws CommandLineFailure if the keys do not fit; the message says why
    KeySpace space() {
        return new KeySpace(keyBytes, keys);
    }

    int valueBytes() {
        if (valueBytes < 0 || valueBytes > VALUE_BYTES_MAX) {
            throw CommandLineFailure.usage(
                    "--value-bytes must be 0 to %d".formatted(VALUE_BYTES_MAX));
        }
        return valueBytes;
    }

    boolean serializable() {
        return consistency == Consistency.SERIALIZABLE;
    }

    boolean fill() {
        return !noFill;
    }
}
