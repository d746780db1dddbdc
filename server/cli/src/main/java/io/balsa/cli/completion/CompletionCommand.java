package io.balsa.cli.completion;

import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;

import org.jspecify.annotations.Nullable;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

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
        output.print(Json.object().put("script", script), script);
    }
}
