package io.balsa.simulator.cluster;

import io.balsa.base.Disk;
import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.testkit.world.NetworkConditions;
import io.balsa.raft.testkit.world.SimulatedNetwork;
import io.balsa.raft.testkit.world.Trace;
import io.balsa.server.features.backup.BackupFeature;
import io.balsa.server.kernel.auth.Passwords;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.pipeline.AuditSink;
import io.balsa.server.main.startup.Environment.Tuning;
import io.balsa.simulator.network.ClientNetwork;
import io.balsa.simulator.world.Host;
import io.balsa.simulator.world.World;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// The members of one cluster, their clients, and the networks between them.
public final class SimulatedCluster {
    private static final double JOIN_LOSS_RATE = 0.02;

    private final World world;
    private final SplittableRandom random;
    private final Hardware hardware;
    private final Trace peerTrace;
    private final SimulatedNetwork peers;
    private final ClientNetwork clientNetwork;
    private final Ledger ledger;
    private final SimulatedObjectStore objectStore;
    private final List<SimulatedServer> members = new ArrayList<>();
    private final List<SimulatedApiClient> clients = new ArrayList<>();
    private final List<Consumer<SimulatedServer>> startListeners = new ArrayList<>();
    private final Redundancy redundancy = new Redundancy(this);
    private @Nullable CommittedMemberships memberships;
    private @Nullable String adminToken;
    private SessionLimits sessionLimits = SessionLimits.DEFAULT;
    private int revokeKeysMax = KvStore.REVOKE_KEYS_MAX;
    private ToIntFunction<MemberId> recentChangesMax = _ -> StoreOptions.DEFAULT.recentChangesMax();
    private Tuning tuning = Tuning.DEFAULT;
    private int backupObjectBytes = BackupFeature.OBJECT_BYTES;
    private Function<SimulatedServer, AuditSink> auditSinks = _ -> AuditSink.logger();
    private BiPredicate<SimulatedServer, SimulatedServer> isCut = (_, _) -> false;
    private Predicate<SimulatedServer> isInDns = member -> !member.isSwitchedOff();
    private double joinLossRate;
    private boolean expectsRefusals;
    private int clientCount;
    private int versionOfNewMachines = KvStore.VERSION;

    public SimulatedCluster(World world, SplittableRandom random, Hardware hardware) {
        this.world = world;
        this.random = random;
        this.hardware = hardware;
        this.peerTrace = Trace.digestOf(world.time());
        this.peers =
                new SimulatedNetwork(
                        world.time(),
                        random.split(),
                        peerTrace,
                        NetworkConditions.perfect(hardware.network()),
                        this::onSent);
        this.clientNetwork = new ClientNetwork(world, random.split(), hardware.network());
        this.ledger = new Ledger(world);
        this.objectStore = new SimulatedObjectStore(world);
    }

    private void onSent(MemberId from, MemberId to, PeerMessage message) {
        if (message.body() instanceof PeerMessage.SnapshotOffer) {
            for (var leader : members) {
                members.stream()
                        .filter(member -> leader.id().equals(from) && member.id().equals(to))
                        .forEach(member -> member.onOffer(leader));
            }
        }
    }

    /// The settings that make `id` one of the first `size` members, or a member that joins them if
    /// its id is higher. Member 1 bootstraps the cluster.
    public static Map<String, String> settings(long id, int size) {
        var peers =
                LongStream.rangeClosed(1, size)
                        .filter(other -> other != id)
                        .mapToObj(other -> other + "=" + peerAddress(other))
                        .collect(Collectors.joining(","));
        var settings = new TreeMap<String, String>();
        settings.put("node.node_id", Long.toString(id));
        settings.put("node.listen_addr", peerAddress(id));
        settings.put("node.data_dir", "data");
        settings.put("http.listen_addr", clientAddress(id));
        settings.put("internal.bcrypt_cost", Integer.toString(Passwords.COST_MIN));
        settings.put("cluster.bootstrap", Boolean.toString(id == 1));
        settings.put("cluster.join", Boolean.toString(id > size));
        if (!peers.isEmpty()) {
            settings.put("cluster.peers", peers);
        }
        return settings;
    }

    public static String peerAddress(long id) {
        return "10.0.0." + id + ":2380";
    }

    public static String clientAddress(long id) {
        return "10.0.0." + id + ":2379";
    }

    /// Adds a machine with an empty disk for a member. It is not running.
    ///
    /// @param settings like the overrides of a configuration file
    /// @throws IllegalArgumentException if they are invalid
    public SimulatedServer add(Map<String, String> settings) {
        var member = new SimulatedServer(this, newHost(), random.split(), settings);
        member.install(versionOfNewMachines);
        members.add(member);
        return member;
    }

    /// Sets the version that is installed on the machines added from now on.
    public void setVersionOfNewMachines(int version) {
        versionOfNewMachines = version;
    }

    /// Stops a member permanently.
    public void decommission(SimulatedServer member) {
        member.switchOff();
        members.remove(member);
    }

    /// Starts a client process on a machine of its own.
    public SimulatedApiClient newClient(String name) {
        var client = new SimulatedApiClient(this, newHost(), name, ++clientCount);
        clients.add(client);
        return client;
    }

    private Host newHost() {
        return new Host(world, random.split(), hardware.clockDrift(), hardware.processing());
    }

    /// The members that have not been decommissioned, whether or not they are running.
    public List<SimulatedServer> members() {
        return List.copyOf(members);
    }

