package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import io.balsa.raft.model.Role;
import io.balsa.simulator.cluster.Hardware;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.network.SimulatedChannel;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/// One cluster of real members in virtual time, without sockets or threads.
///
/// Everything runs on the test's thread. Time advances only while the test waits through this
/// fixture: in a blocking stub, in [#await], in [#advance] or in a [StreamReader]. Any other way of
/// waiting would hang. The seed is fixed, so a test does the same in every run.
public final class VirtualMembers implements AfterEachCallback {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private final World world = new World(false);
    private final SimulatedCluster cluster;
    private final SimulatedApiClient client;

    /// Null unless the test uses HTTP, because its meters are slow to create.
    private @Nullable VirtualHttpClient http;

    public VirtualMembers() {
        this(1);
    }

    /// For a further cluster of the same test, which must not draw the same random numbers.
    public VirtualMembers(long seed) {
        cluster = new SimulatedCluster(world, new SplittableRandom(seed), Hardware.IDEAL);
        client = cluster.newClient("the test");
    }

    // ---- Clusters ----

    /// A single-member cluster that has elected itself and applied its first entry.
    public SimulatedServer alone() {
        return alone(Map.of());
    }

    /// A single-member cluster with additional settings.
    public SimulatedServer alone(Map<String, String> more) {
        var member = start(settings(1, 1, more));
        await(() -> leads(member) && member.state().appliedIndex() > 0);
        return member;
    }

    /// Three members of one cluster that agree on the leader.
    public List<SimulatedServer> three() {
        return three(Map.of());
    }

    /// Three members with additional settings.
    public List<SimulatedServer> three(Map<String, String> more) {
        return startAll(settingsOfThree(more));
    }

    /// Starts a cluster that has a leader and tolerates the loss of any one member. Member 1 starts
    /// last, because it bootstraps the cluster and is elected immediately if the others are
    /// running.
    public List<SimulatedServer> startAll(List<Map<String, String>> settings) {
        var members = settings.stream().map(this::add).toList();
        members.reversed().forEach(SimulatedServer::start);
        members.forEach(this::awaitLeader);
        await(() -> members.stream().anyMatch(member -> member.state().allVotersProven()));
        return members;
    }

    /// A member of three that has caught up, and knows no leader because the other two have
    /// stopped.
    public SimulatedServer withoutAQuorum() {
        var members = three();
        var last = members.getLast();
        var _ =
                KVGrpc.newBlockingStub(channel(last))
                        .range(RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build());
        advance(Duration.ofSeconds(1)); // Now it publishes its name and its quota.
        members.subList(0, 2).forEach(this::stopWithoutTransfer);
        await(() -> last.state().leader() == null);
        return last;
    }

    /// Three members that know each other but have not been bootstrapped.
    public List<SimulatedServer> threeUnbootstrapped() {
        return settingsOfThree(Map.of("cluster.bootstrap", "false")).stream()
                .map(this::start)
                .toList();
    }

    // ---- Settings ----

    /// The mutable settings of each member of a three-member cluster.
    public static List<Map<String, String>> settingsOfThree(Map<String, String> more) {
        return LongStream.rangeClosed(1, 3).mapToObj(id -> settings(id, 3, more)).toList();
    }

    /// The mutable settings of a member that joins the members of `first`, whose ids are lower.
    public static Map<String, String> joining(long id, List<SimulatedServer> first) {
        return settings(id, first.size(), Map.of());
    }

    /// The mutable settings of one member of a cluster of `size`.
    public static Map<String, String> settings(long id, int size, Map<String, String> more) {
        var settings = SimulatedCluster.settings(id, size);
        settings.put("internal.check_contracts", "true");
        settings.putAll(more);
        return settings;
    }

    // ---- Life cycle ----

    /// Starts a member with an empty disk and only these settings.
    public SimulatedServer start(Map<String, String> settings) {
        var member = add(settings);
        member.start();
        var configured = member.config().cluster();
        var foundsAlone = configured.bootstrap() && configured.peers().isEmpty();
        if ((configured.isJoining() || foundsAlone) && configured.discovery() == null) {
            runUntil(member::isUp); // It asks for its cluster, or waits for a call from it.
        }
        return member;
    }

