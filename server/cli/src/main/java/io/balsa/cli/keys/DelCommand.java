package io.balsa.cli.keys;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Operation;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `balsa del KEY`.
@Command(
        name = "del",
        description = "Deletes a key, or all keys with a prefix. Exits with 1 if there was none.")
public final class DelCommand implements Runnable {
    @Parameters(paramLabel = "KEY", description = "The key; with --prefix, the prefix.")
    private String key = "";

    @Option(names = "--prefix", description = "Delete all keys that start with KEY.")
    private boolean isPrefix;

    @ArgGroup(heading = ConditionOptions.HEADING)
    private @Nullable ConditionOptions condition;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public void run() {
        if (isPrefix && key.isEmpty()) {
            throw CommandLineFailure.usage(
                    "--prefix with an empty KEY would delete all keys: specify a prefix");
        }
        var range = Arguments.keys(key, isPrefix);
        if (condition != null && isPrefix) {
            throw CommandLineFailure.usage(
                    "a condition is for one key: omit --prefix, or use 'balsa txn'");
        }
        if (condition != null) {
            condition.commit(range.first(), Operation.delete(range), options);
            return;
        }
        var client = options.client();
        var deleted = client.keys("deleting", keys -> keys.delete(range));
        var count = deleted.count();
        options.print(
                OutputJson.object()
                        .put("deleted", count)
                        .put("revision", deleted.origin().revision()),
                "deleted %d %s%n".formatted(count, count == 1 ? "key" : "keys"));
        if (count == 0) {
            throw KeyValueFormatter.none(key, isPrefix);
        }
    }
}