    /// The running members that belong to the leader's membership; none if there is no leader.
    public List<SimulatedServer> activeMembers() {
        var leader = leader();
        return members.stream()
                .filter(member -> leader != null && member.follows(leader))
                .filter(member -> member.state().membership().members().contains(member.id()))
                .toList();
    }

    /// The member with this client address; null if there is none.
    public @Nullable SimulatedServer memberAt(String address) {
        return members.stream()
                .filter(each -> each.address().equals(address))
                .findAny()
                .orElse(null);
    }

    /// The client processes that have not crashed.
    public List<SimulatedApiClient> clients() {
        clients.removeIf(client -> !client.isAlive());
        return List.copyOf(clients);
    }

    /// The running member that leads the latest term; null if there is none.
    public @Nullable SimulatedServer leader() {
        return members.stream()
                .filter(member -> member.isUp() && member.state().role() instanceof Role.Leader)
                .max(Comparator.comparingLong(member -> member.state().term()))
                .orElse(null);
    }

    /// Whether there is a leader, no membership change is in progress, and all members are running
    /// and have everything that they ever acknowledged.
    public boolean isHealthy() {
        var leader = leader();
        if (leader == null || !leader.state().allVotersProven()) {
            return false;
        }
        var membership = leader.state().membership();
        return !membership.isJoint()
                && membership.isVoter(leader.id())
                && members.stream()
                        .filter(member -> membership.members().contains(member.id()))
                        .filter(member -> !member.isUp() || member.group().equals(leader.group()))
                        .allMatch(member -> member.follows(leader));
    }

    /// Calls `listener` whenever a member has started.
    public void onStart(Consumer<SimulatedServer> listener) {
        startListeners.add(listener);
    }

    void onStarted(SimulatedServer member) {
        startListeners.forEach(listener -> listener.accept(member));
    }

    /// Changes how many sessions the store keeps. No member may have started yet.
    public void limitSessions(SessionLimits limits) {
        sessionLimits = limits;
        ledger.use(newStore(new MemoryDisk(), StoreOptions.DEFAULT, SimulatedServer.NEXT_VERSION));
    }

    /// Changes how many keys of ended leases one command deletes. No member may have started yet.
    public void limitRevocations(int keysMax) {
        revokeKeysMax = keysMax;
        ledger.use(newStore(new MemoryDisk(), StoreOptions.DEFAULT, SimulatedServer.NEXT_VERSION));
    }

    /// Changes how many recent changes each member keeps in memory, from its next start on.
    public void limitRecentChanges(ToIntFunction<MemberId> changesMax) {
        recentChangesMax = changesMax;
    }

    int recentChangesMax(MemberId member) {
        return recentChangesMax.applyAsInt(member);
    }

    /// An empty store with the limits of this cluster.
    KvStore newStore(Disk disk, StoreOptions options, int version) {
        return new KvStore(
                disk, options.withLimits(sessionLimits, revokeKeysMax).supporting(version));
    }

    /// Changes the built-in limits of the members that start from now on.
    public void tune(UnaryOperator<Tuning> change) {
        tuning = change.apply(tuning);
    }

    /// Sets the size at which a backup object is full, for members that start from now on.
    public void limitBackupObjects(int bytes) {
        backupObjectBytes = bytes;
    }

    int backupObjectBytes() {
        return backupObjectBytes;
    }

    public Tuning tuning() {
        return tuning;
    }

    /// Redirects the audit log of the members that start from now on.
    public void auditTo(Function<SimulatedServer, AuditSink> sinks) {
        auditSinks = sinks;
    }

    AuditSink auditSinkOf(SimulatedServer member) {
        return auditSinks.apply(member);
    }

    /// Configures an admin token for the members that start from now on.
    public void setAdminToken(String token) {
        adminToken = token;
    }

    /// Null if none is configured.
    public @Nullable String adminToken() {
        return adminToken;
    }

    public World world() {
        return world;
    }

    public Hardware hardware() {
        return hardware;
    }

    /// The network between members.
    public SimulatedNetwork peers() {
        return peers;
    }

    /// Decides between which machines the requests of [JoinNetwork] cannot pass, in one direction.
    /// Some of the others are lost too.
    public void cutJoinRequests(BiPredicate<SimulatedServer, SimulatedServer> between) {
        isCut = between;
        joinLossRate = JOIN_LOSS_RATE;
    }

    double joinLossRate() {
        return joinLossRate;
    }

    /// From now on, a member that refuses to start or to go on violates nothing.
    public void expectRefusals() {
        expectsRefusals = true;
    }

    boolean expectsRefusals() {
        return expectsRefusals;
    }

    boolean isCut(SimulatedServer from, SimulatedServer to) {
        return isCut.test(from, to);
    }

    /// Decides which machines [JoinNetwork#DNS_NAME] resolves to. By default, all that are on.
    public void listInDns(Predicate<SimulatedServer> isListed) {
        isInDns = isListed;
    }

    List<Address> addressesInDns() {
        return members.stream()
                .filter(isInDns)
                .map(each -> each.config().node().advertised())
                .toList();
    }

    /// A digest of all messages between members.
    public long peerDigest() {
        return peerTrace.digest();
    }

    public ClientNetwork clientNetwork() {
        return clientNetwork;
    }

    /// The committed memberships. The first call must come before the members start.
    public CommittedMemberships memberships() {
        if (memberships == null) {
            memberships = new CommittedMemberships(this);
        }
        return memberships;
    }

    public Redundancy redundancy() {
        return redundancy;
    }

    /// Where the members keep their continuous backup, whatever its URL.
    public SimulatedObjectStore objectStore() {
        return objectStore;
    }

    public Ledger ledger() {
        return ledger;
    }
}
