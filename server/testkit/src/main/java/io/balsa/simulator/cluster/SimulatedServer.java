package io.balsa.simulator.cluster;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.base.Disk;
import io.balsa.base.thread.OpenResources;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.RaftState;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.managed.ManagedMemberBuilder;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerPort;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.fault.FaultTarget;
import io.balsa.raft.testkit.world.InjectedReadError;
import io.balsa.raft.testkit.world.ReadFaults;
import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.features.Feature;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.features.backup.BackupFeature;
import io.balsa.server.features.backup.archive.Archive;
import io.balsa.server.features.backup.archive.Keyring;
import io.balsa.server.features.debug.DebugFeature;
import io.balsa.server.features.debug.DebugRequests.Diagnostics;
import io.balsa.server.features.tracing.Tracing;
import io.balsa.server.features.tracing.TracingFeature;
import io.balsa.server.kernel.lifecycle.Intent;
import io.balsa.server.kernel.lifecycle.PeerNetwork;
import io.balsa.server.kernel.lifecycle.Platform;
import io.balsa.server.kernel.lifecycle.Platform.Storage;
import io.balsa.server.kernel.lifecycle.RecoveryFiles;
import io.balsa.server.kernel.lifecycle.Supervisor;
import io.balsa.server.kernel.member.GracefulShutdown.ShutdownSteps;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.startup.ClientUrls;
import io.balsa.server.main.startup.ClusterId;
import io.balsa.server.main.startup.Environment;
import io.balsa.server.main.startup.IntentReader;
import io.balsa.server.main.startup.StartException;
import io.balsa.server.main.startup.Wiring;
import io.balsa.server.port.grpc.CallErrorInterceptor;
import io.balsa.simulator.world.Host;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.simulator.world.World;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// One member through all its restarts: the real services and APIs on a simulated machine.
public final class SimulatedServer implements FaultTarget {
    /// The cluster version of a made-up next release.
    public static final int NEXT_VERSION = KvStore.VERSION + 1;

    /// The directory of the revision files on its [#disk].
    public static final String STORE_DIRECTORY = "revisions";

    private static final String RECOVERY_DIRECTORY = "recovery";

    /// How long a shutdown waits for the calls in flight.
    private static final long DRAIN_NANOS = MILLISECONDS.toNanos(100);

    /// How long a service manager waits before it restarts a member that has failed.
    private static final long RESTART_NANOS = MILLISECONDS.toNanos(100);

    private final SimulatedCluster cluster;
    private final World world;
    private final Host host;
    private final SplittableRandom random;
    private final SplittableRandom objectStoreRandom;
    private final MemberId configuredId;
    private Map<String, String> settings;
    private ServerConfig configured;

    /// With the ids of its last start.
    private ServerConfig config;

    /// What its data directory says; null while that is empty.
    private @Nullable Identity identity;

    private Consumer<Identity> identityListener = _ -> {};

    /// Null while it has no process.
    private @Nullable Life life;

    private String refusal = "";
    private int operationsBeforeFailure = -1;

    private Supplier<@Nullable ServerMetrics> metrics = () -> null;
    private @Nullable Tracing tracing;
    private Diagnostics diagnostics = Diagnostics.NONE;
    private Keyring backupKeys = SimulatedObjectStore.KEYS;
    private @Nullable Incarnation incarnation;
    private int installedVersion;
    private int runningVersion;
    private int directoryVersion = KvStore.FIRST_VERSION;
    private boolean isStopping;
    private boolean hasBadReads;
    private boolean hadBadReads;
    private boolean hadCorruption;
    private boolean hadDamagedSource;
    private boolean isSwitchedOff;

