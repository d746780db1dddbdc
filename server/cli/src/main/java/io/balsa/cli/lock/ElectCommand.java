package io.balsa.cli.lock;

import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.lock.LockCommand.LockOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.concurrent.Callable;

/// `balsa elect NAME VALUE`.
@Command(
        name = "elect",
        description = {
            "Campaigns for leadership, and holds it until Ctrl-C or until a command exits.",
            "One candidate is the leader at a time. VALUE describes this candidate, for example",
            "its address. Without VALUE, prints the current leader's value.",
            "Interoperates with 'etcdctl elect'.",
            "",
            "A COMMAND runs as described in 'balsa lock --help'."
        })
public final class ElectCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the election.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "The value to publish while this process is the leader.")
    private @Nullable String value;

    @Parameters(
            index = "2..*",
            paramLabel = "COMMAND",
            description = "A command to run while leading. Put -- before it.")
    private List<String> command = List.of();

    @Mixin private LockOptions options = new LockOptions();

    @Override
    public Integer call() throws InterruptedException {
        return value == null
                ? showLeader()
                : new CommandUnderLock(name, value, command, options).run("leads");
    }

    private int showLeader() {

        var client = options.connection().client();
        var leader =
                client.recipes()
                        .election(CommandUnderLock.checked(name))
                        .leader()
                        .orElseThrow(
                                () -> CommandLineFailure.notFound("no leader in election " + name));
        var json = OutputJson.object().put("name", name);
        PrintableBytes.put(json, "key", leader.key());
        PrintableBytes.put(json, "value", leader.value());
        options.connection()
                .output()
                .printLine(
                        json.put("fencing_token", leader.createRevision()),
                        PrintableBytes.text(leader.value()));
        return ExitCode.OK;
    }
}
