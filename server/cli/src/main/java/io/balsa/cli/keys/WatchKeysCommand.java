package io.balsa.cli.keys;

import static io.balsa.cli.keys.KeyValueFormatter.PrintableBytes.text;

import io.balsa.cli.keys.KeyValueFormatter.Part;
import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.KeyChanges.Change;
import io.balsa.client.KeyValue;
import io.balsa.client.RangeQuery;
import io.balsa.client.WatchQuery;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/// `balsa watch KEY`.
@Command(
        name = "watch",
        description = {
            "Streams the changes of a key, or of all keys with a prefix.",
            "Runs until Ctrl-C. If a member fails, the watch resumes on another one.",
            "Prints tab-separated lines: put, key and value, or delete and key;",
            "-o table puts the revision first, and -o json prints one object per line."
        })
public final class WatchKeysCommand implements Callable<Integer> {
    @Parameters(paramLabel = "KEY", description = "The key; with --prefix, the prefix.")
    private String key = "";

    @Option(names = "--prefix", description = "Watch all keys that start with KEY.")
    private boolean isPrefix;

    @Option(
            names = "--revision",
            paramLabel = "NUMBER",
            description = "Start at this revision (default: the next one).")
    private long revision;

    @Option(
            names = "--current",
            description = "Print the current keys first, then every later change.")
    private boolean isCurrentWanted;

    @Option(
            names = "--previous",
            description = "Include the previous key-value (requires -o json).")
    private boolean isPreviousWanted;

    @Option(
            names = "--changes",
            paramLabel = "COUNT",
            description = "Exit after this number of changes (default: never).")
    private long changesLeft = Long.MAX_VALUE;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() throws InterruptedException {
        Arguments.atLeastOne("--revision", revision == 0 ? null : revision);
        Arguments.atLeastOne("--changes", changesLeft);
        if (isPreviousWanted && !options.output().isJson()) {
            throw CommandLineFailure.usage("--previous requires -o json");
        }
        if (isCurrentWanted && revision > 0) {
            throw CommandLineFailure.usage("--current and --revision are mutually exclusive");
        }
        var keys = Arguments.keys(key, isPrefix);
        var query = WatchQuery.of(keys).from(revision);
        var client = options.client();
        if (isCurrentWanted) {
            var now = client.keys("reading", all -> all.range(RangeQuery.of(keys)));
            if (!show(now.keyValues().stream().map(WatchKeysCommand::put).toList())) {
                return ExitCode.OK;
            }
            query = query.from(now.origin().revision() + 1);
        }
        client.watch(
                isPreviousWanted ? query.withPrevious() : query,
                changes -> show(changes.changes()));
        return ExitCode.OK;
    }

    /// The put event that produced the current key-value.
    private static Change put(KeyValue keyValue) {
        return new Change(keyValue, Optional.empty());
    }

    /// Returns whether to continue.
    private boolean show(List<Change> changes) {
        for (var change : changes) {
            if (changesLeft-- > 0) {
                options.output().printLine(json(change), line(change));
            }
        }
        return !options.output().isClosed() && changesLeft > 0;
    }

    private String line(Change change) {
        var isPut = !change.isDeletion();
        var keyValue = change.current();
        var simple =
                isPut
                        ? "put\t%s\t%s".formatted(text(keyValue.key()), text(keyValue.value()))
                        : "delete\t" + text(keyValue.key());
        return options.output().isTable() ? keyValue.modRevision() + "\t" + simple : simple;
    }

    private static ObjectNode json(Change change) {
        var isPut = !change.isDeletion();
        var keyValue = change.current();
        var json = OutputJson.object().put("revision", keyValue.modRevision());
        json.put("type", isPut ? "put" : "delete");
        if (isPut) {
            KeyValueFormatter.put(json, keyValue, Part.KEY_VALUE);
        } else {
            PrintableBytes.put(json, "key", keyValue.key());
        }
        change.previous()
                .ifPresent(previous ->
                        KeyValueFormatter.put(
                                json.putObject("previous"), previous, Part.KEY_VALUE));
        return json;
    }
}
