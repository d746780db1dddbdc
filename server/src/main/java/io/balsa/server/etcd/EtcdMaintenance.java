package io.balsa.server.etcd;

import io.balsa.kv.store.Command.RefusePuts;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.Problem;
import io.balsa.kv.store.StoreContent;
import io.balsa.kv.store.auth.Authorization;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.log.DiskFullException;
import io.balsa.raft.node.Consistency;
import io.balsa.server.etcd.snapshot.KvHash;
import io.balsa.server.etcd.snapshot.SnapshotWriter;
import io.balsa.server.etcd.snapshot.SortSpace;
import io.balsa.server.group.GroupAdministration;
import io.balsa.server.group.GroupRequest;
import io.balsa.server.group.GroupVersion;
import io.balsa.server.group.ReplicatedStore;
import io.balsa.server.group.StoreAnswer;
import io.balsa.wire.etcd.AlarmMember;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.AlarmRequest.AlarmAction;
import io.balsa.wire.etcd.AlarmResponse;
import io.balsa.wire.etcd.AlarmType;
import io.balsa.wire.etcd.DefragmentRequest;
import io.balsa.wire.etcd.DefragmentResponse;
import io.balsa.wire.etcd.DowngradeRequest;
import io.balsa.wire.etcd.DowngradeRequest.DowngradeAction;
import io.balsa.wire.etcd.DowngradeResponse;
import io.balsa.wire.etcd.HashKVRequest;
import io.balsa.wire.etcd.HashKVResponse;
import io.balsa.wire.etcd.HashRequest;
import io.balsa.wire.etcd.HashResponse;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MoveLeaderRequest;
import io.balsa.wire.etcd.MoveLeaderResponse;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.SnapshotResponse;
import io.balsa.wire.etcd.StatusRequest;
import io.balsa.wire.etcd.StatusResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/// Etcd's maintenance service: the status of a member, alarms, checksums and snapshots of the
/// store, and another leader.
public final class EtcdMaintenance extends MaintenanceGrpc.MaintenanceImplBase {
    /// The version of etcd whose API this is. Clients use it to decide which features they can use:
    /// Kubernetes asks a watch for its progress from 3.5.13 on.
    public static final String VERSION = "3.5.21";

    /// The full names of the methods that do not change the cluster.
    public static final Set<String> FREE =
            Set.of(
                    MaintenanceGrpc.getAlarmMethod().getFullMethodName(),
                    MaintenanceGrpc.getStatusMethod().getFullMethodName(),
                    MaintenanceGrpc.getDefragmentMethod().getFullMethodName(),
                    MaintenanceGrpc.getHashMethod().getFullMethodName(),
                    MaintenanceGrpc.getHashKVMethod().getFullMethodName(),
                    MaintenanceGrpc.getSnapshotMethod().getFullMethodName());

    private static final long UNKNOWN = 0;
    private static final Pattern VERSION_FORMAT = Pattern.compile("\\d+\\.\\d+(\\.\\d+)?");

    private static final Status ANOTHER_SNAPSHOT =
            Status.RESOURCE_EXHAUSTED.withDescription(
                    "balsa: this member is sending a snapshot already: wait, or ask another one");

    private final GroupVersion groupVersion;
    private final ReplicatedStore store;
    private final GroupAdministration group;
    private final ResponseHeaders headers;
    private final long quota;
    private final SortSpace sorting;

    /// A checksum reads the whole store, so one is computed at a time.
    private final ReentrantLock hashing = new ReentrantLock();

    /// A snapshot keeps the state of its moment in memory, so one is sent at a time.
    private final AtomicBoolean isSendingSnapshot = new AtomicBoolean();

    /// How much room this member has.
    ///
    /// @param quota the quota of this member, which is shown until the store has one
    /// @param sorting for snapshots and checksums
    public record Space(long quota, SortSpace sorting) {}

    /// The service for `group`, which replicates `store`.
    public EtcdMaintenance(
            GroupVersion groupVersion,
            ReplicatedStore store,
            GroupAdministration group,
            ResponseHeaders headers,
            Space space) {
        this.groupVersion = groupVersion;
        this.store = store;
        this.group = group;
        this.headers = headers;
        this.quota = space.quota();
        this.sorting = space.sorting();
    }

