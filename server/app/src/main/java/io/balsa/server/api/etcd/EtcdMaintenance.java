package io.balsa.server.api.etcd;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MINUTES;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.Freeze;
import io.balsa.kv.store.command.Command.RejectPuts;
import io.balsa.raft.Consistency;
import io.balsa.raft.model.MemberId;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.MembershipRequests;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.WorkClass;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.snapshot.SnapshotRequests;
import io.balsa.server.kernel.snapshot.SnapshotWriter;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.wire.etcd.AlarmMember;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.AlarmRequest.AlarmAction;
import io.balsa.wire.etcd.AlarmResponse;
import io.balsa.wire.etcd.AlarmType;
import io.balsa.wire.etcd.DefragmentResponse;
import io.balsa.wire.etcd.DowngradeInfo;
import io.balsa.wire.etcd.DowngradeRequest;
import io.balsa.wire.etcd.DowngradeRequest.DowngradeAction;
import io.balsa.wire.etcd.DowngradeResponse;
import io.balsa.wire.etcd.HashKVRequest;
import io.balsa.wire.etcd.HashKVResponse;
import io.balsa.wire.etcd.HashResponse;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MoveLeaderRequest;
import io.balsa.wire.etcd.MoveLeaderResponse;
import io.balsa.wire.etcd.SnapshotResponse;
import io.balsa.wire.etcd.StatusResponse;
import io.balsa.wire.v1.Reason;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusException;

import org.jspecify.annotations.Nullable;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/// etcd's maintenance service: member status, alarms, store hashes, snapshots and leadership
/// transfer.
public final class EtcdMaintenance {
    /// The etcd version whose API this implements. Clients use it for feature detection, and
    /// kubeadm refuses a version that it considers too old.
    public static final String VERSION = "3.7.4";

    /// [#VERSION] without its patch number, as etcd reports the versions of a cluster and of its
    /// storage format.
    public static final String MINOR_VERSION = VERSION.replaceFirst("\\d+$", "0");

    /// The size of etcd's empty database. Clients divide by the size, and JSON would omit a zero.
    private static final long DB_BYTES_MIN = 20_480;

    private static final long UNKNOWN = 0;
    private static final Pattern VERSION_FORMAT = Pattern.compile("\\d+\\.\\d+(\\.\\d+)?");

    private final ReplicatedStore store;
    private final StoreRequests requests;
    private final MembershipRequests changes;
    private final ResponseHeaders headers;
    private final SnapshotRequests backups;

