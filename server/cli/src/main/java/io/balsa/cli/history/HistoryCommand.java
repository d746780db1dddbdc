package io.balsa.cli.history;

import io.balsa.cli.keys.GetCommand.ConsistencyOption;
import io.balsa.cli.keys.KeyValueFormatter;
import io.balsa.cli.keys.KeyValueFormatter.Part;
import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.Table;
import io.balsa.client.Consistency;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse;
import io.balsa.client.RangeQuery;
import io.balsa.client.WatchQuery;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa history KEY`.
@Command(
        name = "history",
        description = {
            "Shows the changes of a key or a prefix since the last compaction, newest first.",
            "Prints tab-separated lines: revision, approximate time, put or delete, key and value.",
            "Exits with 1 if there are none."
        })
public final class HistoryCommand implements Callable<Integer> {
    private static final int LIMIT_MAX = 1_000;

    @Parameters(paramLabel = "KEY", description = "The key; with --prefix, the prefix.")
    private String key = "";

    @Option(names = "--prefix", description = "Show the changes of all keys that start with KEY.")
    private boolean isPrefix;

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description = "Maximum number of changes (default and upper limit: 1,000).")
    private int limit = LIMIT_MAX;

    @Mixin private ConsistencyOption consistency = new ConsistencyOption();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() throws InterruptedException {
        var range = Arguments.keys(key, isPrefix);
        Arguments.atLeastOne("--limit", limit);
        var level = consistency.consistency();
        if (isPrefix && level == Consistency.LOCAL) {
            throw CommandLineFailure.usage("--consistency local is for one key: omit --prefix");
        }
        var client = options.client();
        var history =
                isPrefix
                        ? new PrefixHistory(client, range).read(Math.min(limit, LIMIT_MAX))
                        : client.read(level, keys -> keys.history(range.first(), limit, level));
        print(history, ClusterTimes.of(client), Instant.now());
        if (history.changes().isEmpty()) {
            throw CommandLineFailure.notFound(
                    "'%s' has no changes since the last compaction".formatted(key));
        }
        if (history.more() && !options.output().isJson()) {
            options.output().err().println("and earlier ones: raise --limit (1,000 at most)");
        }
        return ExitCode.OK;
    }

    private void print(KvResponse.History history, ClusterTimes times, Instant now) {
        var json = OutputJson.object().put("revision", history.origin().revision());
        var changes = json.put("more", history.more()).putArray("changes");
        var table = new Table("revision", "time", "change", "key", "value");
        var lines = new StringBuilder();
        for (var change : history.changes()) {
            var created = times.of(change.modRevision(), now);
            var isDelete = change.version() == 0;
            String[] cells = {
                Long.toString(change.modRevision()),
                created.text(now),
                isDelete ? "delete" : "put",
                PrintableBytes.text(change.key()),
                PrintableBytes.text(change.value())
            };
            table.row(cells);
            lines.append(String.join("\t", List.of(cells).subList(0, isDelete ? 4 : 5)))
                    .append('\n');
            put(changes.addObject(), change, created);
        }
        options.print(json, options.output().isTable() ? table.text() : lines.toString());
    }

    private static void put(ObjectNode json, KeyValue change, ClusterTimes.Interval created) {
        if (change.version() == 0) {
            PrintableBytes.put(json.put("type", "delete"), "key", change.key());
            json.put("mod_revision", change.modRevision());
        } else {
            KeyValueFormatter.put(json.put("type", "put"), change, Part.KEY_VALUE);
        }
        if (created.after().isAfter(Instant.EPOCH)) {
            json.put("after", created.after().toString());
        }
        json.put("until", created.until().toString());
    }

    /// Reads the latest changes of a key range. A watch only goes forward, so this watches from
    /// ever earlier revisions, until it has enough changes or has reached the last compaction.
    record PrefixHistory(CommandLineClient client, KeyRange keys) {
        private static final int GROWTH = 16;

        /// The latest changes, newest first.
        KvResponse.History read(int limit) throws InterruptedException {
            var origin = client.keys("reading", all -> all.range(probe())).origin();
            var last = origin.revision();
            var oldest = 1L;
            var from = Math.max(oldest, last - (long) limit * GROWTH);
            while (true) {
                try {
                    var changes = changes(from, last, limit + 1);
                    if (changes.size() > limit || from == oldest) {
                        var shown = changes.stream().limit(limit).toList();
                        return new KvResponse.History(origin, shown, changes.size() > limit);
                    }
                    from =
                            last - from > last / GROWTH
                                    ? oldest
                                    : Math.max(oldest, last - (last - from) * GROWTH);
                } catch (CommandLineFailure failure) {
                    if (!CommandLineClient.isCausedBy(failure, FailureReason.COMPACTED)) {
                        throw failure;
                    }
                    oldest = oldestReadable(from + 1, last);
                    from = oldest;
                }
            }
        }

        private RangeQuery probe() {
            return RangeQuery.of(KeyRange.of(keys.first())).with(RangeQuery.Content.COUNT);
        }

        private Deque<KeyValue> changes(long from, long last, int countMax)
                throws InterruptedException {
            var changes = new ArrayDeque<KeyValue>();
            if (from <= last) {
                client.watchUntil(
                        WatchQuery.of(keys).from(from),
                        last,
                        change -> {
                            changes.addFirst(change.current());
                            if (changes.size() > countMax) {
                                changes.removeLast();
                            }
                        });
            }
            return changes;
        }

        private long oldestReadable(long first, long last) {
            var low = first;
            var high = last;
            while (low < high) {
                var middle = low + (high - low) / 2;
                try {
                    client.keys("reading", all -> all.range(probe().at(middle)));
                    high = middle;
                } catch (CommandLineFailure failure) {
                    if (!CommandLineClient.isCausedBy(failure, FailureReason.COMPACTED)) {
                        throw failure;
                    }
                    low = middle + 1;
                }
            }
            return low;
        }
    }
}
