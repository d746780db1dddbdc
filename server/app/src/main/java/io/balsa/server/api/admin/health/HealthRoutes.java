package io.balsa.server.api.admin.health;

import static io.balsa.server.port.http.HttpMethod.GET;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.stream.Collectors.joining;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.server.api.admin.health.HealthRoutes.HealthChecks.Check;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.Json;
import io.balsa.server.api.binding.RoleNames;
import io.balsa.server.kernel.health.ClusterEvents;
import io.balsa.server.kernel.health.ReadinessProbe;
import io.balsa.server.kernel.health.ReadinessProbe.CheckResults;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;
import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// The routes for health, readiness and status.
///
/// @param showsDetails whether the body of `/health` has more than etcd's two fields
public record HealthRoutes(Kernel member, boolean showsDetails) {
    /// Adds the routes for health and readiness.
    public void addProbes(HttpApi routes) {
        var apply = member.probes().apply();
        var localRead =
                new Check(
                        "serializable_read",
                        () -> member.store().refusal() == null ? apply.problem() : readProblem());
        var counts = member.probes().results();
        var isAlive =
                new HealthChecks(
                        "livez",
                        List.of(
                                new Check("disk", member.probes().disk()::problem),
                                new Check("serializable_read", this::applyProblem)),
                        counts);
        var isReady =
                new HealthChecks(
                        "readyz",
                        List.of(
                                new Check("data_corruption", this::divergence),
                                localRead,
                                new Check("linearizable_read", this::readProblem),
                                new Check("non_learner", this::learnerProblem)),
                        counts);
        routes.onHandler(GET, "/health", this::health)
                .onHandler(GET, "/healthz", _ -> applyProblem().thenApply(HealthRoutes::healthz))
                .onHandler(GET, "/ready", this::ready)
                .on(GET, "/cluster/health", _ -> Request.immediate(this::verdict))
                .onHandler(GET, "/livez", isAlive)
                .onHandler(GET, "/livez/{check}", isAlive)
                .onHandler(GET, "/readyz", isReady)
                .onHandler(GET, "/readyz/{check}", isReady);
    }

    /// Adds the routes for the status and the events, and starts to record those.
    public void addStatus(HttpApi routes) {
        var events =
                ClusterEvents.start(
                        member.health(), member.store(), member.compactions(), member.runtime());
        routes.on(GET, "/status", _ -> Request.immediate(this::status))
                .on(GET, "/cluster/events", _ -> Request.immediate(() -> events(events)));
    }

    private static HttpResponse healthz(Optional<String> problem) {
        return HttpResponse.text(problem.isEmpty() ? 200 : 503, problem.orElse("ok"));
    }

    private CompletionStage<Optional<String>> readProblem() {
        return member.probes()
                .readiness()
                .probe()
                .thenApply(report -> Optional.ofNullable(report.error()));
    }

    private CompletionStage<Optional<String>> divergence() {
        var others = member.store().divergedFrom();
        return completedStage(
                others.isEmpty()
                        ? Optional.empty()
                        : Optional.of("the state differs from that of members " + others));
    }

    private CompletionStage<Optional<String>> learnerProblem() {
        var state = member.store().state();
        return completedStage(
                state.membership().learners().contains(state.member())
                        ? Optional.of("this member is a learner")
                        : Optional.empty());
    }

    /// A restart does not help an apply thread that waits for the disk, or restores a snapshot.
    private CompletionStage<Optional<String>> applyProblem() {
        var _ = member.probes().disk().problem();
        return isExcused()
                ? completedStage(Optional.empty())
                : member.probes()
                        .apply()
                        .problem()
                        .thenApply(problem -> problem.filter(_ -> !isExcused()));
    }

    private boolean isExcused() {
        return member.store().isRestoring()
                || member.probes().disk().isWaiting()
                || member.store().state().disk() == DiskState.STALLED;
    }

