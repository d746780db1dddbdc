package io.balsa.cli.keys;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Operation;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `balsa put KEY VALUE`.
@Command(
        name = "put",
        description = {
            "Writes a key, exactly once even if the request is retried.",
            "On failure, the exit code tells whether the write may have been applied."
        })
public final class PutCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key; must not be empty.")
    private String key = "";

    @Parameters(
            index = "1",
            paramLabel = "VALUE",
            description = "The value; - reads it from standard input.")
    private String value = "";

    @ArgGroup private LeaseChoice lease = new LeaseChoice();

    @ArgGroup(heading = ConditionOptions.HEADING)
    private @Nullable ConditionOptions condition;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    /// The lease of the key. Without an option, it has none.
    static final class LeaseChoice {
        @Option(
                names = "--lease",
                paramLabel = "ID",
                converter = LeaseIdConverter.class,
                description = "Attach the key to this lease (see 'balsa lease grant').")
        private long id;

        @Option(
                names = {"--keep-lease", "--ignore-lease"},
                description = "Keep the key's current lease.")
        private boolean isKept;
    }

    @Override
    public void run() {
        var name = Arguments.key(key);
        var bytes = Arguments.value(value);
        if (condition != null) {
            var put =
                    lease.isKept
                            ? Operation.putKeepingLease(name, bytes)
                            : Operation.put(name, bytes, lease.id);
            condition.commit(name, put, options);
            return;
        }
        var client = options.client();
        var put =
                client.keys(
                        "writing",
                        keys ->
                                lease.isKept
                                        ? keys.putKeepingLease(name, bytes)
                                        : keys.put(name, bytes, lease.id));
        var revision = put.origin().revision();
        options.print(
                OutputJson.object().put("revision", revision),
                "ok, revision %d%n".formatted(revision));
    }
}