    public EtcdMaintenance(
            StoreRequests requests,
            MembershipRequests changes,
            SnapshotRequests backups,
            ResponseHeaders headers) {
        this.store = requests.store();
        this.requests = requests;
        this.changes = changes;
        this.headers = headers;
        this.backups = backups;
    }

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(
                        pipeline, MaintenanceGrpc.getServiceDescriptor(), EtcdMaintenance::status)
                .unary(MaintenanceGrpc.getAlarmMethod(), this::alarm)
                .unary(MaintenanceGrpc.getStatusMethod(), _ -> status())
                .unary(MaintenanceGrpc.getHashMethod(), _ -> hash())
                .unary(MaintenanceGrpc.getHashKVMethod(), this::hashKv)
                .unary(MaintenanceGrpc.getDowngradeMethod(), EtcdMaintenance::downgrade)
                .unary(MaintenanceGrpc.getDefragmentMethod(), _ -> defragment())
                .unary(MaintenanceGrpc.getMoveLeaderMethod(), this::moveLeader)
                .serverStreaming(
                        MaintenanceGrpc.getSnapshotMethod(), (_, client) -> snapshot(client));
    }

    /// Alarms are derived from the current state. Only one that was raised manually, or by a put
    /// that did not fit, can be disarmed. The response lists what has begun or ended.
    private Request<AlarmResponse> alarm(AlarmRequest request) {
        var type = request.getAlarm();
        if (request.getAction() == AlarmAction.GET) {
            return Request.of(call -> alarmResponse(call, alarms(type)));
        }
        var isRaising = request.getAction() == AlarmAction.ACTIVATE;
        var kind = type == AlarmType.CORRUPT ? type : AlarmType.NOSPACE;
        Command command =
                kind == AlarmType.CORRUPT ? new Freeze(isRaising) : new RejectPuts(isRaising);
        Function<KvStore, Boolean> isChange = replica -> changes(replica, kind, isRaising);
        return requests.command(command)
                .withCost(WorkClass.ADMINISTRATION, 1)
                .withAction(call -> {
                    if (isRaising && type != kind) {
                        throw EtcdErrors.unsupported("the alarm must be NOSPACE or CORRUPT")
                                .asException();
                    }
                    return store.query(
                                    call, PermissionCheck.ROOT, isChange, Consistency.LINEARIZABLE)
                            .thenCompose(changes ->
                                    changeAlarm(call, kind, isRaising, changes ? command : null));
                });
    }

    private static boolean changes(KvStore replica, AlarmType type, boolean isRaising) {
        var space = replica.space();
        if (type == AlarmType.CORRUPT) {
            return replica.isFrozen() != isRaising;
        }
        return isRaising ? !space.rejectsPuts() : space.rejectsPuts() || space.hasOverflowed();
    }

    private CompletableFuture<AlarmResponse> changeAlarm(
            Call call, AlarmType type, boolean isRaising, @Nullable Command change) {
        var ended = new ArrayList<>(alarms(type));
        CompletableFuture<?> done =
                change == null ? completedFuture(true) : requests.execute(call, change);
        return done.thenCompose(_ -> {
            ended.removeAll(alarms(type));
            var raised = List.of(alarm(store.state().member(), type));
            return alarmResponse(call, isRaising ? raised : ended);
        });
    }

    private CompletableFuture<AlarmResponse> alarmResponse(Call call, List<AlarmMember> alarms) {
        return headers.latest(store, call)
                .thenApply(header ->
                        AlarmResponse.newBuilder().setHeader(header).addAllAlarms(alarms).build());
    }

    private List<AlarmMember> alarms(AlarmType type) {
        return alarms().stream()
                .filter(alarm -> type == AlarmType.NONE || type == alarm.getAlarm())
                .toList();
    }

    /// A manual alarm belongs to no member, and is attributed to the leader.
    private List<AlarmMember> alarms() {
        var alarms = new ArrayList<AlarmMember>();
        var state = store.state();
        var leader = requireNonNullElse(state.leader(), state.member());
        if (store.isFull()) {
            alarms.add(alarm(requireNonNullElse(store.fullMember(), leader), AlarmType.NOSPACE));
        }
        if (store.isFrozen()) {
            alarms.add(alarm(leader, AlarmType.CORRUPT));
        }
        store.divergedFrom().forEach(member -> alarms.add(alarm(member, AlarmType.CORRUPT)));
        return alarms;
    }

    private static AlarmMember alarm(MemberId member, AlarmType type) {
        return AlarmMember.newBuilder().setMemberID(member.value()).setAlarm(type).build();
    }

    private Request<StatusResponse> status() {
        return Request.of(call ->
                        store.query(call, PermissionCheck.USER, Size::of, Consistency.LOCAL))
                .map(this::status);
    }

    /// @param bytes the logical size of data and history, which clients compare with the quota. It
    ///   is also the size in use, because there is nothing to defragment
    private record Size(long revision, long bytes) {
        static Size of(KvStore store) {
            return new Size(store.revision(), dbSize(store.space().sizeBytes()));
        }
    }

    /// What etcd's clients are told as the size of a store of this logical size.
    public static long dbSize(long sizeBytes) {
        return Math.max(DB_BYTES_MIN, sizeBytes);
    }

    private StatusResponse status(Size size) {
        var state = store.state();
        var leader = state.leader();
        var builder =
                StatusResponse.newBuilder()
                        .setHeader(headers.of(state.term(), size.revision))
                        .setVersion(VERSION)
                        .setStorageVersion(MINOR_VERSION)
                        .setDowngradeInfo(DowngradeInfo.getDefaultInstance())
                        .setDbSize(size.bytes)
                        .setDbSizeInUse(size.bytes)
                        .setDbSizeQuota(store.effectiveQuota().bytes())
                        .setLeader(leader == null ? UNKNOWN : leader.value())
                        .setRaftTerm(state.term())
                        .setRaftIndex(state.commitIndex())
                        .setRaftAppliedIndex(state.appliedIndex())
                        .setIsLearner(state.membership().learners().contains(state.member()));
        if (leader == null) {
            builder.addErrors("etcdserver: no leader");
        }
        for (var alarm : alarms()) {
            builder.addErrors(
                    "memberID:%d alarm:%s".formatted(alarm.getMemberID(), alarm.getAlarm()));
        }
        return builder.build();
    }

    /// The digest with which members compare their state. As in etcd, it is meant for tests and is
    /// not comparable across clusters.
    private Request<HashResponse> hash() {
        Function<KvStore, HashResponse> digest =
                now ->
                        HashResponse.newBuilder()
                                .setHeader(headers.of(store.state().term(), now.revision()))
                                .setHash(Long.hashCode(now.stateDigest().value()))
                                .build();
        return Request.of(
                call -> store.query(call, PermissionCheck.ROOT, digest, Consistency.LOCAL));
    }

    private Request<HashKVResponse> hashKv(HashKVRequest request) {
        return backups.checksum(request.getRevision())
                .map(checksum ->
                        HashKVResponse.newBuilder()
                                .setHeader(
                                        headers.of(store.state().term(), checksum.storeRevision()))
                                .setHash(checksum.value())
                                .setCompactRevision(checksum.compactedRevision())
                                .setHashRevision(checksum.revision())
                                .build());
    }

    /// There is no older version, so a downgrade is never in progress.
    private static Request<DowngradeResponse> downgrade(DowngradeRequest request) {
        var isVersion = VERSION_FORMAT.matcher(request.getVersion()).matches();
        var rejection =
                request.getAction() == DowngradeAction.CANCEL
                        ? EtcdErrors.NO_DOWNGRADE
                        : isVersion ? EtcdErrors.BAD_DOWNGRADE : EtcdErrors.NO_VERSION;
        return Request.invalid(rejection.asException());
    }

    private static Request<DefragmentResponse> defragment() {
        return Request.immediate(DefragmentResponse::getDefaultInstance);
    }

    private Request<MoveLeaderResponse> moveLeader(MoveLeaderRequest request)
            throws StatusException {
        if (request.getTargetID() <= 0) {
            throw EtcdErrors.BAD_TRANSFEREE.asException();
        }
        var target = MemberId.of(request.getTargetID());
        var transfer = changes.request(new ClusterChange.Transfer(target).unconditional());
        return transfer.withAction(
                        call -> {
                            var state = store.state();
                            if (!state.member().equals(state.leader())) {
                                throw EtcdErrors.NOT_LEADER.asException();
                            }
                            if (!state.membership().isVoter(target)) {
                                throw EtcdErrors.BAD_TRANSFEREE.asException();
                            }
                            return target.equals(state.leader())
                                    ? completedFuture(state.effective())
                                    : transfer.action().execute(call);
                        })
                .map(_ -> MoveLeaderResponse.getDefaultInstance());
    }

    private Request<Boolean> snapshot(ServerStream<SnapshotResponse> client) {
        return backups.download(new SnapshotStream(client));
    }

    /// Operators call this service, and need to know which limit they have reached.
    private static Status status(RequestFailure failure) {
        return failure.reason() == Reason.OVERLOADED && !failure.mayHaveBeenApplied()
                ? failure.reason().status().withDescription("balsa: " + failure.getMessage())
                : EtcdErrors.of(failure);
    }

    /// Streams a snapshot as fast as its client reads, however slowly. A client that stops reading
    /// is cut off, because the snapshot keeps disk space from being freed.
    static final class SnapshotStream extends OutputStream implements SnapshotRequests.Download {
        private static final int PART_BYTES = 1 << 16;

        private static final long STALL_MINUTES_MAX = 5;

        private final ServerStream<SnapshotResponse> client;
        private final ServiceRuntime runtime;
        private volatile CompletableFuture<Boolean> wakeUp = new CompletableFuture<>();
        private long leftBytes;

        SnapshotStream(ServerStream<SnapshotResponse> client) {
            this.runtime = client.runtime();
            this.client = client;
            client.onReady(this::wake);
            client.onCancel(this::wake);
        }

        private static final class StalledException extends IOException {
            private static final long serialVersionUID = 1;

            StalledException() {
                super(
                        "balsa: the client has not read any of the snapshot for %d minutes"
                                .formatted(STALL_MINUTES_MAX));
            }
        }

        private void wake() {
            wakeUp.complete(true);
        }

        @Override
        public void fail(Throwable failure) {
            client.fail(failure);
        }

        @Override
        public void send(SnapshotWriter snapshot) throws IOException {
            try {
                leftBytes = snapshot.bytes();
                var parts = new BufferedOutputStream(this, PART_BYTES);
                snapshot.writeTo(parts);
                parts.flush();
                client.complete();
            } catch (StalledException stalled) {
                if (!client.isCancelled()) {
                    client.fail(
                            Status.DEADLINE_EXCEEDED
                                    .withDescription(stalled.getMessage())
                                    .asException());
                }
            }
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            for (var sent = 0; sent < count; sent += PART_BYTES) {
                sendPart(bytes, offset + sent, Math.min(PART_BYTES, count - sent));
            }
        }

        private void sendPart(byte[] bytes, int offset, int count) throws IOException {
            awaitClient();
            leftBytes -= count;
            client.send(
                    SnapshotResponse.newBuilder()
                            .setRemainingBytes(leftBytes)
                            .setBlob(ByteString.copyFrom(bytes, offset, count))
                            .setVersion(EtcdMaintenance.MINOR_VERSION)
                            .build());
        }

        private void awaitClient() throws IOException {
            var deadline = runtime.scheduler().nanoTime() + MINUTES.toNanos(STALL_MINUTES_MAX);
            while (true) {
                var next = new CompletableFuture<Boolean>();
                wakeUp = next; // Before the checks, so that no wake-up is missed.
                if (client.isReady()) {
                    return;
                }
                var left = deadline - runtime.scheduler().nanoTime();
                if (client.isCancelled() || left <= 0) {
                    throw new StalledException();
                }
                runtime.await(runtime.scheduler().completeOnTimeout(next, false, left));
            }
        }
    }
}
