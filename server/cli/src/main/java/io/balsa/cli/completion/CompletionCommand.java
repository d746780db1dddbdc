package io.balsa.cli.completion;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `balsa completion bash|zsh`.
@Command(
        name = "completion",
        description = {
            "Prints a shell completion script for commands, options and their values.",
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

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "bash|zsh", description = "The shell to generate the script for.")
    private Shell shell = Shell.BASH;

    @Override
    public void run() {
        var root = spec.root();
        var script = AutoComplete.bash(root.name(), root.commandLine());
        var out = spec.commandLine().getOut();
        out.print(shell == Shell.ZSH ? ZSH_FIRST + script : script);
        out.flush();
    }
}
