package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.client.admin.MemberStatus;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.Comparator;
import java.util.concurrent.Callable;

/// `balsa cluster transfer`.
@Command(
        name = "transfer",
        description = "Transfers leadership to the given voter, or to the most up-to-date one.")
public final class TransferCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(arity = "0..1", paramLabel = MemberIds.LABEL, description = "The new leader.")
    private @Nullable String member;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var to = member == null ? 0 : MemberIds.of(client, member);
            MembershipChangeChecks.transfer(
                    client, MembershipChangeChecks.poll(client, options.timeout()), to);
            var transfer =
                    client.admin(
                            "transferring leadership",
                            admin -> to == 0 ? admin.transfer() : admin.transfer(to));
            var leader =
                    transfer.leader().isPresent()
                            ? transfer.leader().get().id()
                            : leader(
                                    MembershipChangeChecks.poll(
                                            client, options.timeout(), transfer.term()));
            command.getOut().print(text(leader, transfer.term()));
            command.getOut().flush();
            return ExitCode.OK;
        }
    }

    /// The former leader knows that it has stepped down, but not always who replaced it.
    private static long leader(ClusterStatus clusterStatus) {
        return clusterStatus.statuses().stream()
                .filter(MemberStatus::hasLeader)
                .max(Comparator.comparingLong(MemberStatus::term))
                .map(status -> status.leaderId())
                .orElse(0L);
    }

    private String text(long leader, long term) {
        return switch (options.output(OutputFormat.SIMPLE)) {
            case SIMPLE -> "member %d is the leader, term %d%n".formatted(leader, term);
            case TABLE -> {
                var table = new Table("leader", "term");
                table.row(Long.toString(leader), Long.toString(term));
                yield table.text();
            }
            case JSON -> Json.text(Json.object().put("leader", leader).put("term", term)) + "\n";
        };
    }
}
