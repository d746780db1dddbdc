package io.balsa.cli.keys;

import io.balsa.cli.keys.KeyValueFormatter.Part;
import io.balsa.cli.keys.PutCommand.KeyValueArguments;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.client.Consistency;
import io.balsa.client.KeyRange;
import io.balsa.client.KvResponse;
import io.balsa.client.RangeQuery;
import io.balsa.client.RangeQuery.Content;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.Callable;

/// `balsa range`.
@Command(
        name = "range",
        description = {
            "Reads a key range in order, at a single revision. The default is all keys.",
            "Prints one tab-separated key and value per line. Exits with 1 if there are none."
        })
public final class RangeCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Keys with this prefix.")
    private @Nullable String prefix;

    @Option(names = "--from", paramLabel = "KEY", description = "Start of the range, inclusive.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "KEY", description = "End of the range, exclusive.")
    private @Nullable String to;

    @Mixin private LimitOption limit = new LimitOption();

    @Option(names = "--keys-only", description = "Print only the keys.")
    private boolean isKeysOnly;

    @Option(names = "--count-only", description = "Print only the number of keys.")
    private boolean isCountOnly;

    @Mixin private RevisionOption revision = new RevisionOption();

    @Mixin private ConsistencyOption consistency = new ConsistencyOption();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var query =
                RangeQuery.of(keys())
                        .limit(limit.limit())
                        .at(revision.revision())
                        .with(content())
                        .with(consistency.consistency());
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var page = client.read(query.consistency(), keys -> keys.range(query));
            command.getOut().print(text(page));
            command.getOut().flush();
            if (page.count() == 0) {
                throw CommandLineFailure.notFound("no keys in that range");
            }
            if (!isCountOnly) {
                KeyValueFormatter.explain(
                        page, options.output(OutputFormat.SIMPLE), command.getErr());
            }
            return ExitCode.OK;
        }
    }

    private KeyRange keys() {
        if (prefix != null) {
            if (from != null || to != null) {
                throw CommandLineFailure.usage("--prefix cannot be combined with --from or --to");
            }
            return KeyRange.startingWith(KeyValueArguments.text("--prefix", prefix));
        }
        var first =
                from == null || from.isEmpty()
                        ? KeyRange.ALL.first()
                        : KeyValueArguments.text("--from", from);
        if (to == null) {
            return KeyRange.from(first);
        }
        var end = KeyValueArguments.text("--to", to);
        if (first.compareTo(end) >= 0) {
            throw CommandLineFailure.usage(
                    "empty range: --from '%s' is not before --to '%s'".formatted(from, to));
        }
        return new KeyRange(first, end);
    }

    private Content content() {
        if (isCountOnly) {
            return Content.COUNT;
        }
        return isKeysOnly ? Content.KEYS : Content.KEY_VALUES;
    }

    private String text(KvResponse.Page page) {
        var output = options.output(OutputFormat.SIMPLE);
        if (output == OutputFormat.JSON) {
            return isCountOnly
                    ? Json.text(
                                    Json.object()
                                            .put("revision", page.origin().revision())
                                            .put("count", page.count()))
                            + "\n"
                    : KeyValueFormatter.text(page, output, part());
        }
        if (isCountOnly) {
            return page.count() + "\n";
        }
        return KeyValueFormatter.text(page, output, part());
    }

    private Part part() {
        return isKeysOnly ? Part.KEY : Part.KEY_VALUE;
    }

    /// The option `--consistency` of a read.
    public static final class ConsistencyOption {
        @Option(
                names = "--consistency",
                defaultValue = "linearizable",
                completionCandidates = ConsistencyOption.Names.class,
                description = {
                    "linearizable sees every previously acknowledged write;",
                    "follower gives the same guarantee, but is served by a follower;",
                    "local reads one member's state, which may be stale, and works without"
                            + " a"
                            + " leader",
                    "(default: ${DEFAULT-VALUE})."
                })
        private Consistency consistency = Consistency.LINEARIZABLE;

        public Consistency consistency() {
            return consistency;
        }

        /// The values, for completion in the shell.
        static final class Names extends java.util.ArrayList<String> {
            private static final long serialVersionUID = 1;

            Names() {
                super(List.of("linearizable", "follower", "local"));
            }
        }
    }

    /// The option `--limit` of a read.
    static final class LimitOption {
        @Option(
                names = "--limit",
                paramLabel = "COUNT",
                description = "Maximum number of keys (default: all).")
        private @Nullable Integer limit;

        /// 0 for all.
        ///
        /// @throws CommandLineFailure if the value is invalid
        int limit() {
            if (limit == null) {
                return 0;
            }
            if (limit < 1) {
                throw CommandLineFailure.usage("--limit must be at least 1, not " + limit);
            }
            return limit;
        }
    }

    /// The option `--revision` of a read.
    static final class RevisionOption {
        @Option(
                names = "--revision",
                paramLabel = "REVISION",
                description = "Read at this revision (default: the latest).")
        private @Nullable Long revision;

        /// The chosen revision; 0 for the latest.
        ///
        /// @throws CommandLineFailure if the value is invalid
        long revision() {
            if (revision == null) {
                return 0;
            }
            if (revision < 1) {
                throw CommandLineFailure.usage("--revision must be at least 1, not " + revision);
            }
            return revision;
        }
    }
}
