package io.balsa.cli.keys;

import io.balsa.cli.keys.KeyValueFormatter.Part;
import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.keys.PutCommand.KeyValueArguments;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.client.Bytes;
import io.balsa.client.Condition;
import io.balsa.client.Condition.Attribute;
import io.balsa.client.Condition.Relation;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.Transaction;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.Optional;
import java.util.concurrent.Callable;

/// `balsa cas KEY VALUE`.
@Command(
        name = "cas",
        description = {
            "Writes a key if a condition holds (compare-and-set), exactly once.",
            "Otherwise exits with 1 and shows the current value."
        })
public final class CasCommand implements Callable<Integer> {
    static final CommandLineFailure.Details COMPARE_FAILED =
            new CommandLineFailure.Details("compare_failed", null, "", false);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "KEY", description = "The key; must not be empty.")
    private String key = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = KeyValueArguments.DESCRIPTION)
    private @Nullable String value;

    @Option(names = "--delete", description = "Delete the key instead of writing VALUE.")
    private boolean isDelete;

    @Option(
            names = "--lease",
            paramLabel = "ID",
            converter = LeaseIdConverter.class,
            description = "Attach the key to this lease (see 'balsa lease grant').")
    private long lease;

    @ArgGroup(multiplicity = "1", heading = "The condition, one of:%n")
    private ConditionChoice condition = new ConditionChoice();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    /// The condition of a compare-and-set.
    static final class ConditionChoice {
        @Option(names = "--if-absent", required = true, description = "The key does not exist.")
        private boolean isAbsent;

        @Option(
                names = "--if-version",
                required = true,
                paramLabel = "COUNT",
                description = "The key has this version (see 'balsa get -o table').")
        private @Nullable Long version;

        @Option(
                names = "--if-revision",
                required = true,
                paramLabel = "REVISION",
                description = "The key was last modified at this revision.")
        private @Nullable Long revision;

        @Option(
                names = "--if-value",
                required = true,
                paramLabel = "TEXT",
                description = "The key has this value.")
        private @Nullable String value;

        @Option(
                names = "--if-lock-held",
                required = true,
                description = {
                    "The lock under which 'balsa lock' or 'balsa elect' runs this command is still",
                    "held (BALSA_LOCK_KEY, BALSA_FENCING_TOKEN)."
                })
        private boolean isLockHeld;

        Condition expected(Bytes key) {
            if (isLockHeld) {
                return lockHeld();
            }
            if (version != null) {
                return Condition.compare(
                        KeyRange.of(key),
                        Attribute.VERSION,
                        Relation.EQUAL,
                        atLeastOne("--if-version", version));
            }
            if (revision != null) {
                return Condition.unchangedSince(key, atLeastOne("--if-revision", revision));
            }
            return isAbsent || value == null
                    ? Condition.absent(key)
                    : Condition.value(key, KeyValueArguments.text("--if-value", value));
        }

        private static Condition lockHeld() {
            var environment = System.getenv();
            var key = environment.getOrDefault("BALSA_LOCK_KEY", "");
            var token = environment.getOrDefault("BALSA_FENCING_TOKEN", "");
            if (key.isEmpty() || !token.matches("[1-9][0-9]{0,17}")) {
                throw CommandLineFailure.usage(
                        "--if-lock-held works only under 'balsa lock' or 'balsa elect':"
                                + " BALSA_LOCK_KEY and BALSA_FENCING_TOKEN are not set");
            }
            return Condition.compare(
                    KeyRange.of(key),
                    Attribute.CREATE_REVISION,
                    Relation.EQUAL,
                    Long.parseLong(token));
        }

        private static long atLeastOne(String option, long number) {
            if (number < 1) {
                throw CommandLineFailure.usage(
                        ("%s must be at least 1, not %d; use --if-absent for a key that"
                                        + " does not exist")
                                .formatted(option, number));
            }
            return number;
        }
    }

    @Override
    public Integer call() {
        var name = KeyValueArguments.key(key);
        var change =
                Transaction.when(condition.expected(name))
                        .then(update(name))
                        .otherwise(Operation.range(RangeQuery.of(KeyRange.of(name))));
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var swapped = client.keys("writing", keys -> keys.commit(change));
            command.getOut().print(text(swapped));
            command.getOut().flush();
            if (!swapped.succeeded()) {
                throw CommandLineFailure.of(
                        ExitCode.FAILED, describeMismatch(swapped), COMPARE_FAILED, null);
            }
            return ExitCode.OK;
        }
    }

    private Operation update(Bytes name) {
        if (isDelete == (value != null)) {
            throw CommandLineFailure.usage("specify either a VALUE to write or --delete");
        }
        if (isDelete && lease != 0) {
            throw CommandLineFailure.usage("--delete and --lease are mutually exclusive");
        }
        return value == null
                ? Operation.delete(KeyRange.of(name))
                : Operation.put(name, KeyValueArguments.value(value), lease);
    }

    private String text(KvResponse.Committed swapped) {
        var revision = swapped.origin().revision();
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE -> swapped.succeeded() ? "ok, revision %d%n".formatted(revision) : "";
            case TABLE -> {
                var table = new Table("key", "succeeded", "revision");
                table.row(key, Boolean.toString(swapped.succeeded()), Long.toString(revision));
                yield table.text();
            }
            case JSON -> {
                var json = Json.object().put("succeeded", swapped.succeeded());
                json.put("revision", revision);
                actual(swapped)
                        .ifPresent(keyValue ->
                                KeyValueFormatter.put(
                                        json.putObject("actual"), keyValue, Part.KEY_VALUE));
                yield Json.text(json) + "\n";
            }
        };
    }

    /// The current key-value, if the compare failed.
    private static Optional<KeyValue> actual(KvResponse.Committed swapped) {
        return swapped.succeeded() ? Optional.empty() : swapped.page(0).first();
    }

    private String describeMismatch(KvResponse.Committed swapped) {
        if (condition.isLockHeld) {
            return "not written: the lock is no longer held with fencing token %s"
                    .formatted(System.getenv("BALSA_FENCING_TOKEN"));
        }
        return actual(swapped)
                .map(this::describeMismatch)
                .orElseGet(() -> "not written: key '%s' not found".formatted(key));
    }

    private String describeMismatch(KeyValue actual) {
        return "not written: '%s' is '%s', version %d, last written at revision %d"
                .formatted(
                        key,
                        PrintableBytes.text(actual.value()),
                        actual.version(),
                        actual.modRevision());
    }
}
