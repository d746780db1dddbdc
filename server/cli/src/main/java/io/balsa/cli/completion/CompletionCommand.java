package io.balsa.cli.completion;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.member.ContextFile;
import io.balsa.cli.member.GlobalOptions;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.server.main.config.Settings;

import org.jspecify.annotations.Nullable;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// `balsa completion bash|zsh`.
@Command(
        name = "completion",
        description = {
            "Prints a shell completion script for bash or zsh.",
            "It completes commands, options, keys, contexts and the settings of --set.",
            "For the current shell:",
            "  source <(balsa completion bash)",
            "To make it permanent, add that line to ~/.bashrc or ~/.zshrc."
        })
public final class CompletionCommand implements Runnable {
    enum Shell {
        BASH,
        ZSH
    }

    /// zsh runs the same script in its emulation of bash's completion, which must be loaded first.
    private static final String ZSH_FIRST = "autoload -U +X compinit && compinit\n";

    /// Calls the program where the static script has no candidates. Without standard input, the
    /// program cannot prompt for a password.
    private static final String DYNAMIC =
            """

            function _complete_balsa_fully() {
              _complete_balsa "$@"
              [[ -n "${COMPREPLY[*]}" ]] && return
              COMPREPLY=()
              local candidate
              while IFS= read -r candidate; do
                COMPREPLY+=("$(printf %q "$candidate")")
                [[ $candidate == *[/=] ]] && compopt -o nospace 2>/dev/null
              done < <("${COMP_WORDS[0]}" completion bash --line="${COMP_LINE:0:$COMP_POINT}" \\
                --replaced="${2-${COMP_WORDS[COMP_CWORD]}}" </dev/null 2>/dev/null)
              return 0
            }
            complete -F _complete_balsa_fully -o default balsa
            """;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "bash|zsh", description = "The shell to generate the script for.")
    private Shell shell = Shell.BASH;

    /// Given by the script, for the candidates of a line.
    @Option(names = "--line", hidden = true)
    private @Nullable String line;

    @Option(names = "--replaced", hidden = true)
    private String replaced = "";

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public void run() {
        var root = spec.root();
        if (line != null) {
            CompletionCandidates.of(root.commandLine(), line, replaced)
                    .forEach(candidate -> output.printText(candidate + "\n"));
            return;
        }
        var script =
                (shell == Shell.ZSH ? ZSH_FIRST : "")
                        + AutoComplete.bash(root.name(), root.commandLine())
                        + DYNAMIC;
        output.print(OutputJson.object().put("script", script), script);
    }

    /// Completes what a static script cannot know: keys, settings and contexts.
    static final class CompletionCandidates {
        /// A word of a shell, whose last quote may be open.
        private static final Pattern WORD = Pattern.compile("(\"[^\"]*\"?|'[^']*'?|\\\\.|\\S)++");

        private static final Pattern QUOTING = Pattern.compile("\"([^\"]*)\"?|'([^']*)'?|\\\\(.)");

        /// The labels of the parameters and options that take a key.
        private static final Set<String> KEY_LABELS = Set.of("KEY", "PREFIX");

        /// Marks the word under the cursor.
        private static final String CURSOR = "\0";

        private static final int KEYS_MAX = 500;
        private static final int PAGE_KEYS = 100;
        private static final Duration TIMEOUT = Duration.ofSeconds(3);

        private CompletionCandidates() {}

        /// The candidates for the last word of a line.
        ///
        /// @param line from the program's name to the cursor
        /// @param replaced the end of the last word, which the shell replaces with a candidate
        static List<String> of(CommandLine root, String line, String replaced) {
            var words =
                    WORD.matcher(line + CURSOR)
                            .results()
                            .map(word -> unquote(word.group()))
                            .toList();
            if (words.size() < 2) {
                return List.of();
            }
            var typed = words.getLast().replace(CURSOR, "");
            var kept = Math.max(0, typed.length() - unquote(replaced).length());
            var candidates =
                    switch (words.get(words.size() - 2)) {
                        case "--set" -> settings();
                        case "--context" -> ContextFile.read(System.getenv()).names();
                        default -> keys(root, words.subList(1, words.size()), typed);
                    };
            return candidates.stream()
                    .filter(candidate -> candidate.startsWith(typed))
                    .map(candidate -> candidate.substring(kept))
                    .toList();
        }

        private static String unquote(String word) {
            return QUOTING.matcher(word).replaceAll("$1$2$3");
        }

        private static List<String> settings() {
            return Settings.documented().stream().map(setting -> setting.key() + "=").toList();
        }

        /// The keys of the cluster that the line would connect to, if its last word is a key.
        private static List<String> keys(CommandLine root, List<String> arguments, String typed) {
            tolerateErrors(root);
            var parsed =
                    root.parseArgs(
                            GlobalOptions.moveAfterCommand(root, arguments).toArray(String[]::new));
            var command = parsed.asCommandLineList().getLast().getCommandSpec();
            var isKey =
                    command.args().stream()
                            .filter(argument -> KEY_LABELS.contains(argument.paramLabel()))
                            .anyMatch(argument ->
                                    argument.originalStringValues().contains(arguments.getLast()));
            for (var mixin : command.mixins().values()) {
                if (isKey && mixin.userObject() instanceof ClientCommandOptions options) {
                    try (var client =
                            CommandLineClient.open(
                                    options.connection(), options.timeout(TIMEOUT))) {
                        return children(client, Bytes.of(typed));
                    }
                }
            }
            return List.of();
        }

        private static void tolerateErrors(CommandLine command) {
            command.getCommandSpec().parser().collectErrors(true);
            command.getSubcommands().values().forEach(CompletionCandidates::tolerateErrors);
        }

        /// The keys with a prefix, each up to its next slash, like the entries of a directory.
        private static List<String> children(CommandLineClient client, Bytes prefix) {
            var children = new LinkedHashSet<String>();
            var range = KeyRange.startingWith(prefix);
            for (var pages = 0; pages < KEYS_MAX && children.size() < KEYS_MAX; pages++) {
                var query = RangeQuery.of(range).with(RangeQuery.Content.KEYS).limit(PAGE_KEYS);
                var page = client.keys("reading", keys -> keys.range(query));
                var last = prefix;
                for (var keyValue : page.keyValues()) {
                    last = child(keyValue.key(), prefix.size());
                    if (last.isText() && last.text().chars().noneMatch(Character::isISOControl)) {
                        children.add(last.text());
                    }
                }
                if (!page.more()) {
                    break;
                }
                var isDirectory = last.size() > prefix.size() && last.at(last.size() - 1) == '/';
                var next =
                        isDirectory
                                ? KeyRange.startingWith(last).end()
                                : last.concat(Bytes.of("\0"));
                range = new KeyRange(next, range.end());
            }
            return List.copyOf(children);
        }

        private static Bytes child(Bytes key, int prefixBytes) {
            for (var i = prefixBytes; i < key.size(); i++) {
                if (key.at(i) == '/') {
                    return key.slice(0, i + 1);
                }
            }
            return key;
        }
    }
}
