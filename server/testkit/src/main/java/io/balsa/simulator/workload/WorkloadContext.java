package io.balsa.simulator.workload;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.AdminToken;
import io.balsa.client.ClientOptions;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.simulator.cluster.ClusterSettings;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.fault.ClusterFaults;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.Choice;
import io.balsa.simulator.world.World;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/// What a [Workload] is given.
///
/// @param random the workload's own, so that it behaves alike when other workloads are left out
/// @param clients how many clients it should have, at least 1
/// @param settings the settings of a member, by id; the same again for the same id
/// @param properties receives the properties that it wants checked
public record WorkloadContext(
        SimulatedCluster cluster,
        ClusterFaults faults,
        RandomGenerator random,
        int clients,
        ClusterSettings settings,
        Consumer<Property> properties) {
    /// The admin token, in runs that have users. It authenticates as `root`.
    public static final String ADMIN_TOKEN = "the-admin-token-of-the-simulation";

    /// The password of `root`, which never changes.
    public static final String ROOT_PASSWORD = "secret";

    public World world() {
        return cluster.world();
    }

    public Ledger ledger() {
        return cluster.ledger();
    }

    /// Has a property checked at the end of the run, and returns it.
    public <P extends Property> P checking(P property) {
        properties.accept(property);
        return property;
    }

    /// A random element.
    public <T> T any(List<T> candidates) {
        return Choice.any(candidates, random);
    }

    /// True once in `times`.
    public boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    /// A random time with an exponential distribution.
    public long drawNanos(long meanMillis) {
        return new Delay(0, MILLISECONDS.toNanos(meanMillis)).draw(random);
    }

    /// The client address of any member, which may be down, joining or removed.
    public String anyAddress() {
        return any(cluster.members()).address();
    }

    /// A running follower that the cluster can do without; null if there is none, or if the cluster
    /// is not healthy.
    public @Nullable SimulatedServer anyFollower() {
        var leader = cluster.leader();
        if (leader == null || !cluster.isHealthy()) {
            return null;
        }
        var voters = leader.state().membership().voters();
        var followers =
                cluster.members().stream()
                        .filter(member -> voters.contains(member.id()) && !member.equals(leader))
                        .toList();
        return followers.size() < 2 ? null : any(followers);
    }

    /// Headers that give a call all permissions.
    public Metadata asRoot() {
        return SimulatedApiClient.headers(cluster.adminToken());
    }

    /// The options of a Java client that has all permissions, and knows all present and future
    /// members.
    public ClientOptions javaOptions() {
        var endpoints =
                LongStream.rangeClosed(1, settings.lastId())
                        .mapToObj(SimulatedCluster::clientAddress)
                        .toArray(String[]::new);
        var options =
                ClientOptions.of(endpoints)
                        .withTimeout(Duration.ofSeconds(3))
                        .withAttemptTimeout(Duration.ofMillis(600));
        return cluster.adminToken() == null
                ? options
                : options.withAdminToken(new AdminToken(ADMIN_TOKEN))
                        .withLogin(new ClientOptions.Login("root", ROOT_PASSWORD));
    }

    /// Sends one unary request as `root` to any member, without retries.
    public <Q, A> void call(
            SimulatedApiClient client,
            MethodDescriptor<Q, A> method,
            Q request,
            UnaryCall.Outcome<A> outcome) {
        new UnaryCall(client, anyAddress(), asRoot(), UnaryCall.TIMEOUT_NANOS)
                .send(method, request, outcome);
    }
}