    /// Alarms are what is the case now, and that is all but one: `NOSPACE` can be raised by hand,
    /// to make the store refuse puts for a while. Only that can be cleared by hand, too.
    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> client) {
        var isQuestion = request.getAction() == AlarmAction.GET;
        var type = request.getAlarm();
        if (!EtcdErrors.permit(
                client,
                store.objection(isQuestion ? Authorization::knows : Authorization::administer))) {
            return;
        }
        if (isQuestion) {
            EtcdErrors.REPLIES.answer(
                    client,
                    answer(
                            alarms().stream()
                                    .filter(alarm ->
                                            type == AlarmType.NONE || type == alarm.getAlarm())
                                    .toList()));
        } else if (request.getAction() == AlarmAction.ACTIVATE) {
            if (type == AlarmType.NOSPACE) {
                var alarm = alarm(store.state().member(), type);
                EtcdErrors.REPLIES.answer(
                        client, () -> refusePuts(true), _ -> answer(List.of(alarm)));
            } else {
                client.onError(
                        EtcdErrors.unsupported("only NOSPACE can be raised by hand").asException());
            }
        } else if (type == AlarmType.CORRUPT) {
            EtcdErrors.REPLIES.answer(client, answer(List.of()));
        } else {
            EtcdErrors.REPLIES.answer(
                    client,
                    () ->
                            store.ask(KvStore::refusesPuts, Consistency.LINEARIZABLE)
                                    .thenCompose(refuses ->
                                            refuses
                                                    ? refusePuts(false)
                                                    : CompletableFuture.completedFuture(null)),
                    _ -> answer(List.of()));
        }
    }

    private CompletableFuture<StoreAnswer> refusePuts(boolean isRefusing) {
        return groupVersion.execute(new RefusePuts(isRefusing), 1);
    }

    private AlarmResponse answer(List<AlarmMember> alarms) {
        return AlarmResponse.newBuilder()
                .setHeader(headers.of(store.state().term()))
                .addAllAlarms(alarms)
                .build();
    }

    /// The store is full at the leader's quota, so that is the leader's alarm.
    private List<AlarmMember> alarms() {
        var alarms = new ArrayList<AlarmMember>();
        if (store.isFull()) {
            var state = store.state();
            var leader = state.leader();
            alarms.add(alarm(leader == null ? state.member() : leader, AlarmType.NOSPACE));
        }
        store.divergedFrom().forEach(member -> alarms.add(alarm(member, AlarmType.CORRUPT)));
        return alarms;
    }

    private static AlarmMember alarm(MemberId member, AlarmType type) {
        return AlarmMember.newBuilder().setMemberID(member.value()).setAlarm(type).build();
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
        if (!EtcdErrors.permit(client, store.objection(Authorization::knows))) {
            return;
        }
        EtcdErrors.REPLIES.answer(
                client, () -> store.ask(Size::of, Consistency.LOCAL), this::status);
    }

    /// @param bytes of the latest pairs, which the quota is for
    private record Size(long revision, long bytes, long historyBytes, long quota) {
        static Size of(KvStore store) {
            return new Size(
                    store.revision(), store.sizeBytes(), store.historyBytes(), store.quota());
        }
    }

    private StatusResponse status(Size size) {
        var state = store.state();
        var leader = state.leader();
        var answer =
                StatusResponse.newBuilder()
                        .setHeader(headers.of(state.term(), size.revision))
                        .setVersion(VERSION)
                        .setDbSize(size.bytes + size.historyBytes)
                        .setDbSizeInUse(size.bytes)
                        .setDbSizeQuota(size.quota == 0 ? quota : size.quota)
                        .setLeader(leader == null ? UNKNOWN : leader.value())
                        .setRaftTerm(state.term())
                        .setRaftIndex(state.commitIndex())
                        .setRaftAppliedIndex(state.appliedIndex())
                        .setIsLearner(state.membership().learners().contains(state.member()));
        if (leader == null) {
            answer.addErrors("etcdserver: no leader");
        }
        for (var alarm : alarms()) {
            answer.addErrors(
                    "memberID:%d alarm:%s".formatted(alarm.getMemberID(), alarm.getAlarm()));
        }
        return answer.build();
    }

    /// The digest with which members compare their states. In etcd, too, it is for tests, and no
    /// other cluster has the same.
    @Override
    public void hash(HashRequest request, StreamObserver<HashResponse> client) {
        if (!EtcdErrors.permit(client, store.objection(Authorization::administer))) {
            return;
        }
        EtcdErrors.REPLIES.answer(
                client,
                () ->
                        store.ask(
                                now ->
                                        HashResponse.newBuilder()
                                                .setHeader(
                                                        headers.of(
                                                                store.state().term(),
                                                                now.revision()))
                                                .setHash(Long.hashCode(now.stateDigest().value()))
                                                .build(),
                                Consistency.LOCAL),
                answer -> answer);
    }

    /// Reads the whole store, on a thread of its own, while everything else goes on.
    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> client) {
        if (!EtcdErrors.permit(client, store.objection(Authorization::administer))) {
            return;
        }
        EtcdErrors.REPLIES.answer(
                client,
                () -> store.ask(KvStore::revision, Consistency.LOCAL),
                _ -> hashInTurn(request.getRevision(), (ServerCallStreamObserver<?>) client));
    }

    private HashKVResponse hashInTurn(long revision, ServerCallStreamObserver<?> client)
            throws StatusException {
        hashing.lock();
        try {
            if (client.isCancelled()) {
                throw Status.CANCELLED.asException();
            }
            return hash(store.ask(KvStore::content, Consistency.LOCAL).join(), revision);
        } catch (IOException failure) {
            throw refusal(failure);
        } finally {
            hashing.unlock();
        }
    }

    private HashKVResponse hash(StoreContent content, long asked)
            throws StatusException, IOException {
        var revision = asked <= 0 ? content.revision() : asked;
        if (revision > content.revision()) {
            throw EtcdErrors.of(Problem.FUTURE_REVISION).asException();
        }
        if (revision < content.compactedRevision()) {
            throw EtcdErrors.of(Problem.COMPACTED).asException();
        }
        return HashKVResponse.newBuilder()
                .setHeader(headers.of(store.state().term(), content.revision()))
                .setHash(KvHash.of(content, revision, sorting))
                .setCompactRevision(content.compactedRevision())
                .setHashRevision(revision)
                .build();
    }

    /// There is no older version to go to, and so never a downgrade under way.
    @Override
    public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> client) {
        var isVersion = VERSION_FORMAT.matcher(request.getVersion()).matches();
        var refusal =
                request.getAction() == DowngradeAction.CANCEL
                        ? EtcdErrors.NO_DOWNGRADE
                        : isVersion ? EtcdErrors.BAD_DOWNGRADE : EtcdErrors.NO_VERSION;
        client.onError(refusal.asException());
    }

    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> client) {
        if (!EtcdErrors.permit(client, store.objection(Authorization::administer))) {
            return;
        }
        var header = headers.of(store.state().term());
        EtcdErrors.REPLIES.answer(
                client, DefragmentResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> client) {
        EtcdErrors.REPLIES.answer(
                client,
                () -> transfer(request.getTargetID()),
                moved ->
                        MoveLeaderResponse.newBuilder()
                                .setHeader(headers.of(group.state().term()))
                                .build());
    }

    private CompletableFuture<MembershipEntry> transfer(long to) throws StatusException {
        var state = group.state();
        if (!state.member().equals(state.leader())) {
            throw EtcdErrors.NOT_LEADER.asException();
        }
        if (to <= 0 || !state.membership().isVoter(MemberId.of(to))) {
            throw EtcdErrors.BAD_TRANSFEREE.asException();
        }
        return MemberId.of(to).equals(state.leader())
                ? CompletableFuture.completedFuture(state.effective())
                : group.ask(new GroupRequest.Transfer(MemberId.of(to)).always());
    }

    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
        if (!EtcdErrors.permit(client, store.objection(Authorization::administer))) {
            return;
        }
        if (!isSendingSnapshot.compareAndSet(false, true)) {
            client.onError(ANOTHER_SNAPSHOT.asException());
            return;
        }
        var header = headers.of(store.state().term());
        var sender =
                new SnapshotSender((ServerCallStreamObserver<SnapshotResponse>) client, header);
        var _ =
                store.ask(KvStore::content, Consistency.LINEARIZABLE)
                        // Without a leader, what this member has is the best there is.
                        .exceptionallyCompose(_ -> store.ask(KvStore::content, Consistency.LOCAL))
                        .thenAcceptAsync(
                                content -> send(content, header.getClusterId(), sender),
                                Thread::startVirtualThread)
                        .whenComplete((_, failure) -> {
                            isSendingSnapshot.set(false);
                            if (failure != null) {
                                client.onError(EtcdErrors.exception(failure));
                            }
                        });
    }

    private void send(StoreContent content, long cluster, SnapshotSender sender) {
        var state = store.state();
        var last = new EntryId(state.term(), state.appliedIndex());
        try (var snapshot = new SnapshotWriter(content, cluster, last, sorting)) {
            sender.send(snapshot);
        } catch (IOException failure) {
            throw new CompletionException(refusal(failure));
        }
    }

    private static StatusException refusal(IOException failure) {
        return failure instanceof DiskFullException
                ? Status.RESOURCE_EXHAUSTED
                        .withDescription("balsa: " + failure.getMessage())
                        .asException()
                : EtcdErrors.exception(failure);
    }
}
