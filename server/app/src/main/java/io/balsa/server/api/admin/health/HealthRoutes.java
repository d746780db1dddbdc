package io.balsa.server.api.admin.health;

import static io.balsa.server.net.http.HttpMethod.GET;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.server.api.admin.health.HealthChecks.Check;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.service.health.Readiness;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// The routes for health, readiness and status.
public final class HealthRoutes {
    private HealthRoutes() {}

    /// Adds the routes for health and readiness.
    ///
    /// @param showsDetails whether the body of `/health` has more than etcd's two fields
    public static void addProbes(HttpApi routes, Member member, boolean showsDetails) {
        var store = member.store();
        var readiness = member.readiness();
        var self = store.state().member();
        var apply = member.applyProbe();
        var health = new HealthRoute(member, showsDetails);
        var localRead = new Check("serializable_read", apply::problem);
        var counts = member.checkResults();
        var isAlive =
                new HealthChecks(
                        "livez", List.of(new Check("disk", health::problem), localRead), counts);
        var isReady =
                new HealthChecks(
                        "readyz",
                        List.of(
                                new Check("data_corruption", () -> divergence(store)),
                                localRead,
                                new Check("linearizable_read", () -> readProblem(readiness)),
                                new Check("non_learner", () -> learnerProblem(store))),
                        counts);
        routes.onHandler(GET, "/health", health)
                .onHandler(GET, "/healthz", _ -> apply.problem().thenApply(HealthRoutes::healthz))
                .onHandler(GET, "/ready", new ReadyRoute(self, readiness))
                .onHandler(GET, "/cluster/health", new ClusterHealthRoute(member.health()))
                .onHandler(GET, "/livez", isAlive)
                .onHandler(GET, "/livez/{check}", isAlive)
                .onHandler(GET, "/readyz", isReady)
                .onHandler(GET, "/readyz/{check}", isReady);
    }

    private static HttpResponse healthz(Optional<String> problem) {
        return HttpResponse.text(problem.isEmpty() ? 200 : 503, problem.orElse("ok"));
    }

    private static CompletionStage<Optional<String>> readProblem(Readiness readiness) {
        return readiness.probe().thenApply(report -> Optional.ofNullable(report.error()));
    }

    private static CompletionStage<Optional<String>> divergence(ReplicatedStore store) {
        var others = store.divergedFrom();
        return completedStage(
                others.isEmpty()
                        ? Optional.empty()
                        : Optional.of("the state differs from that of members " + others));
    }

    private static CompletionStage<Optional<String>> learnerProblem(ReplicatedStore store) {
        var state = store.state();
        return completedStage(
                state.membership().learners().contains(state.member())
                        ? Optional.of("this member is a learner")
                        : Optional.empty());
    }

    /// Adds the route for the status.
    public static void addStatus(HttpApi routes, ReplicatedStore store) {
        routes.onHandler(GET, "/status", new StatusRoute(store::state));
    }
}
