package io.balsa.benchmarks.operations;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static java.util.Objects.requireNonNullElseGet;

import com.google.protobuf.ByteString;

import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.CampaignRequest;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.ResignRequest;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.UnlockRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/// The operations as messages of etcd's API.
final class WireApi implements Api {
    private static final long TTL_SECONDS = 3_600;

    private final Wire wire;

    /// Each contender for a lock or an election needs a lease of its own.
    private final Queue<Long> idleLeases = new ConcurrentLinkedQueue<>();

    WireApi(Wire wire) {
        this.wire = wire;
    }

    @Override
    public long deleteKey(String key) {
        return delete(DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(key)));
    }

    @Override
    public long deletePrefix(String prefix) {
        return delete(
                DeleteRangeRequest.newBuilder()
                        .setKey(copyFromUtf8(prefix))
                        .setRangeEnd(endOf(prefix)));
    }

    private long delete(DeleteRangeRequest.Builder request) {
        return wire.call(KVGrpc.getDeleteRangeMethod(), request.build()).getDeleted();
    }

    /// All keys here are ASCII.
    private static ByteString endOf(String prefix) {
        return copyFromUtf8(prefix + "\u007f");
    }

    @Override
    public void commitNested(List<List<String>> groups, String value) {
        var isAbsent = Compare.newBuilder().setKey(copyFromUtf8(ABSENT_KEY)).setVersion(0);
        var put = PutRequest.newBuilder().setValue(copyFromUtf8(value));
        var outer = TxnRequest.newBuilder();
        for (var keys : groups) {
            var inner = outer.addSuccessBuilder().getRequestTxnBuilder().addCompare(isAbsent);
            for (var key : keys) {
                inner.addSuccessBuilder().setRequestPut(put.setKey(copyFromUtf8(key)));
            }
        }
        wire.call(KVGrpc.getTxnMethod(), outer.build());
    }

    @Override
    public long grant() {
        var request = LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
        return wire.call(LeaseGrpc.getLeaseGrantMethod(), request).getID();
    }

    @Override
    public void revoke(long lease) {
        var request = LeaseRevokeRequest.newBuilder().setID(lease).build();
        wire.call(LeaseGrpc.getLeaseRevokeMethod(), request);
    }

    @Override
    public int keysOf(long lease) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
        return wire.call(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getKeysCount();
    }

    @Override
    public void lock(String name) {
        withLease(lease -> {
            var lock = LockRequest.newBuilder().setName(copyFromUtf8(name)).setLease(lease);
            var key = wire.call(LockGrpc.getLockMethod(), lock.build()).getKey();
            wire.call(LockGrpc.getUnlockMethod(), UnlockRequest.newBuilder().setKey(key).build());
        });
    }

    @Override
    public void lead(String election) {
        withLease(lease -> {
            var campaign =
                    CampaignRequest.newBuilder().setName(copyFromUtf8(election)).setLease(lease);
            var leader = wire.call(ElectionGrpc.getCampaignMethod(), campaign.build()).getLeader();
            var resignation = ResignRequest.newBuilder().setLeader(leader).build();
            wire.call(ElectionGrpc.getResignMethod(), resignation);
        });
    }

    private void withLease(LongConsumer action) {
        long lease = requireNonNullElseGet(idleLeases.poll(), this::grant);
        action.accept(lease);
        idleLeases.add(lease);
    }

    @Override
    public void logIn(String user, String password) {
        var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
        wire.call(AuthGrpc.getAuthenticateMethod(), request);
    }

    @Override
    public void catchUp(String prefix, long revision, int events) {
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(copyFromUtf8(prefix))
                        .setRangeEnd(endOf(prefix))
                        .setStartRevision(revision);
        var missing = new AtomicLong(events);
        wire.stream(
                WatchGrpc.getWatchMethod(),
                WatchRequest.newBuilder().setCreateRequest(create).build(),
                response ->
                        !response.getCanceled()
                                && missing.addAndGet(-response.getEventsCount()) > 0);
        if (missing.get() != 0) {
            throw new IllegalStateException("a watch has missed %s events".formatted(missing));
        }
    }

    @Override
    public void compact(long revision) {
        var request = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
        wire.call(KVGrpc.getCompactMethod(), request.build());
    }

    @Override
    public long snapshot(OutputStream to) {
        var bytes = new AtomicLong();
        wire.stream(
                MaintenanceGrpc.getSnapshotMethod(),
                SnapshotRequest.getDefaultInstance(),
                response -> {
                    write(response.getBlob(), to);
                    bytes.addAndGet(response.getBlob().size());
                    return true;
                });
        return bytes.get();
    }

    private static void write(ByteString bytes, OutputStream to) {
        try {
            bytes.writeTo(to);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        wire.close();
    }
}
