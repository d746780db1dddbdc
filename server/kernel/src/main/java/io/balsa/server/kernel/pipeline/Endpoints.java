package io.balsa.server.kernel.pipeline;

import io.balsa.server.kernel.request.admission.WorkClass;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The requirements of every RPC and route. A member fails to start if it serves one that is
/// missing here.
///
/// The routes under `/v3` only translate: each request calls an RPC, whose row applies.
public final class Endpoints {
    /// The columns are those of [EndpointRules].
    private static final String TABLE =
            """
            etcdserverpb.KV/Range                       USER       LOCAL   READ            READ
            etcdserverpb.KV/RangeStream                 USER       LOCAL   WAITING         READ
            etcdserverpb.KV/Put                         USER       LOCAL   WRITE           CHANGE
            etcdserverpb.KV/DeleteRange                 USER       LOCAL   WRITE           CHANGE
            etcdserverpb.KV/Txn                         USER       LOCAL   WRITE           CHANGE
            etcdserverpb.KV/Compact                     ROOT       LOCAL   ADMINISTRATION  CHANGE
            etcdserverpb.Watch/Watch                    USER       LOCAL   WAITING         READ
            etcdserverpb.Lease/LeaseGrant               USER       LOCAL   WRITE           CHANGE
            etcdserverpb.Lease/LeaseRevoke              USER       LOCAL   WRITE           CHANGE
            etcdserverpb.Lease/LeaseKeepAlive           USER       LOCAL   RENEWAL         READ
            etcdserverpb.Lease/LeaseTimeToLive          USER       LOCAL   READ            READ
            etcdserverpb.Lease/LeaseLeases              USER       LOCAL   RANGE           READ
            v3lockpb.Lock/Lock                          USER       LOCAL   WAITING         CHANGE
            v3lockpb.Lock/Unlock                        USER       LOCAL   WRITE           CHANGE
            v3electionpb.Election/Campaign              USER       LOCAL   WAITING         CHANGE
            v3electionpb.Election/Proclaim              USER       LOCAL   WRITE           CHANGE
            v3electionpb.Election/Resign                USER       LOCAL   WRITE           CHANGE
            v3electionpb.Election/Leader                USER       LOCAL   RANGE           READ
            v3electionpb.Election/Observe               USER       LOCAL   WAITING         READ
            etcdserverpb.Cluster/MemberList             USER       LOCAL   READ            READ
            etcdserverpb.Cluster/MemberAdd              ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Cluster/MemberRemove           ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Cluster/MemberUpdate           ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Cluster/MemberPromote          ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Maintenance/Status             USER       LOCAL   MONITORING      READ
            etcdserverpb.Maintenance/Alarm              USER       LOCAL   MONITORING      READ
            etcdserverpb.Maintenance/Hash               ROOT       LOCAL   ADMINISTRATION  READ
            etcdserverpb.Maintenance/HashKV             ROOT       LOCAL   ADMINISTRATION  READ
            etcdserverpb.Maintenance/Defragment         ROOT       LOCAL   ADMINISTRATION  READ
            etcdserverpb.Maintenance/Snapshot           ADMIN      LOCAL   ADMINISTRATION  CHANGE
            etcdserverpb.Maintenance/MoveLeader         ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Maintenance/Downgrade          ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/Authenticate              LOGIN      LATEST  WAITING         CHANGE
            etcdserverpb.Auth/AuthStatus                LOGIN      LATEST  MONITORING      NONE
            etcdserverpb.Auth/UserGet                   USER       LATEST  ADMINISTRATION  READ
            etcdserverpb.Auth/RoleGet                   USER       LATEST  ADMINISTRATION  READ
            etcdserverpb.Auth/UserList                  ADMIN      LATEST  ADMINISTRATION  READ
            etcdserverpb.Auth/RoleList                  ADMIN      LATEST  ADMINISTRATION  READ
            etcdserverpb.Auth/AuthEnable                ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/AuthDisable               ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/UserAdd                   ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/UserDelete                ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/UserChangePassword        ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/UserGrantRole             ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/UserRevokeRole            ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/RoleAdd                   ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/RoleDelete                ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/RoleGrantPermission       ADMIN      LATEST  ADMINISTRATION  CHANGE
            etcdserverpb.Auth/RoleRevokePermission      ADMIN      LATEST  ADMINISTRATION  CHANGE
            balsa.v1.KVService/Execute                  USER       LOCAL   WRITE           CHANGE
            balsa.v1.KVService/RevisionTimes            USER       LOCAL   RANGE           READ
            balsa.v1.KVService/Replay                   ADMIN      LOCAL   WRITE           CHANGE
            balsa.v1.LeaseService/Grant                 USER       LOCAL   WRITE           CHANGE
            balsa.v1.LeaseService/Status                USER       LOCAL   READ            READ
            balsa.v1.AdminService/Status                PUBLIC     LOCAL   MONITORING      NONE
            balsa.v1.AdminService/Health                PUBLIC     LOCAL   MONITORING      NONE
            balsa.v1.AdminService/Watch                 PUBLIC     LOCAL   MONITORING      NONE
            balsa.v1.AdminService/Init                  BOOTSTRAP  LOCAL   ADMINISTRATION  CHANGE
            balsa.v1.AdminService/AddLearner            ADMIN      LATEST  ADMINISTRATION  CHANGE
            balsa.v1.AdminService/Promote               ADMIN      LATEST  ADMINISTRATION  CHANGE
            balsa.v1.AdminService/ChangeMembership      ADMIN      LATEST  ADMINISTRATION  CHANGE
            balsa.v1.AdminService/Remove                ADMIN      LATEST  ADMINISTRATION  CHANGE
            balsa.v1.AdminService/Move                  ADMIN      LATEST  ADMINISTRATION  CHANGE
            balsa.v1.AdminService/Transfer              ADMIN      LATEST  ADMINISTRATION  CHANGE
            balsa.v1.AdminService/RotateTokenKey        ADMIN      LATEST  ADMINISTRATION  CHANGE
            balsa.v1.AdminService/Snapshot              ADMIN      LOCAL   ADMINISTRATION  CHANGE
            grpc.health.v1.Health/Check                 PUBLIC     LOCAL   PROBE           NONE
            grpc.health.v1.Health/Watch                 PUBLIC     LOCAL   PROBE           NONE
            grpc.reflection.v1.ServerReflection/ServerReflectionInfo  PUBLIC  LOCAL  READ  NONE
            POST /v3/{+path}                            PUBLIC     LOCAL   WAITING         NONE
            POST /v3beta/{+path}                        PUBLIC     LOCAL   WAITING         NONE
            GET /health                                 PUBLIC     LOCAL   PROBE           NONE
            GET /healthz                                PUBLIC     LOCAL   PROBE           NONE
            GET /ready                                  PUBLIC     LOCAL   PROBE           NONE
            GET /livez                                  PUBLIC     LOCAL   PROBE           NONE
            GET /livez/{check}                          PUBLIC     LOCAL   PROBE           NONE
            GET /readyz                                 PUBLIC     LOCAL   PROBE           NONE
            GET /readyz/{check}                         PUBLIC     LOCAL   PROBE           NONE
            GET /status                                 PUBLIC     LOCAL   MONITORING      NONE
            GET /cluster/health                         PUBLIC     LOCAL   MONITORING      NONE
            GET /cluster/events                         PUBLIC     LOCAL   MONITORING      NONE
            GET /version                                PUBLIC     LOCAL   MONITORING      NONE
            GET /metrics                                PUBLIC     LOCAL   MONITORING      NONE
            GET /metrics/recent                         PUBLIC     LOCAL   MONITORING      NONE
            GET /metrics/snapshot                       PUBLIC     LOCAL   MONITORING      NONE
            GET /openapi.json                           PUBLIC     LOCAL   MONITORING      NONE
            GET /audit                                  ROOT       LATEST  ADMINISTRATION  NONE
            GET /leases                                 USER       LOCAL   RANGE           READ
            GET /kv/{key}                               USER       LOCAL   READ            READ
            POST /kv/{key}                              USER       LOCAL   WRITE           CHANGE
            DELETE /kv/{key}                            USER       LOCAL   WRITE           CHANGE
            POST /storage/sizes                         USER       LOCAL   RANGE           READ
            POST /storage/search                        USER       LOCAL   RANGE           READ
            """;

