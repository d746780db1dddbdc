package io.balsa.cli.keys;

import io.balsa.cli.keys.PutCommand.KeyValueArguments;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.client.KeyRange;
import io.balsa.client.KvResponse;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa del KEY`.
@Command(
        name = "del",
        description = "Deletes a key, or all keys with a prefix. Exits with 1 if there was none.")
public final class DelCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "KEY", description = "The key; with --prefix, the prefix.")
    private String key = "";

    @Option(names = "--prefix", description = "Delete all keys that start with KEY.")
    private boolean isPrefix;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        if (isPrefix && key.isEmpty()) {
            throw CommandLineFailure.usage(
                    "--prefix with an empty KEY would delete all keys: specify a prefix");
        }
        var bytes = KeyValueArguments.key(key);
        var range = isPrefix ? KeyRange.startingWith(bytes) : KeyRange.of(bytes);
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var deleted = client.keys("deleting", keys -> keys.delete(range));
            command.getOut().print(text(deleted));
            command.getOut().flush();
            if (deleted.count() == 0) {
                throw KeyValueFormatter.none(key, isPrefix);
            }
            return ExitCode.OK;
        }
    }

    private String text(KvResponse.Deleted response) {
        var deleted = response.count();
        var revision = response.origin().revision();
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE -> "deleted %d %s%n".formatted(deleted, deleted == 1 ? "key" : "keys");
            case TABLE -> {
                var table = new Table("deleted", "revision");
                table.row(Long.toString(deleted), Long.toString(revision));
                yield table.text();
            }
            case JSON ->
                    Json.text(Json.object().put("deleted", deleted).put("revision", revision))
                            + "\n";
        };
    }
}