    /// `GET /health`, as in etcd: 200 if the member works, no alarm is active and the cluster
    /// serves a linearizable read, otherwise 503. `?exclude=` names alarms to ignore, and
    /// `?serializable=true` leaves out the cluster.
    ///
    /// It is not meant for liveness probes, because a restart brings back neither a quorum nor
    /// space.
    private CompletionStage<HttpResponse> health(HttpRequest request) {
        var isLocal = request.parameter("serializable").orElse("").equals("true");
        var excluded = List.of(request.parameter("exclude").orElse("").split(","));
        return member.probes()
                .disk()
                .problem()
                .thenCombine(
                        applyProblem(),
                        (ofDisk, ofApply) -> ofDisk.or(() -> ofApply).or(() -> alarm(excluded)))
                .thenCompose(
                        own -> own.isPresent() || isLocal ? completedStage(own) : clusterProblem())
                .thenApplyAsync(this::render, request.connection().eventLoop());
    }

    private Optional<String> alarm(List<String> excluded) {
        var store = member.store();
        var isCorrupt = store.isFrozen() || !store.divergedFrom().isEmpty();
        if (isCorrupt && !excluded.contains("CORRUPT")) {
            return Optional.of("ALARM CORRUPT");
        }
        var isFull = store.isFull() || store.state().disk() == DiskState.FULL;
        if (isFull && !excluded.contains("NOSPACE")) {
            return Optional.of("ALARM NOSPACE");
        }
        return NotAMember.isRemoved(store.state())
                ? Optional.of("REMOVED FROM THE CLUSTER")
                : Optional.empty();
    }

    private CompletionStage<Optional<String>> clusterProblem() {
        if (!member.probes().leader().hasLeader()) {
            var why = member.health().whyNoLeader();
            return completedStage(
                    Optional.of("RAFT NO LEADER" + (why.isEmpty() ? "" : ": " + why)));
        }
        var refusal = member.store().refusal();
        return (refusal == null
                        ? member.store().catchUp()
                        : CompletableFuture.failedFuture(refusal))
                .handle((_, failure) ->
                        Optional.ofNullable(failure)
                                .map(cause ->
                                        "RANGE ERROR:" + FailureCauses.of(cause).getMessage()));
    }

    private HttpResponse render(Optional<String> problem) {
        return Json.response(
                problem.isEmpty() ? 200 : 503,
                body -> {
                    body.put("health", Boolean.toString(problem.isEmpty()));
                    body.put("reason", problem.orElse(""));
                    if (showsDetails) {
                        var now = member.store().state();
                        body.put("status", problem.isEmpty() ? "healthy" : "unhealthy");
                        body.put("node_id", now.member().value());
                        if (now.disk() != DiskState.WRITABLE) {
                            body.put("disk", now.disk().name().toLowerCase(Locale.ROOT));
                        }
                    }
                });
    }

    /// `GET /ready`: whether this member can serve a linearizable read now, which it tests by
    /// serving one.
    ///
    /// The status is always 200, for clients that read the body. With `?status`, it is 503 if the
    /// member is not ready, for probes that only check the status.
    private CompletionStage<HttpResponse> ready(HttpRequest request) {
        var unready = request.parameter("status").isPresent() ? 503 : 200;
        return member.probes().readiness().probe().thenApply(report -> render(report, unready));
    }

    private HttpResponse render(ReadinessProbe.Report report, int unready) {
        return Json.response(
                report.isReady() ? 200 : unready,
                body -> {
                    body.put("ready", report.isReady());
                    body.put("mode", "linearizable-read");
                    body.put("node_id", member.store().state().member().value());
                    body.putObject("details")
                            .put("probe_latency_ms", NANOSECONDS.toMillis(report.latencyNanos()))
                            .put("last_error", report.error())
                            .put("checked_at_unix_ms", report.checkedAtMillis());
                });
    }

    /// `GET /status`: the role of this member, or `Standalone` outside a cluster. Works without a
    /// leader.
    private HttpResponse status() {
        var now = member.store().state();
        var role =
                now.membershipStatus() == MembershipStatus.NOT_A_MEMBER
                        ? "Standalone"
                        : RoleNames.name(now);
        return Json.response(
                200,
                body ->
                        body.put("node_id", now.member().value())
                                .put("role", role)
                                .put("term", now.term())
                                .put("applied_index", now.appliedIndex()));
    }

