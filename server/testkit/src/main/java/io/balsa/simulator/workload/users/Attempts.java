package io.balsa.simulator.workload.users;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.access.AccessRules;
import io.balsa.simulator.property.access.NoChangeWithoutPermission;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.AuthDisableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthRoleListRequest;
import io.balsa.wire.etcd.AuthUserGetRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthUserListRequest;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.HashKVRequest;
import io.balsa.wire.etcd.HashRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaderRequest;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.StatusRequest;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.Consistency;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.Get;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.History;
import io.balsa.wire.v1.InitRequest;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.RotateTokenKeyRequest;
import io.balsa.wire.v1.TransferRequest;

import java.util.List;
import java.util.stream.Stream;

/// Requests of every kind, for clients to attempt.
final class Attempts {
    /// A lease, a member and a revision that never exist.
    private static final long MISSING = 1L << 40;

    private static final long TTL_SECONDS = 600;

    private final Ledger ledger;
    private long lease = MISSING;
    private int locks;

    Attempts(Ledger ledger) {
        this.ledger = ledger;
    }

    /// Lets requests about leases use this one, which has a key of Alice from now on.
    void useLease(long id) {
        lease = id;
    }

    /// Requests about a tenant's keys and about the cluster. They do not disturb other workloads if
    /// they are permitted.
    List<Attempt<?, ?>> harmless(Tenant tenant) {
        return Stream.of(
                        localReads(tenant),
                        reads(tenant),
                        writes(tenant),
                        leases(tenant),
                        administration())
                .flatMap(List::stream)
                .toList();
    }

