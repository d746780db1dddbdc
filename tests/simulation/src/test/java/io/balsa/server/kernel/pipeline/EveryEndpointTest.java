package io.balsa.server.kernel.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.metrics.RaftCounter;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.kernel.pipeline.Probe.Outcome;
import io.balsa.server.main.FeatureList;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

/// Calls every registered RPC and route as every kind of caller, at every stage of a member's life.
///
/// What is expected is written here, not read from [Endpoints]. An endpoint that is not listed must
/// be for `root` alone.
class EveryEndpointTest {
    private static final Set<String> PUBLIC =
            names(
                    """
                    balsa.v1.AdminService/Status, balsa.v1.AdminService/Watch,
                    balsa.v1.AdminService/Health, GET /cluster/health, GET /cluster/events,
                    grpc.health.v1.Health/Check, grpc.health.v1.Health/Watch,
                    grpc.reflection.v1.ServerReflection/ServerReflectionInfo, GET /health,
                    GET /healthz, GET /ready, GET /livez, GET /livez/{check}, GET /readyz,
                    GET /readyz/{check}, GET /status, GET /state, GET /version, GET /metrics,
                    GET /metrics/recent, GET /metrics/snapshot, GET /openapi.json, GET /,
                    GET /console, GET /console/{+file}
                    """);

    private static final Set<String> BEFORE_LOGIN =
            names(
                    """
                    etcdserverpb.Auth/Authenticate, etcdserverpb.Auth/AuthStatus,
                    balsa.v1.DebugService/CollectWithPassword
                    """);

    private static final Set<String> FOR_EVERY_USER =
            names(
                    """
                    etcdserverpb.Lease/LeaseGrant, etcdserverpb.Lease/LeaseRevoke,
                    etcdserverpb.Lease/LeaseKeepAlive, etcdserverpb.Lease/LeaseTimeToLive,
                    balsa.v1.LeaseService/Grant, balsa.v1.LeaseService/Status,
                    etcdserverpb.Cluster/MemberList, etcdserverpb.Maintenance/Status,
                    etcdserverpb.Maintenance/Alarm,
                    balsa.v1.KVService/RevisionTimes, POST /console/toml
                    """);

    private static final Set<String> FOR_KEYS =
            names(
                    """
                    etcdserverpb.KV/Range, etcdserverpb.KV/RangeStream, etcdserverpb.KV/Put,
                    etcdserverpb.KV/DeleteRange, etcdserverpb.KV/Txn, etcdserverpb.Watch/Watch,
                    v3lockpb.Lock/Lock, v3lockpb.Lock/Unlock, v3electionpb.Election/Campaign,
                    v3electionpb.Election/Proclaim, v3electionpb.Election/Resign,
                    v3electionpb.Election/Leader, v3electionpb.Election/Observe,
                    balsa.v1.KVService/Execute, POST /v3/{+path}, POST /v3beta/{+path},
                    GET /kv/{key}, POST /kv/{key}, DELETE /kv/{key}, POST /kv/write, POST /kv/read,
                    POST /write, POST /read, POST /consistent_read, POST /linearizable_read,
                    POST /follower_read, POST /storage/search, POST /storage/sizes
                    """);

    /// When `root` calls these, the other calls would see another cluster. So they come last, one
    /// at a time.
    private static final List<String> DISRUPTIVE =
            List.of("balsa.v1.AdminService/RotateTokenKey", "etcdserverpb.Auth/AuthDisable");

    /// An empty member rejects these because a cluster exists, which reveals nothing.
    private static final Set<String> BOOTSTRAPPING =
            names("balsa.v1.AdminService/Init, POST /init, POST /admin/init");

    /// For `root` once there are users, but clients of etcd call them without the admin token. They
    /// do less harm than deleting all keys.
    private static final Set<String> MAINTENANCE =
            names(
                    """
                    etcdserverpb.KV/Compact, etcdserverpb.Maintenance/Hash,
                    etcdserverpb.Maintenance/HashKV, etcdserverpb.Maintenance/Defragment,
                    etcdserverpb.Lease/LeaseLeases, GET /leases, GET /audit,
                    etcdserverpb.Auth/UserGet, etcdserverpb.Auth/RoleGet
                    """);

