package io.balsa.server.api.admin.health;

import static io.balsa.server.net.http.HttpMethod.GET;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.stream.Collectors.joining;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.server.api.admin.health.HealthRoutes.HealthChecks.Check;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.RoleNames;
import io.balsa.server.service.health.ApplyProbe;
import io.balsa.server.service.health.ClusterEvents;
import io.balsa.server.service.health.DiskProbe;
import io.balsa.server.service.health.HealthMonitor;
import io.balsa.server.service.health.LeaderPresence;
import io.balsa.server.service.health.Readiness;
import io.balsa.server.service.health.Readiness.CheckResults;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.NotAMember;
import io.balsa.server.service.store.ReplicatedStore;
import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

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

    /// `GET /cluster/events`: the recent events that this member has observed, newest first.
    public record ClusterEventsRoute(ClusterEvents events) implements HttpHandler {
        @Override
        public CompletionStage<HttpResponse> handle(HttpRequest request) {
            return completedStage(
                    Json.response(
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
                            }));
        }
    }

    /// `GET /cluster/health`: `balsa.v1.ClusterHealth` as JSON. The status is always 200.
    record ClusterHealthRoute(HealthMonitor health) implements HttpHandler {
        @Override
        public CompletionStage<HttpResponse> handle(HttpRequest request) {
            var json =
                    JsonFormat.printer()
                            .preservingProtoFieldNames()
                            .alwaysPrintFieldsWithNoPresence()
                            .omittingInsignificantWhitespace();
            try {
                return completedStage(HttpResponse.json(200, json.print(health.verdict())));
            } catch (InvalidProtocolBufferException impossible) {
                throw new UncheckedIOException(impossible);
            }
        }
    }

    /// `grpc.health.v1`, which reports the periodic check of [Readiness].
    public static final class GrpcHealth {
        private GrpcHealth() {}

        public static BindableService of(Readiness readiness) {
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

    /// `GET /health`, as in etcd: 200 if the member works, no alarm is active and the cluster
    /// serves a linearizable read, otherwise 503. `?exclude=` names alarms to ignore, and
    /// `?serializable=true` leaves out the cluster.
    ///
    /// It is not meant for liveness probes, because a restart brings back neither a quorum nor
    /// space.
    static final class HealthRoute implements HttpHandler {
        private final ReplicatedStore store;
        private final DiskProbe disk;
        private final ApplyProbe apply;
        private final LeaderPresence leader;
        private final HealthMonitor health;
        private final boolean showsDetails;

        /// @param showsDetails whether the body has more than etcd's two fields
        HealthRoute(Member member, boolean showsDetails) {
            this.store = member.store();
            this.disk = member.diskProbe();
            this.apply = member.applyProbe();
            this.leader = member.leaderPresence();
            this.health = member.health();
            this.showsDetails = showsDetails;
        }

        /// The disk's failure, if any.
        CompletionStage<Optional<String>> problem() {
            return disk.problem()
                    .thenApply(probed ->
                            store.state().disk() == DiskState.STALLED
                                    ? Optional.of(
                                            "the disk is stalled: a write to the log has"
                                                    + " not"
                                                    + " completed")
                                    : probed);
        }

        @Override
        public CompletionStage<HttpResponse> handle(HttpRequest request) {
            var isLocal = request.parameter("serializable").orElse("").equals("true");
            var excluded = List.of(request.parameter("exclude").orElse("").split(","));
            return problem()
                    .thenCombine(
                            apply.problem(),
                            (ofDisk, ofApply) -> ofDisk.or(() -> ofApply).or(() -> alarm(excluded)))
                    .thenCompose(own ->
                            own.isPresent() || isLocal ? completedStage(own) : clusterProblem())
                    .thenApplyAsync(this::render, request.connection().eventLoop());
        }

        private Optional<String> alarm(List<String> excluded) {
            if (!store.divergedFrom().isEmpty() && !excluded.contains("CORRUPT")) {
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
            if (!leader.hasLeader()) {
                var why = health.whyNoLeader();
                return completedStage(
                        Optional.of("RAFT NO LEADER" + (why.isEmpty() ? "" : ": " + why)));
            }
            return store.catchUp()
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
                            var now = store.state();
                            body.put("status", problem.isEmpty() ? "healthy" : "unhealthy");
                            body.put("node_id", now.member().value());
                            if (now.disk() != DiskState.WRITABLE) {
                                body.put("disk", now.disk().name().toLowerCase(Locale.ROOT));
                            }
                        }
                    });
        }
    }

    /// `GET /ready`: whether this member can serve a linearizable read now, which it tests by
    /// serving one.
    ///
    /// The status is always 200, for clients that read the body. With `?status`, it is 503 if the
    /// member is not ready, for probes that only check the status.
    static final class ReadyRoute implements HttpHandler {
        private final MemberId self;
        private final Readiness readiness;

        ReadyRoute(MemberId self, Readiness readiness) {
            this.self = self;
            this.readiness = readiness;
        }

        @Override
        public CompletionStage<HttpResponse> handle(HttpRequest request) {
            var unready = request.parameter("status").isPresent() ? 503 : 200;
            return readiness.probe().thenApply(report -> render(report, unready));
        }

        private HttpResponse render(Readiness.Report report, int unready) {
            return Json.response(
                    report.isReady() ? 200 : unready,
                    body -> {
                        body.put("ready", report.isReady());
                        body.put("mode", "linearizable-read");
                        body.put("node_id", self.value());
                        body.putObject("details")
                                .put(
                                        "probe_latency_ms",
                                        NANOSECONDS.toMillis(report.latencyNanos()))
                                .put("last_error", report.error())
                                .put("checked_at_unix_ms", report.checkedAtMillis());
                    });
        }
    }

    /// `GET /status`: the role of this member. Works without a leader.
    static final class StatusRoute implements HttpHandler {
        private final Supplier<RaftState> state;

        StatusRoute(Supplier<RaftState> state) {
            this.state = state;
        }

        @Override
        public CompletionStage<HttpResponse> handle(HttpRequest request) {
            var now = state.get();
            return completedStage(
                    Json.response(
                            200,
                            body ->
                                    body.put("node_id", now.member().value())
                                            .put("role", role(now))
                                            .put("term", now.term())
                                            .put("applied_index", now.appliedIndex())));
        }

        /// A member that is not in a cluster is reported as standalone.
        private static String role(RaftState state) {
            return state.membershipStatus() == MembershipStatus.NOT_A_MEMBER
                    ? "Standalone"
                    : RoleNames.name(state);
        }
    }
}