    SimulatedServer(
            SimulatedCluster cluster,
            Host host,
            SplittableRandom random,
            Map<String, String> settings) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.host = host;
        this.random = random;
        this.objectStoreRandom = random.split();
        this.settings = Map.copyOf(settings);
        this.configured = read(settings);
        this.config = configured;
        this.configuredId =
                config.cluster().discovery() == null ? config.node().id() : Identity.NONE.member();
    }

    private static ServerConfig read(Map<String, String> settings) {
        try {
            return ConfigReader.withoutFile(settings);
        } catch (ConfigException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    /// Replaces the settings from the next start on.
    public void configure(Map<String, String> settings) {
        this.settings = Map.copyOf(settings);
        configured = read(settings);
        config = configured;
    }

    /// Installs a release that supports this cluster version. It runs from the next start on.
    public void install(int version) {
        installedVersion = version;
    }

    /// The lowest cluster version of a release that its data directory admits.
    public int directoryVersion() {
        return directoryVersion;
    }

    /// Lets each start create meters, which seeds do without because they are slow to create.
    public void measureWith(Supplier<@Nullable ServerMetrics> meters) {
        metrics = meters;
    }

    /// Records spans from the next start on.
    public void traceWith(Tracing spans) {
        tracing = spans;
    }

    /// Serves these diagnostics from its next start on.
    public void diagnoseWith(Diagnostics source) {
        diagnostics = source;
    }

    /// Sets the content of its `backup.key_file`, from its next start on.
    public void backUpWith(Keyring keys) {
        backupKeys = keys;
    }

    // ---- Life cycle ----

    /// Starts the member unless it is running. It stays down if its disk is full or unreadable.
    @Override
    public void start() {
        if (hasProcess() || isSwitchedOff) {
            return;
        }
        var started = new Life();
        life = started;
        refusal = "";
        world.whenDone(started.supervisor.end(), (cause, _) -> onEnd(started, cause));
        started.supervisor.start();
    }

    @Override
    public void startAndFail(int operations) {
        if (hasProcess() || isSwitchedOff) {
            return;
        }
        narrate("fails while it starts");
        operationsBeforeFailure = operations;
        start();
        operationsBeforeFailure = -1;
        crash();
    }

    private boolean hasJoinAddresses() {
        return IntentReader.hasJoinAddresses(configured);
    }

    /// The real supervisor on this machine, from the start of its process to the end.
    private final class Life implements Platform, Scheduler {
        final Supervisor supervisor = new Supervisor(this, this);
        final long leadersTerm = leadersTerm();
        final PeerNetwork network =
                new JoinNetwork(
                        cluster, random.split(), cluster.joinLossRate(), SimulatedServer.this);

        /// A member's threads end with it, so the next one gets a new process.
        SimulatedProcess process = host.boot();

        @Nullable CompletableFuture<Boolean> restart;
        boolean isListening;
        private IntentReader reader = new IntentReader(configured, identity);
        private @Nullable KvStore replica;

        @Override
        public @Nullable Identity owner() throws IOException {
            if (identity != null && disk().usedBytes() == 0) {
                identity = null;
            }
            if (operationsBeforeFailure >= 0) {
                disk().losePowerAfter(operationsBeforeFailure);
            }
            return identity;
        }

        @Override
        public Intent intent(@Nullable Identity owner) {
            reader = new IntentReader(configured, owner);
            return reader.intent(process.random());
        }

        @Override
        public Storage open(Identity owner) throws IOException {
            if (identity != null && !identity.equals(owner)) {
                throw new ForeignDirectory();
            }
            if (identity == null) {
                directoryVersion = KvStore.FIRST_VERSION;
                identityListener.accept(owner);
            }
            identity = owner;
            replica = newStore();
            return storage();
        }

        @Override
        public void moveTo(long other) {
            identity = new Identity(other, requireNonNull(identity).member());
            narrate("is forced into a new cluster");
        }

        @Override
        public void raiseVersion(int version) {
            directoryVersion = version;
        }

        @Override
        public void restore(Identity owner) throws IOException {
            throw new IOException("restore it with SimulatedServer.restore");
        }

        @Override
        public void discard() {
            narrate("discards its data");
            wipe();
        }

        @Override
        public List<String> backupTimelines() throws IOException {
            return BackupFeature.configured(configured) == null
                    ? List.of()
                    : cluster.objectStore().timelineNames();
        }

        @Override
        public RandomGenerator random() {
            return process.random();
        }

        @Override
        public PeerNetwork network() {
            return network;
        }

        @Override
        public void listen() {
            isListening = true;
        }

        @Override
        public Kernel start(
                Identity self, SortedMap<MemberId, Address> initialMembers, OpenData stores)
                throws StartException, IOException {
            config = reader.configOf(self, initialMembers);
            var isRepaired =
                    stores.repairs().stream().anyMatch(each -> each.contains("Quarantined"));
            narrate(isRepaired ? "starts and quarantines corrupt data" : "starts");
            if (!stores.repairs().isEmpty()) {
                cluster.redundancy().onDataLost();
            }
            isListening = true;
            return run(process, stores, requireNonNull(replica));
        }

        @Override
        public CompletableFuture<?> stop() {
            if (incarnation == null) {
                isListening = false;
                return CompletableFuture.completedFuture(true);
            }
            var stopped = new CompletableFuture<Boolean>();
            restart = stopped;
            shutDown(true);
            return stopped;
        }

        @Override
        public long nanoTime() {
            return process.nanoTime();
        }

        @Override
        public Timer schedule(Runnable task, long delayNanos) {
            return process.schedule(task, delayNanos);
        }
    }

    private static final class ForeignDirectory extends IOException {
        private static final long serialVersionUID = 1;

        ForeignDirectory() {
            super("the directory belongs to another member or cluster");
        }
    }

    private Storage storage() {
        return new Storage(logFiles(), disk(), storeDisk(), recoveryDisk());
    }

    private SegmentFiles logFiles() {
        return new SegmentFiles(disk(), cluster.hardware().segmentBytes());
    }

    /// Opens the log and the snapshots, and quarantines what is corrupt. The disk must have power.
    public MemberStores openStores() throws IOException {
        return MemberStores.open(logFiles(), disk(), true);
    }

    /// Fills its empty disk, as `balsa restore` does.
    ///
    /// @param voters the peer addresses of the new cluster's members
    public void restore(RestoredStore backup, SortedMap<MemberId, String> voters)
            throws IOException {
        restore(backup, voters, null);
    }

    /// Fills its empty disk with the successor of a cluster.
    ///
    /// @param predecessor a member of the cluster that the backup comes from
    public void restore(
            RestoredStore backup,
            SortedMap<MemberId, String> voters,
            @Nullable Identity predecessor)
            throws IOException {
        var old = predecessor == null ? 0 : predecessor.cluster();
        var address = configured.node().advertised().toString();
        var id =
                voters.keySet().stream()
                        .filter(voter -> address.equals(voters.get(voter)))
                        .findFirst()
                        .orElse(voters.firstKey());
        // As with `balsa restore`, members that are restored alone get different cluster ids.
        var own = voters.size() == 1 && old != 0 ? voters.hashCode() & 0xFFFF_0000L : 0;
        var member =
                new RestoredStore.InitialMember(
                        old == 0 ? ClusterId.of(configured) : old ^ 1 ^ own, id, voters, old);
        identity = new Identity(member.cluster(), id);
        try (var stores = openStores()) {
            var store = new KvStore(storeDisk(), StoreOptions.DEFAULT);
            backup.writeTo(stores, recoveryDisk(), member, store);
        }
        narrate("is restored from a backup");
    }

    /// Calls `listener` whenever an empty data directory gets its owner, before the member starts.
    public void listenToIdentity(Consumer<Identity> listener) {
        identityListener = listener;
    }

    /// Starts it once with `cluster.force_new`.
    public void forceNewCluster() {
        var usual = configured;
        var forced = new TreeMap<>(settings);
        forced.put("cluster.force_new", "true");
        configured = read(forced);
        start();
        configured = usual;
    }

    private KvStore newStore() {
        var options = config.storeOptions().withRecentChangesMax(cluster.recentChangesMax(id()));
        return cluster.newStore(storeDisk(), options, installedVersion);
    }

    private void onEnd(Life ended, @Nullable Exception cause) {
        if (cause == null || !ended.equals(life)) {
            return;
        }
        var failure =
                cause instanceof UncheckedIOException unchecked ? unchecked.getCause() : cause;
        if (failure instanceof Supervisor.Refusal || failure instanceof ForeignDirectory) {
            refusal = String.valueOf(failure.getMessage());
            narrate("refuses to go on");
            if (!cluster.expectsRefusals()) {
                world.fail(new Violation("MembersStart", this + " refuses: " + refusal));
            }
        } else if (failure instanceof IOException
                && (failure instanceof DiskFullException || hasBadReads || !disk().hasPower())) {
            narrate("cannot start because of its disk");
        } else {
            var violation = new Violation("MembersStart", this + " cannot start: " + failure);
            violation.initCause(failure);
            world.fail(violation);
        }
        kill();
    }

    /// Why its last process has ended itself; empty if it has not.
    public String refusal() {
        return refusal;
    }

    /// Why its process has not started the member yet; empty if it is not waiting.
    public String reasonForWaiting() {
        return life == null ? "" : life.supervisor.reasonForWaiting();
    }

    /// See [Supervisor#peerUrlsAt].
    public List<String> peerUrlsAt(String address, List<String> listed) {
        return requireNonNull(life).supervisor.peerUrlsAt(Address.parse(address), listed);
    }

    private Kernel run(SimulatedProcess process, OpenData stores, KvStore replica)
            throws StartException, IOException {
        var meters = metrics.get();
        runningVersion = installedVersion;
        var port =
                new SimulatedPeerPort(cluster.peers().transport(id(), process.control()), group());
        var timeouts = random.split();
        var recorder = cluster.ledger().recorder(this, replica);
        Consumer<ManagedMemberBuilder<?>> placement =
                raft ->
                        raft.runtime(process.control())
                                .random(timeouts)
                                .observer(recorder)
                                .version(installedVersion);
        var backup = new BackupFeature(_ -> archive(process), cluster.backupObjectBytes());
        var wired =
                Wiring.start(
                        config,
                        features(backup),
                        replica,
                        environment(process, stores, port, placement, meters));
        var member = wired.kernel();
        if (meters != null) {
            meters.bind(member, port::statistics);
        }
        var _ = member.publication().start(urls().attributes());
        var services = wired.apis().grpc().stream().map(CallErrorInterceptor::around).toList();
        var started = new Incarnation(process, wired, backup.running(), stores.repairs());
        incarnation = started;
        cluster.clientNetwork().listen(address(), process, services);
        member.probes().readiness().startPolling();
        world.whenDone(member.failure(), (cause, _) -> onFailure(started, cause));
        cluster.onStarted(this);
        return member;
    }

    /// Members of different clusters do not hear each other. Stands for its cluster id on the peer
    /// network, which keeps different clusters apart.
    public GroupId group() {
        return new GroupId(1 + (requireNonNull(identity).cluster() >>> 2));
    }

    /// Serves a request on its peer port, unless nothing listens there.
    public void serve(JoinRequest request, Consumer<JoinResponse> respond) {
        var current = life;
        if (current != null && current.isListening) {
            current.process.execute(() -> {
                var _ =
                        current.supervisor
                                .serve(request, "anonymous at a joining process")
                                .thenAccept(respond);
            });
        }
    }

    /// The features of a real member. Those that would reach out of the simulation are replaced.
    private List<Feature> features(BackupFeature backup) {
        var spans = tracing;
        Feature traces =
                member ->
                        spans == null
                                ? RunningFeature.NOTHING
                                : TracingFeature.trace(member.kernel(), spans);
        return FeatureList.all().stream()
                .map(feature ->
                        switch (feature) {
                            case BackupFeature _ -> backup;
                            case DebugFeature _ -> new DebugFeature(diagnostics);
                            case TracingFeature _ -> traces;
                            default -> feature;
                        })
                .toList();
    }

    private Archive archive(SimulatedProcess process) {
        return new Archive(
                cluster.objectStore().connect(process, objectStoreRandom), backupKeys, "");
    }

    private Environment environment(
            SimulatedProcess process,
            OpenData data,
            PeerPort port,
            Consumer<ManagedMemberBuilder<?>> placement,
            @Nullable ServerMetrics meters) {
        var token = cluster.adminToken();
        return new Environment(
                ClusterId.of(config),
                data,
                port,
                placement,
                process,
                this::probeDisk,
                token == null ? null : token::equals,
                urls(),
                cluster.tuning(),
                cluster.auditSinkOf(this),
                meters,
                CompletableFuture.completedFuture(true),
                new OpenResources());
    }

    private void probeDisk() throws IOException {
        try (var file = disk().exists("PROBE") ? disk().open("PROBE") : disk().create("PROBE", 1)) {
            file.write(0, ByteBuffer.allocate(1));
        }
    }

    private ClientUrls urls() {
        var own = config.clientListen();
        return new ClientUrls(
                config,
                config.node().advertised(),
                () -> own,
                peer ->
                        cluster.members().stream()
                                .filter(other -> other.id().equals(peer))
                                .map(other -> other.config.clientListen())
                                .findAny());
    }

    private void onFailure(Incarnation failed, @Nullable Throwable cause) {
        if (!failed.process().control().isAlive()) {
            return;
        }
        var isOfDisk =
                cause instanceof IOException
                        || cause instanceof UncheckedIOException
                        || cause instanceof ValueUnavailableException;
        if (isOfDisk && hasBadReads) {
            narrate("stops because of its disk");
            kill();
        } else if (cause instanceof InjectedReadError
                || (isOfDisk && !disk().filesWithFlippedBits().isEmpty())) {
            narrate("stops because of bit rot, or a read that failed before the repair");
            kill();
            world.time().after(RESTART_NANOS, this::start);
        } else if (String.valueOf(cause).contains("MiB of disk space are free")
                && disk().capacityBytesMin() - disk().usedBytes() < (1 << 20)) {
            // Space may have been freed since the member has measured it.
            narrate("stops as a learner because its disk is full");
            kill();
            world.time().after(RESTART_NANOS, this::start);
        } else if (isOverruled(cause)) {
            narrate("stops because a new leader lacks its committed entries");
            kill();
        } else if (isTooOld(cause)) {
            narrate("exits because it is too old");
            kill();
        } else {
            var violation = new Violation("MembersKeepRunning", this + " has failed: " + cause);
            violation.initCause(cause);
            world.fail(violation);
        }
    }

    /// Older copies may be electing a leader just as this member compares histories with them. It
    /// must then stop, and says why when it is started again.
    private boolean isOverruled(@Nullable Throwable failure) {
        var termAtStart = requireNonNull(life).leadersTerm;
        return cluster.expectsRefusals()
                && (termAtStart == 0 || termAtStart != leadersTerm())
                && String.valueOf(failure).contains("committed entries are never truncated");
    }

    private long leadersTerm() {
        var leader = cluster.leader();
        return leader == null ? 0 : leader.state().term();
    }

    /// Whether a member has failed because it does not support the cluster version, as it must.
    public static boolean isTooOld(@Nullable Throwable failure) {
        return String.valueOf(failure).contains("upgrade Balsa on this member");
    }

    /// Begins a graceful shutdown, as on SIGTERM. It is complete once [#isUp] is false.
    ///
    /// @param transfersLeadership false when the whole cluster shuts down
    public void stop(boolean transfersLeadership) {
        if (life != null) {
            life.supervisor.close();
            life.restart = null;
            if (incarnation == null) {
                kill();
            }
        }
        shutDown(transfersLeadership);
    }

    private void shutDown(boolean transfersLeadership) {
        var running = incarnation;
        if (running == null || isStopping) {
            return;
        }
        isStopping = true;
        narrate("shuts down");
        var steps = new ScheduledSteps(running);
        running.process()
                .execute(() -> running.kernel().shutdown().start(transfersLeadership, steps));
    }

    /// Runs a shutdown as tasks of the member's process, which may crash between any two.
    private final class ScheduledSteps implements ShutdownSteps {
        private final Incarnation stopping;

        ScheduledSteps(Incarnation stopping) {
            this.stopping = stopping;
        }

        @Override
        public void await(CompletableFuture<?> transfer, Runnable next) {
            world.whenDone(
                    transfer.thenApply(_ -> true), (_, _) -> stopping.process().execute(next));
        }

        @Override
        public void closePorts(Runnable next) {
            stopping.apis().close();
            cluster.clientNetwork().drain(address());
            Runnable disconnect =
                    () -> {
                        cluster.clientNetwork().close(address());
                        next.run();
                    };
            stopping.process().schedule(disconnect, DRAIN_NANOS);
        }

        @Override
        public void releaseResources() {
            if (stopping.equals(incarnation)) {
                disk().keepPageCache(true);
                var current = requireNonNull(life);
                kill();
                if (current.restart != null) {
                    life = current;
                    current.process = host.boot();
                    current.isListening = false;
                    current.restart.complete(true);
                    current.restart = null;
                }
            }
        }
    }

    /// Ends the process like a power failure, which may tear a write.
    @Override
    public void crash() {
        if (life != null) {
            narrate("crashes");
            kill();
        }
    }

    private void kill() {
        var process = requireNonNull(life).process;
        life = null;
        incarnation = null;
        isStopping = false;
        process.control().crash();
        cluster.clientNetwork().close(address());
    }

    /// Ends the process. It cannot be started until [#switchOn].
    public void switchOff() {
        crash();
        isSwitchedOff = true;
    }

    public void switchOn() {
        isSwitchedOff = false;
        start();
    }

    public boolean isSwitchedOff() {
        return isSwitchedOff;
    }

    @Override
    public void loseDisk() {
        crash();
        narrate("loses its disk");
        cluster.redundancy().onDataLost();
        wipe();
    }

    /// Empties its data directory. It must be down.
    public void wipe() {
        disk().wipe();
        identity = null;
    }

    /// Copies its data directory, like a snapshot of a volume.
    ///
    /// @return puts the copy in the place of the directory, while the member is down
    public Runnable copyData() {
        var owner = identity;
        var files = disk().copy();
        return () -> {
            files.run();
            identity = owner;
        };
    }

    /// Replaces its data directory with a copy of another's. Both must be down.
    public void copyDataOf(SimulatedServer other) {
        disk().copyFrom(other.disk());
        identity = other.identity;
    }

    /// The cluster and the id in its data directory; null while that is empty.
    public @Nullable Identity identity() {
        return identity;
    }

    World world() {
        return world;
    }

    /// Lets this share of disk reads fail, which may stop the member. 0 ends that.
    @Override
    public void failReads(double share) {
        hasBadReads = share > 0;
        hadBadReads |= hasBadReads;
        disk().setReadFaults(new ReadFaults(share, 0));
    }

    /// Flips a bit of a revision file.
    ///
    /// @param bit its number, counted from the beginning of the file
    public void flipBit(String file, long bit) throws IOException {
        disk().flipBit(STORE_DIRECTORY + "/" + file, bit);
        onCorrupted();
    }

    /// A fault has changed durable data on its disk.
    public void onCorrupted() {
        hadCorruption = true;
        cluster.redundancy().onDataLost();
    }

    /// Whether its disk has ever been faulty, or it was offered a snapshot without the files that
    /// were damaged on the leader.
    public boolean mayLackValues() {
        return hadCorruption || hadBadReads || hadDamagedSource;
    }

    void onOffer(SimulatedServer leader) {
        hadDamagedSource |= leader.isUp() && leader.running().replica().upkeep().isDamaged();
    }

    /// Adds a line about this member to the story, and counts it.
    @Override
    public void narrate(String what) {
        world.count("a member " + what);
        world.narrate(() -> this + " " + what);
    }

    // ---- State ----

    /// While it has no data, the id that it was first configured with, or else one that no member
    /// has.
    @Override
    public MemberId id() {
        return identity == null ? configuredId : identity.member();
    }

    /// The highest cluster version that it supports; if it is down, from its next start on.
    public int version() {
        return isUp() ? runningVersion : installedVersion;
    }

    public ServerConfig config() {
        return config;
    }

    /// Its client address.
    public String address() {
        return config.clientListen().toString();
    }

    public Host host() {
        return host;
    }

    @Override
    public SimulatedMachine machine() {
        return host.machine();
    }

    @Override
    public @Nullable SimulatedRuntime process() {
        return incarnation == null ? null : incarnation.process().control();
    }

    /// The disk with its log, its snapshots and its revision files.
    public SimulatedDisk disk() {
        return host.machine().disk();
    }

    /// The directory of its revision files.
    public Disk storeDisk() {
        return disk().directory(STORE_DIRECTORY);
    }

    /// The directory of its [RecoveryFiles].
    public Disk recoveryDisk() {
        return disk().directory(RECOVERY_DIRECTORY);
    }

    /// Whether a graceful shutdown is in progress.
    public boolean isStopping() {
        return isStopping;
    }

    /// Whether it is up, or waiting to start.
    public boolean hasProcess() {
        return life != null;
    }

    public boolean isUp() {
        return incarnation != null;
    }

    /// Its current process and services.
    ///
    /// @throws IllegalStateException if it is down
    public Incarnation running() {
        if (incarnation == null) {
            throw new IllegalStateException(this + " is down");
        }
        return incarnation;
    }

    /// The state of its Raft node.
    ///
    /// @throws IllegalStateException if it is down
    public RaftState state() {
        return running().kernel().node().state();
    }

    boolean follows(SimulatedServer leader) {
        return isUp()
                && !isStopping
                && leader.id().equals(state().leader())
                && state().effective().equals(leader.state().committed())
                && state().logTrust() == LogTrust.PROVEN;
    }

    @Override
    public String toString() {
        if (hasJoinAddresses()) {
            var machine = config.name() + " at " + config.node().advertised().host();
            return identity == null ? machine : "member %s (%s)".formatted(id(), machine);
        }
        return "member " + id();
    }
}