    private static final String SECRET = "secret";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    @RegisterExtension final VirtualMembers newCluster = new VirtualMembers(2);

    private final VirtualHttpClient http = members.http();

    private static Set<String> names(String list) {
        return Set.of(list.strip().split(",\\s+"));
    }

    /// @param user empty for an anonymous caller
    private record Attempt(String endpoint, String user, String key) {
        boolean isPermitted() {
            return PUBLIC.contains(endpoint)
                    || BEFORE_LOGIN.contains(endpoint)
                    || user.equals("root")
                    || (FOR_EVERY_USER.contains(endpoint)
                            && (user.equals("ann") || user.equals("bob")))
                    || (FOR_KEYS.contains(endpoint) && user.equals("ann") && key.equals("own"));
        }
    }

    /// Writes some keys while authentication is disabled, so that the log has a time without it.
    private Map<String, String> prepare(SimulatedServer server) {
        for (var key : List.of(SECRET, SECRET + "%2F1", "own%2F1")) {
            assertThat(http.post(server, "/kv/" + key, "hidden")).startsWith("200 ");
        }
        return tokens(new Accounts(http, server).enable());
    }

    private static Map<String, String> tokens(Accounts accounts) {
        return new TreeMap<>(
                Map.of(
                        "",
                        "",
                        "forger",
                        "bnVsbA.bnVsbA.",
                        "bob",
                        accounts.token("bob"),
                        "ann",
                        accounts.token("ann"),
                        "root",
                        accounts.token("root")));
    }

    /// Makes all attempts at the same time, because without a quorum each takes a request timeout.
    private static Map<Attempt, Outcome> callAll(
            VirtualMembers members, SimulatedServer server, Map<String, String> tokens) {
        var probe = new Probe(members, server);
        var calls = new LinkedHashMap<Attempt, CompletableFuture<Outcome>>();
        var endpoints = probe.endpoints();
        assertThat(endpoints)
                .containsAll(PUBLIC)
                .containsAll(FOR_EVERY_USER)
                .containsAll(FOR_KEYS)
                .containsAll(DISRUPTIVE);
        for (var endpoint : endpoints) {
            tokens.forEach((user, token) -> {
                if (!(user.equals("root") && DISRUPTIVE.contains(endpoint))) {
                    for (var key : user.equals("ann") ? List.of(SECRET, "own") : List.of(SECRET)) {
                        calls.put(
                                new Attempt(endpoint, user, key), probe.call(endpoint, token, key));
                    }
                }
            });
        }
        var outcomes = new LinkedHashMap<Attempt, Outcome>();
        calls.forEach((attempt, call) -> outcomes.put(attempt, members.await(call)));
        for (var user : List.of("", "bob", "ann")) {
            var token = requireNonNull(tokens.get(user));
            assertThat(members.await(probe.send("GET", "/state", "", token)).body())
                    .doesNotContain("hidden");
        }
        return outcomes;
    }

    private static List<Attempt> violations(
            Map<Attempt, Outcome> outcomes, BiPredicate<Attempt, Outcome> isExpected) {
        return outcomes.keySet().stream()
                .filter(attempt -> !isExpected.test(attempt, outcomes.get(attempt)))
                .toList();
    }

    private static void admitsExactlyThePermitted(
            VirtualMembers members, SimulatedServer server, Map<String, String> tokens) {
        assertThat(
                        violations(
                                callAll(members, server, tokens),
                                (attempt, outcome) ->
                                        outcome
                                                == (attempt.isPermitted()
                                                        ? Outcome.PASSED
                                                        : Outcome.DENIED)))
                .isEmpty();
        var probe = new Probe(members, server);
        for (var endpoint : DISRUPTIVE) {
            var root = new Accounts(members.http(), server).token("root");
            assertThat(members.await(probe.call(endpoint, root, SECRET))).isEqualTo(Outcome.PASSED);
        }
    }

