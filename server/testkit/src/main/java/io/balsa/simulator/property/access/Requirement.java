package io.balsa.simulator.property.access;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthRoleGetRequest;
import io.balsa.wire.etcd.AuthStatusRequest;
import io.balsa.wire.etcd.AuthUserGetRequest;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.CampaignRequest;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DefragmentRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.HashKVRequest;
import io.balsa.wire.etcd.HashRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaderRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.StatusRequest;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.grpc.MethodDescriptor;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What a request needs in order to be served.
///
/// @param isLinearizable whether every change of the rules that was committed before the request
///   applies to it. Otherwise a member that lags may decide by the rules that it has
public record Requirement(Predicate<Rights> permits, boolean isLinearizable) {
    static final Requirement ANY_USER = local(Rights::isUser);

    private static final Set<String> PUBLIC =
            Set.of(
                    "balsa.v1.AdminService/Status",
                    "balsa.v1.AdminService/Health",
                    "balsa.v1.AdminService/Watch",
                    "grpc.health.v1.Health/Check",
                    "grpc.health.v1.Health/Watch");

    /// Whether a member serves a method to anyone, even before it has caught up.
    static boolean isPublic(String method) {
        return PUBLIC.contains(method);
    }

    /// The requirement of a request that is sent now. Methods that are not named here need a user.
    public static Requirement of(String method, Object request, Ledger ledger) {
        var service = requireNonNull(MethodDescriptor.extractFullServiceName(method));
        return switch (service) {
            case KVGrpc.SERVICE_NAME, KVServiceGrpc.SERVICE_NAME, WatchGrpc.SERVICE_NAME ->
                    ofKeys(request);
            case LeaseGrpc.SERVICE_NAME, LeaseServiceGrpc.SERVICE_NAME -> ofLeases(request, ledger);
            case LockGrpc.SERVICE_NAME, ElectionGrpc.SERVICE_NAME -> ofLocks(request);
            case AuthGrpc.SERVICE_NAME,
                    ClusterGrpc.SERVICE_NAME,
                    MaintenanceGrpc.SERVICE_NAME,
                    AdminServiceGrpc.SERVICE_NAME ->
                    ofAdministration(request);
            default -> ANY_USER;
        };
    }

    private static Requirement ofKeys(Object request) {
        return switch (request) {
            case RangeRequest range ->
                    toRead(keys(range.getKey(), range.getRangeEnd()), !range.getSerializable());
            case PutRequest put -> toWrite(keys(put.getKey(), ByteString.EMPTY), put.getPrevKv());
            case DeleteRangeRequest delete ->
                    toWrite(keys(delete.getKey(), delete.getRangeEnd()), delete.getPrevKv());
            case TxnRequest txn -> ofTransaction(txn);
            case CompactionRequest _ -> linearizable(Rights::isRoot);
            case WatchRequest watch when watch.hasCreateRequest() ->
                    toRead(
                            keys(
                                    watch.getCreateRequest().getKey(),
                                    watch.getCreateRequest().getRangeEnd()),
                            false);
            case ExecuteRequest execute when execute.hasGet() ->
                    toRead(keys(execute.getGet().getKey(), ByteString.EMPTY), false);
            case ExecuteRequest execute when execute.hasHistory() ->
                    toRead(keys(execute.getHistory().getKey(), ByteString.EMPTY), false);
            case ExecuteRequest execute when execute.hasPut() ->
                    toWrite(
                            keys(execute.getPut().getKey(), ByteString.EMPTY),
                            execute.getPut().getPrevious());
            default -> ANY_USER;
        };
    }

    /// Both branches count, whichever is executed.
    private static Requirement ofTransaction(TxnRequest txn) {
        var compares =
                txn.getCompareList().stream()
                        .map(each -> toRead(keys(each.getKey(), each.getRangeEnd()), false));
        var operations =
                Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .map(Requirement::ofOperation);
        return Stream.concat(compares, operations).reduce(ANY_USER, Requirement::and);
    }

    private static Requirement ofOperation(RequestOp operation) {
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> ofKeys(operation.getRequestRange());
            case REQUEST_PUT -> ofKeys(operation.getRequestPut());
            case REQUEST_DELETE_RANGE -> ofKeys(operation.getRequestDeleteRange());
            case REQUEST_TXN -> ofKeys(operation.getRequestTxn());
            case REQUEST_NOT_SET -> ANY_USER;
        };
    }

    /// The keys of a lease must not change during a request, unless the lease is revoked.
    private static Requirement ofLeases(Object request, Ledger ledger) {
        return switch (request) {
            case LeaseKeepAliveRequest renewal -> {
                var keys = keysOf(renewal.getID(), ledger);
                yield linearizable(rights -> rights.mayWriteAll(keys));
            }
            case LeaseTimeToLiveRequest status when status.getKeys() ->
                    toList(keysOf(status.getID(), ledger));
            case LeaseStatusRequest status when status.getKeys() ->
                    toList(keysOf(status.getId(), ledger));
            case LeaseLeasesRequest _ -> toRead(KeyRange.ALL, false); // It needs no leader.
            default -> linearizable(Rights::isUser);
        };
    }

    /// [NoChangeWithoutPermission] checks the writes of a lock.
    private static Requirement ofLocks(Object request) {
        return switch (request) {
            case LockRequest lock -> toRead(queue(lock.getName()), true);
            case CampaignRequest campaign -> toRead(queue(campaign.getName()), true);
            case LeaderRequest leader -> toRead(queue(leader.getName()), false);
            default -> ANY_USER;
        };
    }

    private static Requirement ofAdministration(Object request) {
        return switch (request) {
            case AuthenticateRequest _, AuthStatusRequest _ -> local(_ -> true);
            case AuthUserGetRequest _, AuthRoleGetRequest _ -> linearizable(Rights::isUser);
            case MemberListRequest _, StatusRequest _, AlarmRequest _ -> ANY_USER;
            case HashRequest _, HashKVRequest _, DefragmentRequest _ -> local(Rights::isRoot);
            case SnapshotRequest _, io.balsa.wire.v1.SnapshotRequest _ ->
                    local(Rights::isAdministrator);
            default -> linearizable(Rights::isAdministrator);
        };
    }

    private static Requirement toRead(KeyRange keys, boolean isLinearizable) {
        return new Requirement(rights -> rights.mayRead(keys), isLinearizable);
    }

    private static Requirement toWrite(KeyRange keys, boolean returnsPrevious) {
        return linearizable(rights -> rights.mayWrite(keys, returnsPrevious));
    }

    private static Requirement toList(List<Bytes> keys) {
        return linearizable(rights -> rights.mayReadAll(keys));
    }

    private static Requirement local(Predicate<Rights> permits) {
        return new Requirement(permits, false);
    }

    private static Requirement linearizable(Predicate<Rights> permits) {
        return new Requirement(permits, true);
    }

    private Requirement and(Requirement other) {
        return new Requirement(permits.and(other.permits), isLinearizable || other.isLinearizable);
    }

    private static KeyRange keys(ByteString key, ByteString end) {
        return new KeyRange(ByteStrings.bytes(key), ByteStrings.bytes(end));
    }

    private static KeyRange queue(ByteString name) {
        return KeyRange.prefix(Bytes.of(name.toStringUtf8() + "/"));
    }

    static List<Bytes> keysOf(long lease, Ledger ledger) {
        return ledger.store().lease(lease) == null
                ? List.of()
                : ledger.store().leaseKeys(lease, Bytes.EMPTY, Integer.MAX_VALUE);
    }
}
