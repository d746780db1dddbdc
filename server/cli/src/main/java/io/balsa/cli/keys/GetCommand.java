package io.balsa.cli.keys;

import io.balsa.cli.keys.KeyValueFormatter.Part;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Bytes;
import io.balsa.client.Consistency;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.client.RangeQuery.Content;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.List;

/// `balsa get KEY`.
@Command(
        name = "get",
        description = {
            "Reads a key, or a range of keys at one revision. Exits with 1 if there is none.",
            "Prints the value; for a range, one tab-separated key and value per line."
        })
public final class GetCommand implements Runnable {
    @Parameters(
            arity = "0..1",
            paramLabel = "KEY",
            description = "The key; with --prefix, the prefix (default: all keys).")
    private @Nullable String key;

    @Option(names = "--prefix", description = "Read all keys that start with KEY, in order.")
    private boolean isPrefix;

    @Option(names = "--from", paramLabel = "KEY", description = "Start of a range, inclusive.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "KEY", description = "End of a range, exclusive.")
    private @Nullable String to;

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description = "Maximum number of keys (default: all).")
    private @Nullable Integer limit;

    @Option(
            names = "--revision",
            paramLabel = "REVISION",
            description = "Read at this revision (default: the latest).")
    private @Nullable Long revision;

    @Option(names = "--keys-only", description = "Print only the keys.")
    private boolean isKeysOnly;

    @Option(names = "--count-only", description = "Print only the number of keys.")
    private boolean isCountOnly;

    @Option(
            names = "--raw",
            description = "Print only the raw bytes of the value, without a newline.")
    private boolean isRaw;

    @Mixin private ConsistencyOption consistency = new ConsistencyOption();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public void run() {
        var range = keys();
        var content = isCountOnly ? Content.COUNT : isKeysOnly ? Content.KEYS : Content.KEY_VALUES;
        var isOneValue = key != null && !isPrefix && content == Content.KEY_VALUES;
        var output = options.output();
        if (isRaw && (!isOneValue || output.isJson() || output.isTable())) {
            throw CommandLineFailure.usage(
                    "--raw is for the value of one key: omit --prefix and -o");
        }
        var query =
                RangeQuery.of(range)
                        .limit((int) Arguments.atLeastOne("--limit", limit))
                        .at(Arguments.atLeastOne("--revision", revision))
                        .with(content)
                        .with(consistency.consistency());
        var client = options.client();
        var page = client.read(query.consistency(), keys -> keys.range(query));
        if (isRaw) { // Bypasses the text writer, because the value is binary.
            page.keyValues().forEach(each -> System.out.writeBytes(each.value().toArray()));
            System.out.flush();
        } else if (isCountOnly) {
            var json = OutputJson.object().put("revision", page.origin().revision());
            output.print(json.put("count", page.count()), page.count() + "\n");
        } else {
            KeyValueFormatter.print(
                    page, isKeysOnly ? Part.KEY : isOneValue ? Part.VALUE : Part.KEY_VALUE, output);
        }
        if (page.count() == 0) {
            throw key == null
                    ? CommandLineFailure.notFound("no keys in that range")
                    : KeyValueFormatter.none(key, isPrefix);
        }
    }

    private KeyRange keys() {
        if (from == null && to == null) {
            if (key == null && !isPrefix) {
                throw CommandLineFailure.usage("specify a KEY, --prefix, --from or --to");
            }
            return Arguments.keys(key == null ? "" : key, isPrefix);
        }
        if (key != null || isPrefix) {
            throw CommandLineFailure.usage(
                    "KEY and --prefix cannot be combined with --from or --to");
        }
        var first = from == null || from.isEmpty() ? KeyRange.ALL.first() : Bytes.of(from);
        if (to == null) {
            return KeyRange.from(first);
        }
        var end = Bytes.of(to);
        if (first.compareTo(end) >= 0) {
            throw CommandLineFailure.usage(
                    "empty range: --from '%s' is not before --to '%s'".formatted(from, to));
        }
        return new KeyRange(first, end);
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
                            + " a leader",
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
}
