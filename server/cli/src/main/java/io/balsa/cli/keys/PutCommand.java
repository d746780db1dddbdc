package io.balsa.cli.keys;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.Table;

import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa put KEY VALUE`.
@Command(
        name = "put",
        description = {
            "Writes a key, exactly once even if the request is retried.",
            "On failure, the exit code tells whether the write may have been applied."
        })
public final class PutCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "KEY", description = "The key; must not be empty.")
    private String key = "";

    @Parameters(index = "1", paramLabel = "VALUE", description = KeyValueArguments.DESCRIPTION)
    private String value = "";

    @ArgGroup private LeaseChoice lease = new LeaseChoice();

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
    public Integer call() {
        var name = KeyValueArguments.key(key);
        var bytes = KeyValueArguments.value(value);
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var put =
                    client.keys(
                            "writing",
                            keys ->
                                    lease.isKept
                                            ? keys.putKeepingLease(name, bytes)
                                            : keys.put(name, bytes, lease.id));
            command.getOut().print(text(put.origin().revision()));
            command.getOut().flush();
        }
        return ExitCode.OK;
    }

    private String text(long revision) {
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE -> "ok, revision %d%n".formatted(revision);
            case TABLE -> {
                var table = new Table("key", "revision");
                table.row(key, Long.toString(revision));
                yield table.text();
            }
            case JSON -> Json.text(Json.object().put("revision", revision)) + "\n";
        };
    }
}
