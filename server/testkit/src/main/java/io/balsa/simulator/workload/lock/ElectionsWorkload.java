package io.balsa.simulator.workload.lock;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.lock.ObserversSeeTrueLeaders;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.simulator.workload.lease.OpenCall;
import io.balsa.wire.etcd.CampaignRequest;
import io.balsa.wire.etcd.CampaignResponse;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.LeaderKey;
import io.balsa.wire.etcd.LeaderRequest;
import io.balsa.wire.etcd.ProclaimRequest;
import io.balsa.wire.etcd.ResignRequest;
import io.grpc.Status;

import java.util.List;
import java.util.function.Consumer;

/// Candidates in one election, who proclaim a value when they lead, and an observer.
///
/// After the faults, a leader resigns only when the observer has seen it. So an observer that is
/// stuck keeps the run from ending.
public final class ElectionsWorkload implements Workload {
    private static final ByteString NAME = ByteString.copyFromUtf8("elections");
    private static final LeaderRequest LEADER = LeaderRequest.newBuilder().setName(NAME).build();
    private static final long POLL_NANOS = MILLISECONDS.toNanos(10);

    private final WorkloadContext context;
    private final LockContenders<CampaignResponse> candidates;
    private final SimulatedApiClient observer;

    /// The highest fencing token of a leader that the observer has seen.
    private long observedToken;

    private int values;
    private boolean isFinishing;

    public ElectionsWorkload(WorkloadContext context) {
        this.context = context;
        this.candidates = new LockContenders<>(context, new Api(), NAME, "candidate");
        this.observer = context.cluster().newClient("election observer");
        context.checking(new ObserversSeeTrueLeaders(context.cluster(), candidates.history()));
    }

    private final class Api implements LockApi<CampaignResponse> {
        @Override
        public OpenCall<?, CampaignResponse> acquire(
                SimulatedApiClient client,
                long lease,
                Consumer<CampaignResponse> onGranted,
                Consumer<Status> onFailure) {
            var call =
                    new OpenCall<>(
                            context,
                            client,
                            ElectionGrpc.getCampaignMethod(),
                            onGranted,
                            onFailure);
            call.sendOnly(
                    CampaignRequest.newBuilder()
                            .setName(NAME)
                            .setLease(lease)
                            .setValue(newValue())
                            .build());
            return call;
        }

        @Override
        public void holdAndRelease(
                SimulatedApiClient client, CampaignResponse grant, Consumer<Status> onReleased) {
            var leader = grant.getLeader();
            if (context.oneIn(2)) {
                var proclaim = ProclaimRequest.newBuilder().setLeader(leader).setValue(newValue());
                context.call(
                        client, ElectionGrpc.getProclaimMethod(), proclaim.build(), (_, _) -> {});
            }
            if (context.oneIn(3)) {
                context.call(observer, ElectionGrpc.getLeaderMethod(), LEADER, (_, _) -> {});
            }
            client.startAfter(
                    context.drawNanos(isFinishing ? 5 : 250),
                    () -> resign(client, leader, onReleased));
        }
    }

    private void resign(SimulatedApiClient client, LeaderKey leader, Consumer<Status> onResigned) {
        if (isFinishing
                && observedToken < leader.getRev()
                && context.ledger().store().lease(leader.getLease()) != null) {
            client.startAfter(POLL_NANOS, () -> resign(client, leader, onResigned));
        } else {
            var resign = ResignRequest.newBuilder().setLeader(leader).build();
            context.call(
                    client,
                    ElectionGrpc.getResignMethod(),
                    resign,
                    (_, status) -> onResigned.accept(status));
        }
    }

    private ByteString newValue() {
        return ByteString.copyFromUtf8("v" + ++values);
    }

    private void observe() {
        new OpenCall<>(
                        context,
                        observer,
                        ElectionGrpc.getObserveMethod(),
                        leader ->
                                observedToken =
                                        Math.max(observedToken, leader.getKv().getCreateRevision()),
                        _ -> observer.startAfter(context.drawNanos(100), this::observe))
                .sendOnly(LEADER);
    }

    @Override
    public void start() {
        candidates.start();
        observe();
    }

    @Override
    public void finish() {
        isFinishing = true;
        candidates.finish();
    }

    @Override
    public List<String> pending() {
        return candidates.pending().toList();
    }
}
