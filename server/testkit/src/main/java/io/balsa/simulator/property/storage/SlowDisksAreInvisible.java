package io.balsa.simulator.property.storage;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.simulator.cluster.ClusterSettings;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// While the disk of one member hangs and the others are a healthy quorum, its clients' writes and
/// linearizable reads take a few round trips. That includes the time in which it hands over its
/// leadership, and cannot store the next term.
///
/// A leader that retains hardly any log may purge an entry before it is sent. No member can hide
/// that it needs a snapshot and cannot store one, so the check ends there.
public record SlowDisksAreInvisible(SimulatedCluster cluster, RandomGenerator random)
        implements Property {
    /// A write through a follower takes six messages, and a handover as many again. The rest is for
    /// the tail of the random delays.
    private static final int MESSAGES_MAX = 30;

    private static final long STALL_NANOS =
            MILLISECONDS.toNanos(ClusterSettings.ELECTION_MILLIS_MAX);

    /// A leader that was slow during the faults may hand over for this long after them. If its
    /// successor's disk hangs at that very moment, it cannot store its vote, and no one leads.
    private static final long HANDOVER_NANOS = 2 * STALL_NANOS;

    private static final long RECOVERY_NANOS = 60_000_000_000L;

    private static final ByteString KEY = ByteString.copyFromUtf8("storage/slow");

    @Override
    public void check() {
        var world = cluster.world();
        world.runFor(HANDOVER_NANOS);
        new EveryoneIsServed(cluster).await(List::of);
        if (!world.runUntil(this::areAllWell, RECOVERY_NANOS)) {
            world.fail(getClass(), "a member does not recover from the faults");
        }
        var members = cluster.activeMembers();
        var slow = members.get(random.nextInt(members.size()));
        if (slow.state().membership().voters().size() < 3) {
            return;
        }
        var client = cluster.newClient("client of a slow member");
        var wasLeader = slow.equals(cluster.leader());
        slow.running()
                .process()
                .control()
                .forgetWrites("apply"); // It may have restored a snapshot.
        slow.host().machine().hangDisk();
        for (var end = world.now() + STALL_NANOS; world.now() < end && !needsSnapshot(slow); ) {
            call(client, slow, KVGrpc.getPutMethod(), PutRequest.newBuilder().setKey(KEY).build());
            call(
                    client,
                    slow,
                    KVGrpc.getRangeMethod(),
                    RangeRequest.newBuilder().setKey(KEY).build());
            world.runFor(STALL_NANOS / 20);
        }
        if (wasLeader && !slow.equals(cluster.leader())) {
            world.count("storage: a leader with a hung disk hands over unnoticed");
        }
        slow.host().machine().unhangDisk();
    }

    /// A disk that was full counts as full until the next attempt to write, and one that was slow
    /// may still be busy with its last slow write.
    private boolean areAllWell() {
        return cluster.isHealthy()
                && cluster.activeMembers().stream().noneMatch(this::awaitsResend)
                && cluster.activeMembers().stream()
                        .allMatch(member ->
                                member.state().disk() == DiskState.WRITABLE
                                        && member.state().log().durableIndex()
                                                == member.state().lastEntry().index()
                                        && member.running().kernel().store().refusal() == null);
    }

    /// A follower gets no entries until a lost probe or append is sent again.
    private boolean awaitsResend(SimulatedServer member) {
        var leader = cluster.leader();
        if (leader == null) {
            return false;
        }
        var follower = leader.state().followers().get(member.id());
        return follower != null
                && (follower.progress().phase() == Phase.PROBING
                        || follower.progress().matchedIndex() < leader.state().commitIndex());
    }

    private boolean needsSnapshot(SimulatedServer slow) {
        var leader = cluster.leader();
        return leader != null
                && leader.state().log().purged().index() > slow.state().lastEntry().index();
    }

    /// A full store rejects a put, which is a response too.
    private <Q, A> void call(
            SimulatedApiClient client,
            SimulatedServer slow,
            MethodDescriptor<Q, A> method,
            Q request) {
        var ends = new ArrayList<Status>();
        var headers = SimulatedApiClient.headers(cluster.adminToken());
        new UnaryCall(client, slow.address(), headers, 2 * UnaryCall.TIMEOUT_NANOS)
                .send(method, request, (_, status) -> ends.add(status));
        var hardware = cluster.hardware();
        var nanos =
                MESSAGES_MAX
                        * (hardware.network().meanNanos()
                                + 2 * hardware.processing().run().meanNanos()
                                + hardware.processing().diskRun().meanNanos());
        var isServed =
                cluster.world().runUntil(() -> !ends.isEmpty(), nanos)
                        && ends.getFirst().getCode() != Status.Code.UNAVAILABLE;
        if (!isServed && !needsSnapshot(slow)) {
            cluster.world()
                    .fail(
                            getClass(),
                            "%s at %s, whose disk hangs, is not served within %d ms: %s"
                                    .formatted(
                                            method.getBareMethodName(),
                                            slow,
                                            NANOSECONDS.toMillis(nanos),
                                            ends));
        }
    }
}
