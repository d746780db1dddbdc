package io.balsa.cli.lease;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputFormat;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa lease revoke ID`.
@Command(name = "revoke", description = "Revokes a lease and deletes its keys.")
final class LeaseRevokeCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "ID",
            converter = LeaseIdConverter.class,
            description = "The lease id.")
    private long lease;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            client.leases("revoking", leases -> leases.revoke(lease).thenApply(_ -> true));
            command.getOut().print(text());
            command.getOut().flush();
            return ExitCode.OK;
        }
    }

    private String text() {
        var id = LeaseIdConverter.text(lease);
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE, TABLE -> "lease %s revoked%n".formatted(id);
            case JSON -> Json.text(Json.object().put("lease", id)) + "\n";
        };
    }
}
