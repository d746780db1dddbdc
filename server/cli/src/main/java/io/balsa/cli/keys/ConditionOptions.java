package io.balsa.cli.keys;

import io.balsa.cli.keys.KeyValueFormatter.Part;
import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Bytes;
import io.balsa.client.Condition;
import io.balsa.client.Condition.Attribute;
import io.balsa.client.Condition.Relation;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.Transaction;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

/// The condition that makes `put` or `del` a compare-and-set. The options exclude each other.
final class ConditionOptions {
    static final String HEADING = "Only if a condition holds; otherwise it exits with 1:%n";

    static final CommandLineFailure.Details COMPARE_FAILED =
            new CommandLineFailure.Details("compare_failed", null, "", false);

    @Option(names = "--if-absent", description = "The key does not exist.")
    private boolean isAbsent;

    @Option(
            names = "--if-version",
            paramLabel = "COUNT",
            description = "The key has this version (see 'balsa get -o table').")
    private @Nullable Long version;

    @Option(
            names = "--if-revision",
            paramLabel = "REVISION",
            description = "The key was last modified at this revision.")
    private @Nullable Long revision;

    @Option(names = "--if-value", paramLabel = "TEXT", description = "The key has this value.")
    private @Nullable String value;

    @Option(
            names = "--if-lock-held",
            description = {
                "The lock under which 'balsa lock' or 'balsa elect' runs this command is still",
                "held (BALSA_LOCK_KEY, BALSA_FENCING_TOKEN)."
            })
    private boolean isLockHeld;

    private Condition expected(Bytes key) {
        if (isLockHeld) {
            return lockHeld();
        }
        if (version != null) {
            return Condition.compare(
                    KeyRange.of(key),
                    Attribute.VERSION,
                    Relation.EQUAL,
                    Arguments.atLeastOne("--if-version", version));
        }
        if (revision != null) {
            return Condition.unchangedSince(key, Arguments.atLeastOne("--if-revision", revision));
        }
        return isAbsent || value == null
                ? Condition.absent(key)
                : Condition.value(key, Bytes.of(value));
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
                KeyRange.of(key), Attribute.CREATE_REVISION, Relation.EQUAL, Long.parseLong(token));
    }

    /// Makes a change of `key` if the condition holds, and prints the result.
    ///
    /// @throws CommandLineFailure if it does not hold
    void commit(Bytes key, Operation change, ClientCommandOptions options) {
        var transaction =
                Transaction.when(expected(key))
                        .then(change)
                        .otherwise(Operation.range(RangeQuery.of(KeyRange.of(key))));
        var client = options.client();
        var result = client.keys("writing", keys -> keys.commit(transaction));
        var written = result.origin().revision();
        var json =
                OutputJson.object().put("succeeded", result.succeeded()).put("revision", written);
        if (result.succeeded()) {
            options.print(json, "ok, revision %d%n".formatted(written));
            return;
        }
        var actual = result.page(0).first().orElse(null);
        if (actual != null) {
            KeyValueFormatter.put(json.putObject("actual"), actual, Part.KEY_VALUE);
        }
        options.print(json, "");
        throw CommandLineFailure.of(
                ExitCode.FAILED, "not written: " + mismatch(key, actual), COMPARE_FAILED, null);
    }

    private String mismatch(Bytes key, @Nullable KeyValue actual) {
        if (isLockHeld) {
            return "the lock is no longer held with fencing token "
                    + System.getenv("BALSA_FENCING_TOKEN");
        }
        return actual == null
                ? "key '%s' not found".formatted(key.text())
                : "'%s' is '%s', version %d, last written at revision %d"
                        .formatted(
                                key.text(),
                                PrintableBytes.text(actual.value()),
                                actual.version(),
                                actual.modRevision());
    }
}
