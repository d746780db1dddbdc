package io.balsa.cli.keys;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.cli.terminal.Table;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa compact REVISION`.
@Command(
        name = "compact",
        description = {
            "Discards all revisions before the given one, to free space.",
            "The given revision becomes the oldest that can be read."
        })
public final class CompactCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "REVISION", description = "The first revision to keep.")
    private long revision;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        if (revision < 1) {
            throw CommandLineFailure.usage("REVISION must be at least 1, not " + revision);
        }
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var compacted = client.keys("compacting", keys -> keys.compact(revision));
            command.getOut().print(text(compacted.origin().revision()));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }

    private String text(long latest) {
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE -> "revisions from %d to %d can be read%n".formatted(revision, latest);
            case TABLE -> {
                var table = new Table("compacted", "revision");
                table.row(Long.toString(revision), Long.toString(latest));
                yield table.text();
            }
            case JSON ->
                    Json.text(Json.object().put("compacted", revision).put("revision", latest))
                            + "\n";
        };
    }
}