    /// Reads that a member serves without its leader.
    List<Attempt<?, ?>> localReads(Tenant tenant) {
        var range = range(tenant).setSerializable(true).build();
        var get =
                Get.newBuilder()
                        .setKey(tenant.secret())
                        .setConsistency(Consistency.CONSISTENCY_LOCAL);
        var history =
                History.newBuilder()
                        .setKey(tenant.secret())
                        .setConsistency(Consistency.CONSISTENCY_LOCAL);
        var txn = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(range));
        return List.of(
                new Attempt<>(KVGrpc.getRangeMethod(), range),
                new Attempt<>(KVGrpc.getRangeStreamMethod(), range),
                new Attempt<>(KVGrpc.getTxnMethod(), txn.build()),
                new Attempt<>(
                        KVServiceGrpc.getExecuteMethod(),
                        ExecuteRequest.newBuilder().setGet(get).build()),
                new Attempt<>(
                        KVServiceGrpc.getExecuteMethod(),
                        ExecuteRequest.newBuilder().setHistory(history).build()),
                watch(tenant),
                new Attempt<>(MaintenanceGrpc.getHashMethod(), HashRequest.getDefaultInstance()),
                new Attempt<>(
                        MaintenanceGrpc.getHashKVMethod(), HashKVRequest.getDefaultInstance()),
                new Attempt<>(
                        MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance()),
                new Attempt<>(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance()),
                new Attempt<>(
                        ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance()));
    }

    private static List<Attempt<?, ?>> reads(Tenant tenant) {
        var both = range(Tenant.ALICE).setRangeEnd(Tenant.BOB.end());
        return List.of(
                new Attempt<>(KVGrpc.getRangeMethod(), range(tenant).build()),
                new Attempt<>(KVGrpc.getRangeMethod(), both.setCountOnly(true).build()),
                new Attempt<>(ElectionGrpc.getLeaderMethod(), leader(tenant)),
                observe(tenant));
    }

    private List<Attempt<?, ?>> writes(Tenant tenant) {
        var delete = DeleteRangeRequest.newBuilder().setKey(tenant.secret()).setPrevKv(true);
        var put = io.balsa.wire.v1.Put.newBuilder().setKey(tenant.secret());
        var lock = LockRequest.newBuilder().setName(tenant.key("lock-" + ++locks));
        return List.of(
                new Attempt<>(KVGrpc.getPutMethod(), put(tenant).build()),
                new Attempt<>(KVGrpc.getPutMethod(), put(tenant).setPrevKv(true).build()),
                new Attempt<>(KVGrpc.getDeleteRangeMethod(), delete.build()),
                new Attempt<>(
                        KVServiceGrpc.getExecuteMethod(),
                        ExecuteRequest.newBuilder().setPut(put).build()),
                new Attempt<>(LockGrpc.getLockMethod(), lock.build()));
    }

    /// Transactions on a tenant's keys that hide one access to those of the other tenant.
    static List<Attempt<?, ?>> smuggling(Tenant tenant) {
        var own = RequestOp.newBuilder().setRequestPut(put(tenant));
        var write = RequestOp.newBuilder().setRequestPut(put(tenant.other()));
        var read = RequestOp.newBuilder().setRequestRange(range(tenant.other()));
        var nested =
                RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addSuccess(write));
        return Stream.of(
                        TxnRequest.newBuilder()
                                .addCompare(exists(tenant))
                                .addSuccess(own)
                                .addFailure(write),
                        TxnRequest.newBuilder()
                                .addCompare(exists(tenant))
                                .addSuccess(read)
                                .addFailure(own),
                        TxnRequest.newBuilder().addCompare(exists(tenant.other())).addSuccess(own),
                        TxnRequest.newBuilder().addSuccess(own).addSuccess(nested))
                .<Attempt<?, ?>>map(txn -> new Attempt<>(KVGrpc.getTxnMethod(), txn.build()))
                .toList();
    }

    private List<Attempt<?, ?>> leases(Tenant tenant) {
        var grant = GrantLeaseRequest.newBuilder().setTtlMs(TTL_SECONDS * 1_000);
        var attach = put(tenant).setKey(Tenant.BOB.key("leased")).setLease(lease);
        return List.of(
                keepAlive(),
                new Attempt<>(LeaseServiceGrpc.getGrantMethod(), grant.build()),
                new Attempt<>(KVGrpc.getPutMethod(), attach.build()),
                new Attempt<>(
                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                        LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build()),
                new Attempt<>(
                        LeaseServiceGrpc.getStatusMethod(),
                        LeaseStatusRequest.newBuilder().setId(lease).setKeys(true).build()),
                new Attempt<>(
                        LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance()),
                new Attempt<>(
                        LeaseGrpc.getLeaseRevokeMethod(),
                        LeaseRevokeRequest.newBuilder().setID(lease).build()));
    }

    private static List<Attempt<?, ?>> administration() {
        var escalation =
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(Tenant.BOB.name())
                        .setRole(AccessRules.ROOT);
        return List.of(
                backup(),
                removal(),
                new Attempt<>(
                        KVGrpc.getCompactMethod(),
                        CompactionRequest.newBuilder().setRevision(MISSING).build()),
                new Attempt<>(
                        AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance()),
                new Attempt<>(
                        AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance()),
                new Attempt<>(
                        AuthGrpc.getUserGetMethod(),
                        AuthUserGetRequest.newBuilder().setName(AccessRules.ROOT).build()),
                new Attempt<>(AuthGrpc.getUserGrantRoleMethod(), escalation.build()));
    }

    /// Requests for clients that no version of the rules makes administrators.
    static List<Attempt<?, ?>> destructive() {
        var address = NoChangeWithoutPermission.INTRUDER_ADDRESS;
        var add = MemberAddRequest.newBuilder().addPeerURLs("http://" + address).setIsLearner(true);
        var learner = MemberAddress.newBuilder().setId(MISSING).setPeerAddress(address);
        return List.of(
                new Attempt<>(ClusterGrpc.getMemberAddMethod(), add.build()),
                new Attempt<>(
                        AdminServiceGrpc.getAddLearnerMethod(),
                        AddLearnerRequest.newBuilder().setMember(learner).build()),
                new Attempt<>(AdminServiceGrpc.getInitMethod(), InitRequest.getDefaultInstance()),
                new Attempt<>(
                        AdminServiceGrpc.getTransferMethod(), TransferRequest.getDefaultInstance()),
                new Attempt<>(
                        AdminServiceGrpc.getRotateTokenKeyMethod(),
                        RotateTokenKeyRequest.getDefaultInstance()),
                new Attempt<>(
                        AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance()));
    }

    static Attempt<?, ?> backup() {
        return new Attempt<>(
                MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance());
    }

    /// A membership change that fails once it is authorized.
    static Attempt<?, ?> removal() {
        return new Attempt<>(
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(MISSING).build());
    }

    /// Starts a little in the past, so that there are events to see.
    Attempt<?, ?> watch(Tenant tenant) {
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(tenant.start())
                        .setRangeEnd(tenant.end())
                        .setStartRevision(Math.max(1, ledger.revision() - 3));
        return new Attempt<>(
                WatchGrpc.getWatchMethod(),
                WatchRequest.newBuilder().setCreateRequest(create).build());
    }

    static Attempt<?, ?> observe(Tenant tenant) {
        return new Attempt<>(ElectionGrpc.getObserveMethod(), leader(tenant));
    }

    Attempt<?, ?> keepAlive() {
        return new Attempt<>(
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseKeepAliveRequest.newBuilder().setID(lease).build());
    }

    static LeaseGrantRequest grant() {
        return LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
    }

    static PutRequest.Builder put(Tenant tenant) {
        return PutRequest.newBuilder()
                .setKey(tenant.secret())
                .setValue(ByteString.copyFromUtf8("secret"));
    }

    static RangeRequest.Builder range(Tenant tenant) {
        return RangeRequest.newBuilder().setKey(tenant.start()).setRangeEnd(tenant.end());
    }

    private static LeaderRequest leader(Tenant tenant) {
        return LeaderRequest.newBuilder().setName(tenant.election()).build();
    }

    private static Compare.Builder exists(Tenant tenant) {
        return Compare.newBuilder()
                .setKey(tenant.secret())
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.GREATER)
                .setVersion(0);
    }
}
