package io.balsa.cli.lease;

import io.balsa.cli.keys.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.client.LeaseStatus;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/// `balsa lease timetolive ID`.
@Command(
        name = "timetolive",
        description = {
            "Shows the granted and the remaining TTL of a lease.",
            "Exits with 1 if the lease does not exist."
        })
final class TimeToLiveCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "ID",
            converter = LeaseIdConverter.class,
            description = "The lease id.")
    private long id;

    @Option(names = "--keys", description = "Also list the keys attached to the lease.")
    private boolean areKeysWanted;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var lease =
                    client.leases("reading", leases -> leases.status(id, areKeysWanted))
                            .orElseThrow(() ->
                                    CommandLineFailure.notFound(
                                            "lease %s not found: expired or revoked"
                                                    .formatted(LeaseIdConverter.text(id))));
            command.getOut().print(text(lease));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }

    private String text(LeaseStatus lease) {
        var name = LeaseIdConverter.text(id);
        var ttl = Ttl.text(lease.ttl().toMillis());
        var remaining = Ttl.text(lease.remaining().toMillis());
        var keys = lease.keys().stream().map(PrintableBytes::text).collect(Collectors.joining(" "));
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE ->
                    "lease %s granted with TTL(%s), remaining(%s)%s%n"
                            .formatted(
                                    name,
                                    ttl,
                                    remaining,
                                    areKeysWanted ? ", attached keys([%s])".formatted(keys) : "");
            case TABLE -> {
                var table = new Table("lease", "ttl", "remaining", "keys");
                table.row(name, ttl, remaining, areKeysWanted ? keys : "-");
                yield table.text();
            }
            case JSON -> json(name, lease);
        };
    }

    private String json(String name, LeaseStatus lease) {
        var json = Json.object().put("lease", name);
        json.put("ttl_ms", lease.ttl().toMillis())
                .put("remaining_ms", lease.remaining().toMillis());
        if (areKeysWanted) {
            var keys = json.putArray("keys");
            lease.keys().forEach(key -> PrintableBytes.put(keys.addObject(), "key", key));
        }
        return Json.text(json) + "\n";
    }
}
