package io.balsa.cli.cluster;

import static java.util.Comparator.comparing;

import io.balsa.base.text.PrintableText;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Endpoint;
import io.balsa.client.admin.ClusterHealth;
import io.balsa.client.admin.ClusterHealth.Status;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The cluster's verdict on its health, as text, as JSON and as an exit code.
record HealthSummary(ClusterHealth health) {
    /// How long to wait for a member that has just responded to another request.
    private static final int TIMEOUT_SECONDS = 5;

    /// The verdict of the latest leader that any of the members follows, or else the view of the
    /// member that sees the fewest problems. Empty if none responds.
    static CompletableFuture<Optional<HealthSummary>> of(
            CommandLineClient client, List<Endpoint> members) {
        var admin = client.admin().withTimeout(Duration.ofSeconds(TIMEOUT_SECONDS));
        var pending =
                members.stream()
                        .map(member ->
                                admin.health(member)
                                        .thenApply(Optional::of)
                                        .exceptionally(_ -> Optional.empty()))
                        .toList();
        return CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new))
                .thenApply(
                        _ -> best(pending.stream().flatMap(each -> each.join().stream()).toList()));
    }

    /// Of equal verdicts, the first.
    static Optional<HealthSummary> best(List<ClusterHealth> verdicts) {
        return verdicts.stream()
                .max(
                        comparing((ClusterHealth each) -> each.leader() != 0)
                                .thenComparingLong(each -> each.leader() == 0 ? 0 : each.term())
                                .thenComparing(ClusterHealth::isFromLeader)
                                .thenComparing(HealthSummary::isOfMember)
                                .thenComparingInt(
                                        each -> each.leader() == 0 ? -each.problems().size() : 0))
                .map(HealthSummary::new);
    }

    private static boolean isOfMember(ClusterHealth health) {
        return health.problems().stream().noneMatch(each -> each.kind().equals("NOT_A_MEMBER"));
    }

    /// With a problem that only this client can see.
    HealthSummary with(ClusterHealth.Problem problem) {
        var problems = new ArrayList<>(health.problems());
        problems.addFirst(problem);
        return new HealthSummary(
                new ClusterHealth(
                        health.status() == Status.HEALTHY ? Status.DEGRADED : health.status(),
                        health.failuresTolerated(),
                        problems,
                        health.computedBy(),
                        health.leader(),
                        health.term(),
                        health.quotaUsedBytes(),
                        health.quotaBytes(),
                        health.backup()));
    }

    int exitCode() {
        return switch (health.status()) {
            case HEALTHY -> ExitCode.OK;
            case DEGRADED, UNKNOWN -> ExitCode.FAILED;
            case UNAVAILABLE -> ExitCode.UNAVAILABLE;
        };
    }

    String text() {
        var text = new StringBuilder(headline()).append('\n');
        for (var problem : health.problems()) {
            text.append("  - ").append(PrintableText.of(problem.description())).append('\n');
            text.append("    ").append(PrintableText.of(problem.remedy())).append('\n');
        }
        health.backup()
                .ifPresent(backup ->
                        text.append(
                                ("The backup restores revision %d, of %d s ago. It"
                                                + " was verified since %s, in timeline %s.\n")
                                        .formatted(
                                                backup.revision(),
                                                backup.age().toSeconds(),
                                                backup.checked(),
                                                PrintableText.of(backup.timeline()))));
        return text.toString();
    }

    private String headline() {
        var status = health.status().name().toLowerCase(Locale.ROOT);
        if (health.leader() == 0) {
            return "The cluster is %s, as far as member %d knows."
                    .formatted(status, health.computedBy());
        }
        var failures =
                switch (health.failuresTolerated()) {
                    case 0 -> "no member failure";
                    case 1 -> "1 member failure";
                    default -> health.failuresTolerated() + " member failures";
                };
        return "The cluster is %s. It tolerates %s.".formatted(status, failures);
    }

    ObjectNode json() {
        var json =
                OutputJson.object()
                        .put("status", health.status().name())
                        .put("failures_tolerated", health.failuresTolerated())
                        .put("computed_by", health.computedBy())
                        .put("leader", health.leader())
                        .put("quota_used_bytes", health.quotaUsedBytes())
                        .put("quota_bytes", health.quotaBytes());
        health.backup()
                .ifPresent(backup ->
                        json.put("backup_age_seconds", backup.age().toSeconds())
                                .put("backup_revision", backup.revision())
                                .put("backup_checked", backup.checked().toString())
                                .put("backup_timeline", backup.timeline()));
        var problems = json.putArray("problems");
        for (var problem : health.problems()) {
            problems.addObject()
                    .put("kind", problem.kind())
                    .put("member", problem.member())
                    .put("description", problem.description())
                    .put("remedy", problem.remedy());
        }
        return json;
    }
}