    /// A member that has not caught up cannot know who may do what.
    private void rejectsEveryClient(SimulatedServer server, Map<String, String> tokens) {
        var before = server.state().membership();
        assertThat(
                        violations(
                                callAll(members, server, tokens),
                                (attempt, outcome) ->
                                        PUBLIC.contains(attempt.endpoint)
                                                ? outcome != Outcome.DENIED
                                                : outcome != Outcome.PASSED
                                                        || BOOTSTRAPPING.contains(attempt.endpoint)
                                                        || attempt.endpoint.equals(
                                                                "GET /admin/metrics")))
                .isEmpty();
        assertThat(server.state().membership()).isEqualTo(before);
    }

    @Test
    void atARunningMember() {
        var servers = members.three();
        var leader = members.leader(servers);
        var tokens = prepare(leader);
        var follower = servers.get(servers.getFirst() == leader ? 1 : 0);
        members.await(() -> follower.state().appliedIndex() >= leader.state().commitIndex());

        admitsExactlyThePermitted(members, follower, tokens);
    }

    @Test
    void atAMemberWithOnlyAnAdminToken() {
        members.cluster().setAdminToken("the-admin-token-of-the-test");
        var probe = new Probe(members, members.alone());

        assertThat(probe.endpoints())
                .filteredOn(endpoint -> !new Attempt(endpoint, "ann", "own").isPermitted())
                .filteredOn(endpoint ->
                        members.await(probe.call(endpoint, "", SECRET)) != Outcome.DENIED)
                .containsExactlyInAnyOrderElementsOf(MAINTENANCE);
    }

    @Test
    void atARestoredMember() throws Exception {
        var origin = members.alone();
        prepare(origin);
        var backup = new Accounts(http, origin).backUp(members.channel(origin));
        var newHttp = newCluster.http();
        var restored = Backups.restore(newCluster, backup);

        admitsExactlyThePermitted(newCluster, restored, tokens(new Accounts(newHttp, restored)));
    }

    @Test
    void atAMemberThatRestartsWithoutAQuorum() {
        var servers = members.three();
        var tokens = prepare(servers.getFirst());
        servers.forEach(members::stopWithoutTransfer);

        servers.getFirst().start();

        rejectsEveryClient(servers.getFirst(), tokens);
    }

    @Test
    void atAJoiningMember() {
        var bootstrapper = members.alone();
        var tokens = prepare(bootstrapper);

        rejectsEveryClient(members.start(VirtualMembers.joining(2, List.of(bootstrapper))), tokens);
    }

    /// One other member is left, so there is no leader that could tell it anything.
    @Test
    void atAWipedMember() {
        var servers = members.three();
        var tokens = prepare(servers.getFirst());
        servers.subList(1, 3).forEach(members::stopWithoutTransfer);
        var wiped = servers.getLast();
        wiped.disk().wipe();
        wiped.start();
        var node = wiped.running().kernel().node();
        members.await(() -> node.counters().of(RaftCounter.MESSAGES_RECEIVED) > 0);

        rejectsEveryClient(wiped, tokens);
    }

    @Test
    void atAPartitionedMember() {
        var servers = members.three();
        var isolated = servers.getFirst();
        var tokens = prepare(isolated);
        members.separate(isolated);

        var outcomes = callAll(members, isolated, tokens);

        assertThat(
                        violations(
                                outcomes,
                                (attempt, outcome) ->
                                        outcome
                                                != (attempt.isPermitted()
                                                        ? Outcome.DENIED
                                                        : Outcome.PASSED)))
                .isEmpty();
        assertThat(outcomes)
                .containsEntry(new Attempt("etcdserverpb.KV/Range", "ann", "own"), Outcome.PASSED)
                .containsEntry(
                        new Attempt("etcdserverpb.Maintenance/Snapshot", "root", SECRET),
                        Outcome.PASSED)
                .containsEntry(
                        new Attempt("etcdserverpb.Cluster/MemberAdd", "root", SECRET),
                        Outcome.UNAVAILABLE);
    }

    @Test
    void anEndpointThatDeclaresNothingCannotBeRegistered() {
        assertThatThrownBy(() -> FeatureList.endpoints(FeatureList.all()).named("GET /debug"))
                .hasMessageContaining("does not declare who may call it");
        assertThatThrownBy(() ->
                        GrpcService.requirePublic(new Endpoints(""), new KVGrpc.KVImplBase() {}))
                .hasMessageContaining("would bypass the pipeline");
    }
}
