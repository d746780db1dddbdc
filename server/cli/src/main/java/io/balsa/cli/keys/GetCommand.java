package io.balsa.cli.keys;

import io.balsa.cli.keys.KeyValueFormatter.Part;
import io.balsa.cli.keys.PutCommand.KeyValueArguments;
import io.balsa.cli.keys.RangeCommand.ConsistencyOption;
import io.balsa.cli.keys.RangeCommand.LimitOption;
import io.balsa.cli.keys.RangeCommand.RevisionOption;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
import io.balsa.client.KvResponse;
import io.balsa.client.RangeQuery;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa get KEY`.
@Command(
        name = "get",
        description = {
            "Reads a key, or all keys with a prefix. Exits with 1 if there is none.",
            "Prints the value; with --prefix, one tab-separated key and value per line."
        })
public final class GetCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "KEY", description = "The key; with --prefix, the prefix.")
    private String key = "";

    @Option(names = "--prefix", description = "Read all keys that start with KEY, in order.")
    private boolean isPrefix;

    @Option(
            names = "--raw",
            description = "Print only the raw bytes of the value, without a newline.")
    private boolean isRaw;

    @Mixin private LimitOption limit = new LimitOption();

    @Mixin private RevisionOption revision = new RevisionOption();

    @Mixin private ConsistencyOption consistency = new ConsistencyOption();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        if (isRaw && (isPrefix || options.output(OutputFormat.SIMPLE) != OutputFormat.SIMPLE)) {
            throw CommandLineFailure.usage(
                    "--raw is for the value of one key: omit --prefix and -o");
        }
        var bytes = isPrefix ? KeyValueArguments.text("KEY", key) : KeyValueArguments.key(key);
        var query =
                RangeQuery.of(isPrefix ? KeyRange.startingWith(bytes) : KeyRange.of(bytes))
                        .limit(limit.limit())
                        .at(revision.revision())
                        .with(consistency.consistency());
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var page = client.read(query.consistency(), keys -> keys.range(query));
            print(page, command);
            if (page.count() == 0) {
                throw KeyValueFormatter.none(key, isPrefix);
            }
            return ExitCode.OK;
        }
    }

    private void print(KvResponse.Page page, CommandLine command) {
        var output = options.output(OutputFormat.SIMPLE);
        if (isRaw) {
            page.keyValues().forEach(keyValue -> write(keyValue.value()));
            return;
        }
        command.getOut()
                .print(
                        KeyValueFormatter.text(
                                page, output, isPrefix ? Part.KEY_VALUE : Part.VALUE));
        command.getOut().flush();
        KeyValueFormatter.explain(page, output, command.getErr());
    }

    /// Bypasses the text writer, because the value is binary.
    private static void write(Bytes value) {
        System.out.writeBytes(value.toArray());
        System.out.flush();
    }
}
