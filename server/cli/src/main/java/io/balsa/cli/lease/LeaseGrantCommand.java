package io.balsa.cli.lease;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.Table;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.time.Duration;
import java.util.concurrent.Callable;

/// `balsa lease grant TTL`.
@Command(
        name = "grant",
        description = {
            "Grants a lease and prints its id.",
            "It expires after TTL unless 'balsa lease keep-alive' renews it."
        })
final class LeaseGrantCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "TTL",
            converter = Ttl.class,
            description = {
                "Time to live, in seconds or with a unit, such as 1500ms or 2m.",
                "The minimum that is granted is 1.5 election timeouts."
            })
    private Duration ttl = Duration.ZERO;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        if (!ttl.isPositive()) {
            throw CommandLineFailure.usage("TTL must be at least 1ms");
        }
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var granted = client.leases("granting", leases -> leases.grant(ttl));
            command.getOut().print(text(granted.id(), granted.ttl().toMillis()));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }

    private String text(long lease, long ttlMillis) {
        var id = LeaseIdConverter.text(lease);
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE -> "lease %s granted with TTL(%s)%n".formatted(id, Ttl.text(ttlMillis));
            case TABLE -> {
                var table = new Table("lease", "ttl");
                table.row(id, Ttl.text(ttlMillis));
                yield table.text();
            }
            case JSON -> Json.text(Json.object().put("lease", id).put("ttl_ms", ttlMillis)) + "\n";
        };
    }
}
