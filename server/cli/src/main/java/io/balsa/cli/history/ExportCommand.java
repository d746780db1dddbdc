package io.balsa.cli.history;

import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.PointInTime;
import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `balsa export PREFIX`.
@Command(
        name = "export",
        description = {
            "Prints the keys with a prefix as JSON lines, for 'balsa import'.",
            "Each line has key and value, or key_base64 or value_base64 for binary data.",
            "All keys are read at one revision."
        })
public final class ExportCommand implements Runnable {
    @Parameters(paramLabel = "PREFIX", description = "The prefix; '' for all keys.")
    private String prefix = "";

    @Option(
            names = "--at",
            paramLabel = "AGE|TIME|REVISION",
            converter = PointInTime.Converter.class,
            description = "Export a past state: " + PointInTime.FORMS + ".")
    private @Nullable PointInTime point;

    @Option(
            names = "--leased",
            description =
                    "Include keys with a lease, such as locks. An import makes them permanent.")
    private boolean includesLeased;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public void run() {
        var bytes = Bytes.of(prefix);
        var client = options.client();
        var state = read(client, bytes);
        var range = state.keyValues();
        var exported = 0L;
        var skipped = 0L;
        while (range.hasNext()) {
            var keyValue = range.next();
            if (keyValue.lease() != 0 && !includesLeased) {
                skipped++;
                continue;
            }
            var line = OutputJson.object();
            PrintableBytes.put(line, "key", keyValue.key());
            PrintableBytes.put(line, "value", keyValue.value());
            options.output().printLine(line, line.toString());
            if (options.output().isClosed()) {
                throw CommandLineFailure.failed(
                        "cannot write to standard output: the export is incomplete");
            }
            exported++;
        }
        var omitted =
                skipped == 0
                        ? ""
                        : "; skipped for their lease: %d (see --leased)".formatted(skipped);
        options.output()
                .err()
                .printf(
                        "keys exported at revision %d: %d%s%n",
                        state.revision(), exported, omitted);
    }

    private PastKeys read(CommandLineClient client, Bytes bytes) {
        var past = point;
        if (past != null) {
            return PastKeys.inHistory(client, bytes, past)
                    .orElseThrow(() -> PastKeys.notInHistory(past));
        }
        var latest = new PagedRange(client, KeyRange.startingWith(bytes), 0);
        return new PastKeys(latest.revision(), latest);
    }
}