    /// `GET /cluster/health`: `balsa.v1.ClusterHealth` as JSON. The status is always 200.
    private HttpResponse verdict() {
        var json =
                JsonFormat.printer()
                        .preservingProtoFieldNames()
                        .alwaysPrintFieldsWithNoPresence()
                        .omittingInsignificantWhitespace();
        try {
            return HttpResponse.json(200, json.print(member.health().verdict()));
        } catch (InvalidProtocolBufferException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// `GET /cluster/events`: the recent events that this member has observed, newest first.
    private static HttpResponse events(ClusterEvents events) {
        return Json.response(
                200,
                body -> {
                    var list = body.putArray("events");
                    for (var event : events.newest()) {
                        list.addObject()
                                .put("unix_ms", event.unixMillis())
                                .put("kind", event.kind().name())
                                .put("member", Long.toString(event.member()))
                                .put("detail", event.detail());
                    }
                });
    }

    /// `grpc.health.v1`, which reports the periodic check of [ReadinessProbe].
    public static final class GrpcHealth {
        private GrpcHealth() {}

        public static BindableService of(ReadinessProbe readiness) {
            var health = new HealthStatusManager();
            readiness.listen(isReady ->
                    health.setStatus(
                            HealthStatusManager.SERVICE_NAME_ALL_SERVICES,
                            isReady ? ServingStatus.SERVING : ServingStatus.NOT_SERVING));
            return health.getHealthService();
        }
    }

    /// Named checks with a combined result, as in etcd and Kubernetes: 200 `ok`, or 503 with a line
    /// for each check.
    ///
    /// `?verbose` always includes the lines, and `?exclude=a,b` skips checks. A route with
    /// `{check}` runs only that check.
    ///
    /// @param probe the name under which `counts` records the results
    record HealthChecks(String probe, List<Check> checks, CheckResults counts)
            implements HttpHandler {
        /// One check.
        ///
        /// @param problem supplies the failure, or empty if the check passes. Never completes
        ///   exceptionally
        record Check(String name, Supplier<CompletionStage<Optional<String>>> problem) {}

        /// The path variable that selects a single check.
        static final String CHECK = "check";

        private record Result(String name, Optional<String> problem) {
            @Override
            public String toString() {
                return problem.map(why -> "[-]%s failed: %s\n".formatted(name, why))
                        .orElse("[+]%s ok\n".formatted(name));
            }
        }

        @Override
        public CompletionStage<HttpResponse> handle(HttpRequest request) {
            var only = request.variables().get(CHECK);
            if (only != null && checks.stream().noneMatch(check -> check.name.equals(only))) {
                var names = String.join(", ", checks.stream().map(Check::name).toList());
                return completedStage(
                        HttpResponse.error(
                                404,
                                "unknown check %s; available checks: %s".formatted(only, names)));
            }
            var excluded = List.of(request.parameter("exclude").orElse("").split(","));
            CompletionStage<List<Result>> results = completedStage(new ArrayList<>());
            for (var check : checks) {
                if (only == null ? !excluded.contains(check.name) : check.name.equals(only)) {
                    results =
                            results.thenCombine(
                                    check.problem.get(),
                                    (all, problem) -> {
                                        counts.record(probe, check.name, problem.isEmpty());
                                        all.add(new Result(check.name, problem));
                                        return all;
                                    });
                }
            }
            var isVerbose = request.parameter("verbose").isPresent();
            return results.thenApply(all -> response(all, isVerbose));
        }

        private static HttpResponse response(List<Result> results, boolean isVerbose) {
            var lines = results.stream().map(Result::toString).collect(joining());
            return results.stream().allMatch(result -> result.problem.isEmpty())
                    ? HttpResponse.text(200, (isVerbose ? lines : "") + "ok\n")
                    : HttpResponse.text(503, lines);
        }
    }
}
