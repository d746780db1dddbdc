package io.balsa.cli.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;

import io.balsa.cli.cluster.ClusterStatus.Report;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.FailureAdvice;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.cli.terminal.Table;
import io.balsa.client.Endpoint;
import io.balsa.client.admin.MemberStatus;
import io.balsa.client.admin.MemberStatus.DiskState;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa status`, and the same under `balsa cluster`.
@Command(
        name = "status",
        description = {
            "Shows the status of each member, and the leader's view of the cluster.",
            "Exits with 1 if a member is unreachable or there is no leader, with 3 if all are."
        })
public final class StatusCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {

            var clusterStatus =
                    client.await(
                            () -> ProgressBar.Step.of("querying all members"),
                            ClusterStatus.of(client, options.timeout()));
            command.getOut()
                    .print(
                            switch (options.output(OutputFormat.TABLE)) {
                                case SIMPLE, TABLE -> table(clusterStatus) + members(clusterStatus);
                                case JSON -> Json.text(json(clusterStatus)) + "\n";
                            });
            command.getOut().flush();
            requireHealthy(clusterStatus);
            return ExitCode.OK;
        }
    }

    static String table(ClusterStatus clusterStatus) {
        var table =
                new Table(
                        "endpoint",
                        "member",
                        "role",
                        "leader",
                        "term",
                        "commit",
                        "applied",
                        "last",
                        "ready");
        for (var report : clusterStatus.reports()) {
            switch (report) {
                case Report.Known(var endpoint, var status) -> table.row(row(endpoint, status));
                case Report.Unreachable(var endpoint, var reason) ->
                        table.row(endpoint.toString(), "-", reason, "-", "-", "-", "-", "-", "-");
            }
        }
        return table.text();
    }

    private static String[] row(Endpoint endpoint, MemberStatus status) {
        return new String[] {
            endpoint.toString(),
            Long.toString(status.self().id()),
            MembershipFormatter.role(status.role()),
            status.hasLeader() ? Long.toString(status.leaderId()) : "none",
            Long.toString(status.term()),
            Long.toString(status.commitIndex()),
            Long.toString(status.appliedIndex()),
            Long.toString(status.lastEntry().index()),
            ready(status)
        };
    }

    private static String ready(MemberStatus status) {
        var ready = status.isReady() ? "yes" : "no";
        return status.disk() == DiskState.WRITABLE
                ? ready
                : ready + ", disk " + MembershipFormatter.disk(status.disk());
    }

    private static String members(ClusterStatus clusterStatus) {
        return clusterStatus
                .leader()
                .map(leader ->
                        "%nMembers as the leader sees them:%n%n%s"
                                .formatted(
                                        MembershipFormatter.members(
                                                leader.membership(), leader.self().id())))
                .orElse("");
    }

    static ArrayNode json(ClusterStatus clusterStatus) {
        var all = Json.array();
        for (var report : clusterStatus.reports()) {
            var member = all.addObject().put("endpoint", report.endpoint().toString());
            switch (report) {
                case Report.Known(_, var status) -> {
                    member.put("member", status.self().id());
                    member.put("name", status.self().name());
                    member.put("role", MembershipFormatter.role(status.role()));
                    if (status.hasLeader()) {
                        member.put("leader", status.leaderId());
                    }
                    member.put("term", status.term())
                            .put("commit_index", status.commitIndex())
                            .put("applied_index", status.appliedIndex())
                            .put("last_index", status.lastEntry().index())
                            .put("ready", status.isReady())
                            .put("disk", MembershipFormatter.disk(status.disk()))
                            .put("version", status.version());
                    member.set("membership", MembershipFormatter.json(status.membership()));
                }
                case Report.Unreachable(_, var reason) -> member.put("unreachable", reason);
            }
        }
        return all;
    }

    /// @throws CommandLineFailure unless all members respond and one is the leader
    private static void requireHealthy(ClusterStatus clusterStatus) {
        if (clusterStatus.statuses().isEmpty()) {
            throw FailureAdvice.noResponse(
                    clusterStatus.reports().stream().map(ClusterStatus::describe).toList());
        }
        for (var report : clusterStatus.reports()) {
            if (report instanceof Report.Unreachable(var endpoint, var reason)) {
                throw CommandLineFailure.failed("%s is unreachable: %s".formatted(endpoint, reason))
                        .at(endpoint.toString())
                        .hint("Is it running, and is that its client port?");
            }
        }
        if (clusterStatus.leader().isEmpty()) {
            throw CommandLineFailure.failed("no leader: " + clusterStatus.describe())
                    .hint("A majority of the voters must be up and able to reach each other.");
        }
    }
}
