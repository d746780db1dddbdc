package io.balsa.cli.cluster;

import static java.util.Comparator.comparingLong;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.Endpoint;
import io.balsa.client.admin.ClusterHealth.Problem;
import io.balsa.client.admin.Member;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.MemberStatus;
import io.balsa.client.admin.MemberStatus.Role;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The status of all members, requested at the same time.
///
/// @param reports in the order of the endpoints
record ClusterStatus(List<Report> reports) {
    /// How long to wait for the other members once one has responded.
    private static final int STRAGGLER_SECONDS = 2;

    /// The status of one member, or the reason why it is missing.
    sealed interface Report {
        Endpoint endpoint();

        record Known(Endpoint endpoint, MemberStatus status) implements Report {}

        record Unreachable(Endpoint endpoint, String reason) implements Report {}

        default ObjectNode json() {
            var json = OutputJson.object().put("endpoint", endpoint().toString());
            return switch (this) {
                case Unreachable(_, var reason) -> json.put("unreachable", reason);
                case Known(_, var status) -> {
                    json.put("member", status.self().id());
                    json.put("role", MembershipFormatter.role(status.role()));
                    if (status.hasLeader()) {
                        json.put("leader", status.leaderId());
                    }
                    yield json.put("term", status.term())
                            .put("commit_index", status.commitIndex())
                            .put("applied_index", status.appliedIndex());
                }
            };
        }
    }

    /// Never fails: a member that times out is reported as unreachable.
    static CompletableFuture<ClusterStatus> of(CommandLineClient client, Duration time) {
        var pending =
                client.endpoints().stream()
                        .map(endpoint -> report(endpoint, client.status(endpoint, time)))
                        .toList();
        for (var report : pending) {
            var _ =
                    report.thenAccept(first -> {
                        if (first instanceof Report.Known) {
                            limitWait(client.endpoints(), pending);
                        }
                    });
        }
        return CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new))
                .thenApply(_ ->
                        new ClusterStatus(pending.stream().map(CompletableFuture::join).toList()));
    }

    /// A member that is down must not delay the status of the others by the whole timeout.
    private static void limitWait(
            List<Endpoint> endpoints, List<CompletableFuture<Report>> pending) {
        for (var i = 0; i < pending.size(); i++) {
            var late =
                    new Report.Unreachable(
                            endpoints.get(i),
                            "no response within %d s of the first member's"
                                    .formatted(STRAGGLER_SECONDS));
            var _ = pending.get(i).completeOnTimeout(late, STRAGGLER_SECONDS, SECONDS);
        }
    }

    private static CompletableFuture<Report> report(
            Endpoint endpoint, CompletableFuture<MemberStatus> response) {
        return response.<Report>thenApply(status -> new Report.Known(endpoint, status))
                .exceptionally(thrown ->
                        new Report.Unreachable(
                                endpoint, CommandLineClient.reason(endpoint, thrown)));
    }

    /// Describes each member's view of the leader.
    String describe() {
        return reports.stream().map(ClusterStatus::describe).collect(Collectors.joining("; "));
    }

    /// Describes one member's view of the leader.
    static String describe(Report report) {
        return switch (report) {
            case Report.Unreachable(var endpoint, var reason) ->
                    "%s: %s".formatted(endpoint, reason);
            case Report.Known(var endpoint, var status) ->
                    status.hasLeader()
                            ? "%s reports member %d as the leader"
                                    .formatted(endpoint, status.leaderId())
                            : CommandLineClient.isNonMember(status)
                                    ? "%s does not belong to a cluster".formatted(endpoint)
                                    : "%s has no leader".formatted(endpoint);
        };
    }

    List<MemberStatus> statuses() {
        return known().map(Report.Known::status).toList();
    }

    private Stream<Report.Known> known() {
        return reports.stream()
                .filter(Report.Known.class::isInstance)
                .map(Report.Known.class::cast);
    }

    /// The endpoints that have responded, the leader's first.
    List<Endpoint> responsiveEndpoints() {
        var endpoints = new ArrayList<Endpoint>();
        for (var report : reports) {
            if (report instanceof Report.Known(var endpoint, var status)) {
                endpoints.add(status.role() == Role.LEADER ? 0 : endpoints.size(), endpoint);
            }
        }
        return endpoints;
    }

    /// Finds two endpoints that both serve requests, although the leader of one is no member for
    /// the other. No cluster can report this itself.
    Optional<Problem> separateClusters() {
        var ready = known().filter(report -> report.status().isReady()).toList();
        for (var one : ready) {
            for (var other : ready) {
                if (other.status()
                        .leader()
                        .filter(each -> isForeign(each, one.status()))
                        .isPresent()) {
                    return Optional.of(
                            new Problem(
                                    "SEPARATE_CLUSTERS",
                                    0,
                                    "The endpoints %s and %s serve separate clusters."
                                            .formatted(one.endpoint(), other.endpoint()),
                                    "Correct the endpoints, or stop the wrong cluster."));
                }
            }
        }
        return Optional.empty();
    }

    /// A leader that is removing itself has no address.
    private static boolean isForeign(MemberAddress leader, MemberStatus status) {
        return !leader.peerAddress().isEmpty()
                && status.membership().members().stream()
                        .map(Member::address)
                        .noneMatch(each ->
                                each.id() == leader.id()
                                        && each.peerAddress().equals(leader.peerAddress()));
    }

    /// The leader's status. If two members claim leadership, the higher term wins.
    Optional<MemberStatus> leader() {
        return statuses().stream()
                .filter(status -> status.role() == Role.LEADER)
                .max(comparingLong(MemberStatus::term));
    }

    /// The leader's view of a member; empty if it is not a member, or no leader responded.
    Optional<Member> member(long id) {
        return leader().flatMap(leader ->
                leader.membership().members().stream()
                        .filter(member -> member.id() == id)
                        .findFirst());
    }

    boolean isLeader(long id) {
        return leader().filter(leader -> leader.self().id() == id).isPresent();
    }
}