    private final Map<String, EndpointRules> byName;

    /// @param more the rows that features add, in the format of the table above
    /// @throws IllegalStateException if an endpoint has two rows
    public Endpoints(String more) {
        byName =
                (TABLE + more)
                        .lines()
                        .map(Endpoints::parse)
                        .collect(Collectors.toUnmodifiableMap(EndpointRules::name, row -> row));
    }

    private static EndpointRules parse(String row) {
        var columns = row.split(" {2,}", -1);
        return new EndpointRules(
                columns[0],
                EndpointRules.Access.valueOf(columns[1]),
                EndpointRules.Freshness.valueOf(columns[2]),
                WorkClass.valueOf(columns[3]),
                EndpointRules.Audit.valueOf(columns[4]));
    }

    /// The names of all endpoints, sorted.
    public List<String> names() {
        return byName.keySet().stream().sorted().toList();
    }

    /// The row of an endpoint.
    ///
    /// @throws IllegalStateException if there is none
    public EndpointRules named(String name) {
        var endpoint = byName.get(name);
        if (endpoint == null) {
            throw new IllegalStateException(
                    name + " does not declare who may call it: add it to Endpoints");
        }
        return endpoint;
    }

    /// Whether a call is a health check.
    ///
    /// @param call the full name of a gRPC method, or an HTTP method and an actual path
    public boolean isProbe(String call) {
        return work(call) == WorkClass.PROBE
                || call.startsWith("GET /livez/")
                || call.startsWith("GET /readyz/");
    }

    /// Whether a call may be one that a member refuses while it has stepped aside.
    ///
    /// @param call see [#isProbe]
    public boolean needsStore(String call) {
        var endpoint = byName.get(call);
        return endpoint == null ? !isProbe(call) : endpoint.needsStore();
    }

    /// Whether a call renews leases.
    ///
    /// @param call see [#isProbe]
    boolean isRenewal(String call) {
        return work(call) == WorkClass.RENEWAL
                || (call.startsWith("POST /v3") && call.endsWith("/lease/keepalive"));
    }

    private @Nullable WorkClass work(String call) {
        var endpoint = byName.get(call);
        return endpoint == null ? null : endpoint.work();
    }
}
