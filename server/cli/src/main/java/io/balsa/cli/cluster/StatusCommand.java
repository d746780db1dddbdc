package io.balsa.cli.cluster;

import io.balsa.cli.cluster.ClusterStatus.Report;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.member.FailureAdvice;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.Table;
import io.balsa.client.Endpoint;
import io.balsa.client.admin.MemberStatus;
import io.balsa.client.admin.MemberStatus.DiskState;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Optional;
import java.util.concurrent.Callable;

/// `balsa status`.
@Command(
        name = "status",
        description = {
            "Shows the health of the cluster, its problems, and the status of each member.",
            "Exits with 0 if the cluster is healthy, 1 if it is degraded, 4 if it does not accept"
                    + " writes, and 3 if no member responds."
        })
public final class StatusCommand implements Callable<Integer> {

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() {
        var client = options.client();
        var clusterStatus = query(client);
        while (clusterStatus.statuses().isEmpty() && client.pauseBeforeRetry()) {
            clusterStatus = query(client);
        }
        return report(client, clusterStatus);
    }

    private static ClusterStatus query(CommandLineClient client) {
        return client.await(
                "querying all members", ClusterStatus.of(client, client.connectTimeout()));
    }

    private int report(CommandLineClient client, ClusterStatus clusterStatus) {
        var verdict =
                client.await(
                        "querying the cluster's health",
                        HealthSummary.of(client, clusterStatus.responsiveEndpoints()));
        var health =
                verdict.map(own -> clusterStatus.separateClusters().map(own::with).orElse(own));
        var oldest = oldestRevision(client, clusterStatus);
        options.print(
                json(clusterStatus, health).put("oldest_revision", oldest),
                text(clusterStatus, health, oldest));
        return health.orElseThrow(() -> noResponse(clusterStatus)).exitCode();
    }

    /// 0 if no member tells.
    private static long oldestRevision(CommandLineClient client, ClusterStatus clusterStatus) {
        var members = clusterStatus.responsiveEndpoints();
        if (members.isEmpty()) {
            return 0;
        }
        var admin = client.admin().withTimeout(client.connectTimeout());
        return client.await(
                "querying the history",
                admin.oldestRevision(members.getFirst()).exceptionally(_ -> 0L));
    }

    private static CommandLineFailure noResponse(ClusterStatus clusterStatus) {
        return FailureAdvice.noResponse(
                clusterStatus.reports().stream().map(ClusterStatus::describe).toList());
    }

    private static String text(
            ClusterStatus clusterStatus, Optional<HealthSummary> health, long oldest) {
        var history =
                oldest > 1 ? "The history reaches back to revision %d.\n".formatted(oldest) : "";
        return health.map(known -> known.text() + history + "\n").orElse("")
                + table(clusterStatus)
                + members(clusterStatus);
    }

    private static ObjectNode json(ClusterStatus clusterStatus, Optional<HealthSummary> health) {
        var json = health.map(HealthSummary::json).orElseGet(OutputJson::object);
        return json.set("endpoints", endpoints(clusterStatus));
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

    private static ArrayNode endpoints(ClusterStatus clusterStatus) {
        var all = OutputJson.array();
        for (var report : clusterStatus.reports()) {
            var member = report.json();
            all.add(member);
            if (report instanceof Report.Known(_, var status)) {
                member.put("name", status.self().name())
                        .put("last_index", status.lastEntry().index())
                        .put("ready", status.isReady())
                        .put("disk", MembershipFormatter.disk(status.disk()))
                        .put("version", status.version());
                member.set("membership", MembershipFormatter.json(status.membership()));
            }
        }
        return all;
    }
}
