package io.balsa.simulator.property.backup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.main.startup.StartException;
import io.balsa.simulator.cluster.Hardware;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.world.Choice;
import io.balsa.simulator.world.World;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// A new cluster that was restored from a backup, and a client of it. Its methods advance time.
final class RestoredCluster implements AutoCloseable {
    private static final String ADMIN_TOKEN = "the-admin-token-of-the-restored-cluster";
    private static final long TIMEOUT_NANOS = SECONDS.toNanos(5);

    private static final long PAUSE_NANOS_MAX = MILLISECONDS.toNanos(20);

    /// Long enough that no lease expires while the cluster is checked.
    private static final Duration LEASE_GRACE = Duration.ofMinutes(1);

    private final SimulatedCluster cluster;
    private final SimulatedApiClient client;
    private final SplittableRandom random;

    /// @param response null unless the status is OK
    record Result<A>(@Nullable A response, Status status) {}

    /// Restores the members one after the other, starts them, and waits for a leader.
    RestoredCluster(
            World world, SplittableRandom random, StoreContent backup, int size, boolean isBumped)
            throws IOException, StartException {
        this.random = random;
        this.cluster = new SimulatedCluster(world, random.split(), Hardware.IDEAL);
        this.client = cluster.newClient("client of the restored cluster");
        cluster.setAdminToken(ADMIN_TOKEN);
        var voters = new TreeMap<MemberId, String>();
        for (var id = 1; id <= size; id++) {
            var settings = SimulatedCluster.settings(id, size);
            settings.put("limits.store_bytes_max", Integer.toString(1 << 30));
            voters.put(cluster.add(settings).id(), SimulatedCluster.peerAddress(id));
        }
        for (var member : cluster.members()) {
            world.runFor(random.nextLong(PAUSE_NANOS_MAX));
            var options = new RestoredStore.Options(!isBumped, null, LEASE_GRACE, false);
            member.restore(new RestoredStore(backup, options, Progress.IGNORED), voters);
            member.start();
        }
        new EveryoneIsServed(cluster).await(List::of);
    }

    /// Loses all members but the leader, and forces it into a cluster of its own. Its log must be
    /// durable first, because its followers can commit an entry without it (Raft thesis §10.2.1).
    void keepOnlyTheLeader() {
        var members = List.copyOf(cluster.members());
        var leader = members.getFirst().state().leader();
        var _ =
                cluster.world()
                        .runUntil(
                                () -> members.stream().allMatch(RestoredCluster::isDurable),
                                TIMEOUT_NANOS);
        members.forEach(SimulatedServer::crash);
        members.stream()
                .filter(member -> !member.id().equals(leader))
                .forEach(cluster::decommission);
        cluster.members().forEach(SimulatedServer::forceNewCluster);
        new EveryoneIsServed(cluster).await(List::of);
    }

    private static boolean isDurable(SimulatedServer member) {
        var log = member.state().log();
        return log.durableIndex() >= log.commitIndex();
    }

    /// Calls any member as `root`.
    <Q, A> Result<A> call(MethodDescriptor<Q, A> method, Q request) {
        return call(ADMIN_TOKEN, method, request);
    }

    <Q, A> Result<A> call(String token, MethodDescriptor<Q, A> method, Q request) {
        var members = cluster.members();
        var address = Choice.any(members, random).address();
        var result = new CompletableFuture<Result<A>>();
        new UnaryCall(client, address, SimulatedApiClient.headers(token), TIMEOUT_NANOS)
                .send(
                        method,
                        request,
                        (response, status) -> result.complete(new Result<>(response, status)));
        var _ = cluster.world().runUntil(result::isDone, 2 * TIMEOUT_NANOS);
        return result.getNow(new Result<>(null, Status.DEADLINE_EXCEEDED));
    }

    @Override
    public void close() {
        client.crash();
        cluster.members().forEach(cluster::decommission);
    }
}