    /// Adds a member with an empty disk and only these settings, but does not start it.
    public SimulatedServer add(Map<String, String> settings) {
        var member = cluster.add(settings);
        if (http != null) {
            http.measure(member);
        }
        return member;
    }

    /// Shuts a member down gracefully. A leader transfers its leadership first.
    public void stop(SimulatedServer member) {
        member.stop(true);
        await(() -> !member.isUp());
    }

    /// Shuts a member down as if the whole cluster were shutting down.
    public void stopWithoutTransfer(SimulatedServer member) {
        member.stop(false);
        await(() -> !member.isUp());
    }

    /// Stops a member if it is running, and starts it from its disk.
    public void restart(SimulatedServer member) {
        stop(member);
        member.start();
    }

    /// Drops all messages between this member and the other members, until [#heal].
    public void separate(SimulatedServer member) {
        var others = new ArrayList<>(cluster.members());
        others.remove(member);
        for (var other : others) {
            cluster.peers().cut(member.id(), other.id());
            cluster.peers().cut(other.id(), member.id());
        }
    }

    /// Ends all partitions.
    public void heal() {
        cluster.peers().heal();
    }

    // ---- Clients ----

    /// A channel with a connection of its own. Its blocking stubs advance time.
    public ManagedChannel channel(SimulatedServer member) {
        return new SimulatedChannel(
                cluster.clientNetwork(),
                client.caller(),
                member.address(),
                List.of(new BlockingCalls(this)));
    }

    /// The HTTP client. It can call only the members that are added after its first use, so keep it
    /// in a field.
    public VirtualHttpClient http() {
        if (http == null) {
            http = new VirtualHttpClient(this);
        }
        return http;
    }

    /// A deadline in virtual time, for a stub's `withDeadline`.
    public Deadline deadlineAfter(Duration timeout) {
        return client.deadlineAfter(timeout.toNanos());
    }

    // ---- Time ----

    /// Waits until the member knows a leader.
    public void awaitLeader(SimulatedServer member) {
        await(() -> member.isUp() && member.state().leader() != null);
    }

    /// Waits until one of these members is the leader, and returns it.
    public SimulatedServer leader(List<SimulatedServer> members) {
        await(() -> members.stream().anyMatch(VirtualMembers::leads));
        return members.stream().filter(VirtualMembers::leads).findFirst().orElseThrow();
    }

    /// Waits for a leader, and returns the other members.
    public List<SimulatedServer> followers(List<SimulatedServer> members) {
        var leader = leader(members);
        return members.stream().filter(member -> !member.equals(leader)).toList();
    }

    private static boolean leads(SimulatedServer member) {
        return member.isUp() && member.state().role() instanceof Role.Leader;
    }

    /// Waits until a condition holds. It is evaluated every millisecond, and may make calls.
    public void await(BooleanSupplier condition) {
        var deadline = now().plus(TIMEOUT);
        while (!condition.getAsBoolean()) {
            if (now().compareTo(deadline) > 0) {
                throw new AssertionError("timed out waiting for a condition");
            }
            advance(POLL_INTERVAL);
        }
    }

    /// Waits for a future and returns its result, or throws the unchecked exception with which it
    /// has failed, as a blocking stub does.
    public <T> T await(Future<T> future) {
        runUntil(future::isDone);
        if (future.state() != Future.State.FAILED) {
            return future.resultNow();
        }
        if (future.exceptionNow() instanceof RuntimeException failure) {
            throw failure;
        }
        throw new AssertionError(future.exceptionNow());
    }

    /// Stops at the very event that makes a condition true, which must not make calls.
    public void runUntil(BooleanSupplier condition) {
        if (!world.runUntil(condition, TIMEOUT.toNanos())) {
            throw new AssertionError("timed out waiting for a response");
        }
    }

    public void advance(Duration duration) {
        world.runFor(duration.toNanos());
    }

    /// The time since the test began.
    public Duration now() {
        return Duration.ofNanos(world.now());
    }

    /// For faults and observations that this fixture has no method for.
    public SimulatedCluster cluster() {
        return cluster;
    }

    /// The process that makes the test's calls.
    public SimulatedApiClient client() {
        return client;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (http != null) {
            http.close();
        }
        world.close();
        var violation = world.violation();
        if (violation != null && context.getExecutionException().isEmpty()) {
            throw violation;
        }
    }
}
