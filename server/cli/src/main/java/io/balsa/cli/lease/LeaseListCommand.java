package io.balsa.cli.lease;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.client.AsyncLeases;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/// `balsa lease list`.
@Command(
        name = "list",
        description = "Lists the ids of all leases, one per line, in order of expiry.")
final class LeaseListCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var ids = client.leases("reading", AsyncLeases::list);
            command.getOut().print(text(ids.stream().map(LeaseIdConverter::text).toList()));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }

    private String text(List<String> ids) {
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE -> ids.stream().map(id -> id + "\n").collect(Collectors.joining());
            case TABLE -> {
                var table = new Table("lease");
                ids.forEach(table::row);
                yield table.text();
            }
            case JSON -> {
                var json = Json.object();
                ids.forEach(json.putArray("leases")::add);
                yield Json.text(json) + "\n";
            }
        };
    }
}
