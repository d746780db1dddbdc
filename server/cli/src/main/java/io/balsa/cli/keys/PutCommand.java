package io.balsa.cli.keys;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Bytes;
import io.balsa.client.Operation;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;

/// `balsa put KEY VALUE`.
@Command(
        name = "put",
        description = {
            "Writes a key, exactly once even if the request is retried.",
            "On failure, the exit code tells whether the write may have been applied."
        })
public final class PutCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key; must not be empty.")
    private String key = "";

    @Parameters(index = "1", paramLabel = "VALUE", description = KeyValueArguments.DESCRIPTION)
    private String value = "";

    @ArgGroup private LeaseChoice lease = new LeaseChoice();

    @ArgGroup(heading = ConditionOptions.HEADING)
    private @Nullable ConditionOptions condition;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    /// The lease of the key. Without an option, it has none.
    static final class LeaseChoice {
        @Option(
                names = "--lease",
                paramLabel = "ID",
                converter = LeaseIdConverter.class,
                description = "Attach the key to this lease (see 'balsa lease grant').")
        private long id;

        @Option(
                names = {"--keep-lease", "--ignore-lease"},
                description = "Keep the key's current lease.")
        private boolean isKept;
    }

    @Override
    public void run() {
        var name = KeyValueArguments.key(key);
        var bytes = KeyValueArguments.value(value);
        if (condition != null) {
            var put =
                    lease.isKept
                            ? Operation.putKeepingLease(name, bytes)
                            : Operation.put(name, bytes, lease.id);
            condition.commit(name, put, options);
            return;
        }
        try (var client = options.openClient()) {
            var put =
                    client.keys(
                            "writing",
                            keys ->
                                    lease.isKept
                                            ? keys.putKeepingLease(name, bytes)
                                            : keys.put(name, bytes, lease.id));
            var revision = put.origin().revision();
            options.print(
                    OutputJson.object().put("revision", revision),
                    "ok, revision %d%n".formatted(revision));
        }
    }

    /// Converts key and value arguments to bytes.
    public static final class KeyValueArguments {
        static final String DESCRIPTION = "The value; - reads it from standard input.";

        /// The limit for a value from standard input. Far above what a cluster accepts by default.
        private static final int STDIN_BYTES_MAX = 64 << 20;

        private static final String STDIN = "-";

        /// The JVM substitutes this character for bytes of an argument that are invalid in the
        /// process's charset.
        private static final char LOST = '\uFFFD';

        private KeyValueArguments() {}

        /// Converts a key.
        ///
        /// @throws CommandLineFailure if the key is invalid
        public static Bytes key(String typed) {
            if (typed.isEmpty()) {
                throw CommandLineFailure.usage("KEY is empty: a key has at least one byte");
            }
            return text("KEY", typed);
        }

        /// Converts a key prefix, a range end, or a lock name.
        ///
        /// @param name the name of the option or parameter
        /// @throws CommandLineFailure if the argument is invalid in the process's charset
        public static Bytes text(String name, String typed) {
            if (typed.indexOf(LOST) >= 0) {
                throw CommandLineFailure.usage(
                                name + " is not valid in this terminal's character set")
                        .hint("Set LC_ALL=C.UTF-8, or pass the VALUE through standard input: -");
            }
            return Bytes.of(typed);
        }

        /// A value.
        ///
        /// @throws CommandLineFailure if standard input cannot be read, or is too large
        static Bytes value(String typed) {
            if (!typed.equals(STDIN)) {
                return text("VALUE", typed);
            }
            try {
                var bytes = System.in.readNBytes(STDIN_BYTES_MAX + 1);
                if (bytes.length > STDIN_BYTES_MAX) {
                    throw CommandLineFailure.usage(
                            "standard input is larger than %d bytes".formatted(STDIN_BYTES_MAX));
                }
                return Bytes.copyOf(bytes);
            } catch (IOException failure) {
                throw CommandLineFailure.failed(
                        "cannot read standard input: " + failure.getMessage(), failure);
            }
        }
    }
}
