package io.balsa.cli.keys;

import io.balsa.cli.keys.KeyValueFormatter.Part;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa history KEY`.
@Command(
        name = "history",
        description = {
            "Shows the changes of a key since the last compaction, newest first.",
            "Prints one tab-separated revision and value per line; a deletion has no value.",
            "Exits with 1 if there are none."
        })
public final class HistoryCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description = "Maximum number of changes (default and upper limit: 1,000).")
    private int limit = 1_000;

    @Mixin private ConsistencyOption consistency = new ConsistencyOption();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var bytes = KeyValueArguments.key(key);
        if (limit < 1) {
            throw CommandLineFailure.usage("--limit must be at least 1, not " + limit);
        }
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var history =
                    client.read(
                            consistency.consistency(),
                            keys -> keys.history(bytes, limit, consistency.consistency()));
            command.getOut().print(text(history));
            command.getOut().flush();
            if (history.changes().isEmpty()) {
                throw KeyValueFormatter.none(key, false);
            }
            if (history.more() && options.output(OutputFormat.SIMPLE) != OutputFormat.JSON) {
                command.getErr().println("and earlier ones: raise --limit (1,000 at most)");
            }
            return ExitCode.OK;
        }
    }

    private String text(KvResponse.History history) {
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE -> {
                var text = new StringBuilder();
                for (var change : history.changes()) {
                    text.append(change.modRevision())
                            .append('\t')
                            .append(isDelete(change) ? "" : PrintableBytes.text(change.value()))
                            .append('\n');
                }
                yield text.toString();
            }
            case TABLE -> {
                var table = new Table("revision", "value", "version");
                for (var change : history.changes()) {
                    table.row(
                            Long.toString(change.modRevision()),
                            isDelete(change) ? "-" : PrintableBytes.text(change.value()),
                            isDelete(change) ? "deleted" : Long.toString(change.version()));
                }
                yield table.text();
            }
            case JSON -> json(history);
        };
    }

    private static String json(KvResponse.History history) {
        var json = Json.object();
        json.put("revision", history.origin().revision());
        json.put("more", history.more());
        var changes = json.putArray("changes");
        for (var change : history.changes()) {
            var each = changes.addObject().put("type", isDelete(change) ? "delete" : "put");
            if (isDelete(change)) {
                PrintableBytes.put(each, "key", change.key());
                each.put("mod_revision", change.modRevision());
            } else {
                KeyValueFormatter.put(each, change, Part.KEY_VALUE);
            }
        }
        return Json.text(json) + "\n";
    }

    private static boolean isDelete(KeyValue change) {
        return change.version() == 0;
    }
}
