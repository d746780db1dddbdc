package io.balsa.cli.lock;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.Callable;

/// `balsa lock NAME -- COMMAND`.
@Command(
        name = "lock",
        description = {
            "Runs a command while holding a lock, and exits with the command's exit code.",
            "The lock is exclusive and granted in FIFO order.",
            "Interoperates with 'etcdctl lock'.",
            "",
            "The command gets a fencing token in BALSA_FENCING_TOKEN that is higher than that of",
            "any previous holder. The protected resource should reject lower tokens.",
            "If the lock is lost, the command and its descendants are terminated.",
            "Without a command, the lock is held until Ctrl-C."
        })
public final class LockCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    private String name = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "The command with its arguments. Put -- before it.")
    private List<String> command = List.of();

    @Mixin private LockOptions options = new LockOptions();

    @Override
    public Integer call() throws InterruptedException {
        return new CommandUnderLock(name, "", command, options).run(spec.commandLine(), "holds");
    }
}
