package io.balsa.server.main.startup;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.thread.OpenResources;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.RequestValidation;
import io.balsa.kv.store.model.KvLimits;
import io.balsa.raft.Consistency;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.Membership;
import io.balsa.raft.spi.DiskSpace;
import io.balsa.server.api.BuildInfo;
import io.balsa.server.api.binding.OwnAddresses;
import io.balsa.server.api.etcd.WatchResponses;
import io.balsa.server.features.Feature;
import io.balsa.server.features.FeatureContext;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.kernel.auth.Authenticator;
import io.balsa.server.kernel.auth.Authenticator.AdminPolicy;
import io.balsa.server.kernel.auth.Login;
import io.balsa.server.kernel.auth.Passwords;
import io.balsa.server.kernel.auth.RootPassword;
import io.balsa.server.kernel.auth.UserTokens;
import io.balsa.server.kernel.health.ApplyProbe;
import io.balsa.server.kernel.health.DiskProbe;
import io.balsa.server.kernel.health.HealthMonitor;
import io.balsa.server.kernel.health.LeaderPresence;
import io.balsa.server.kernel.health.PeerReports;
import io.balsa.server.kernel.health.Probes;
import io.balsa.server.kernel.health.ReadinessProbe;
import io.balsa.server.kernel.health.ReadinessProbe.CheckResults;
import io.balsa.server.kernel.health.SteppingAside;
import io.balsa.server.kernel.join.JoinAudit;
import io.balsa.server.kernel.join.JoinRequests;
import io.balsa.server.kernel.lease.LeaseRequests;
import io.balsa.server.kernel.lock.Locks;
import io.balsa.server.kernel.member.GracefulShutdown;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.membership.ClusterAdmin;
import io.balsa.server.kernel.membership.MemberPublication;
import io.balsa.server.kernel.pipeline.AccessControl;
import io.balsa.server.kernel.pipeline.MembershipRequests;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.RequestDeadlines;
import io.balsa.server.kernel.request.admission.AdmissionController;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.snapshot.SnapshotRequests;
import io.balsa.server.kernel.snapshot.SnapshotRequests.SnapshotFactory;
import io.balsa.server.kernel.space.AutomaticCompaction;
import io.balsa.server.kernel.space.CompactionLog;
import io.balsa.server.kernel.space.EarlySnapshots;
import io.balsa.server.kernel.space.QuotaReplication;
import io.balsa.server.kernel.space.QuotaReplication.QuotaSizing;
import io.balsa.server.kernel.space.RevisionSpace;
import io.balsa.server.kernel.space.UpkeepTask;
import io.balsa.server.kernel.store.ClusterVersion;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.ReplicatedStore.RequestListener;
import io.balsa.server.kernel.time.ClusterClock;
import io.balsa.server.kernel.time.TimeMarker;
import io.balsa.server.kernel.watch.WatchHub;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.MemberSettings;
import io.balsa.server.main.config.RaftSettings;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Starts one member without its ports, as one list that reads from top to bottom: the Raft node,
/// the kernel's services, the features, and the APIs. A process and the simulator both run it.
///
/// Each line needs only the lines above it. A part that can be reloaded says so where it starts.
/// The member hears no peer, and starts no election, until its supervisor allows that.
public final class Wiring {
    private final ServerConfig config;
    private final MemberSettings settings;
    private final List<Feature> features;
    private final Environment environment;
    private final ServiceRuntime runtime;
    private final Scheduler scheduler;
    private final long electionNanos;
    private final List<Consumer<ServerConfig>> reloads = new ArrayList<>();

    /// The settings at startup, or those of the last reload.
    private volatile MemberSettings latest;

    private volatile RequestValidation validation;

    /// A member that runs, but has no ports.
    ///
    /// @param reloads apply what can be reloaded of a changed configuration
    public record WiredMember(
            Kernel kernel,
            List<RunningFeature> features,
            ClientApis apis,
            List<Consumer<ServerConfig>> reloads)
            implements AutoCloseable {
        public WiredMember {
            features = List.copyOf(features);
            reloads = List.copyOf(reloads);
        }

        /// Call it from one thread at a time.
        public void reload(ServerConfig changed) {
            reloads.forEach(part -> part.accept(changed));
        }

        /// Stops the node. Pending requests fail.
        @Override
        public void close() {
            kernel.shutdown().stopNow();
        }
    }

    private Wiring(ServerConfig config, List<Feature> features, Environment environment) {
        this.config = config;
        this.settings = config.member();
        this.features = features;
        this.environment = environment;
        this.runtime = environment.runtime();
        this.scheduler = runtime.scheduler();
        this.electionNanos = config.electionNanos();
        this.latest = settings;
        this.validation = new RequestValidation(settings.requests());
    }

    /// Starts a member, which restores its store from its snapshot and its log.
    ///
    /// @param replica an empty store
    /// @throws IOException if the log or the snapshot cannot be used
    public static WiredMember start(
            ServerConfig config, List<Feature> features, KvStore replica, Environment environment)
            throws StartException, IOException {
        try (var unlessStarted = new OpenResources()) {
            var member = new Wiring(config, features, environment).wire(replica, unlessStarted);
            unlessStarted.releaseAll();
            return member;
        }
    }

    private WiredMember wire(KvStore replica, OpenResources unlessStarted)
            throws StartException, IOException {
        var tuning = environment.tuning();
        var access = settings.access();
        var metrics = environment.metrics();

        // The Raft node. What listens to the store comes first, because the node replays its log.
        var leaseClock =
                replica.newLeaseClock(
                        () -> NANOSECONDS.toMillis(scheduler.nanoTime()),
                        LeaseRequests.outageMillisMin(electionNanos));
        var compactions = new CompactionLog();
        replica.listenToCompactions(compactions);
        var revisionSpace = new RevisionSpace(replica.upkeep());
        var raft =
                RaftSettings.applied(config, ManagedMember.of(replica))
                        .stateFiles(
                                replica.upkeep().disk(),
                                replica.upkeep().fileBytes(),
                                revisionSpace);
        if (config.cluster().bootstrap()) {
            raft.initialMembers(Membership.ofVoters(ClusterId.initialMembers(config)));
        }
        if (metrics != null) {
            raft.observer(metrics.observer());
        }
        environment.placement().accept(raft);
        var node = unlessStarted.add(raft.start(environment.data(), environment.peerPort()));
        var disk = node.diskSpace();
        node.switches().elect(false); // Until Kernel.allowElections.
        node.switches().promote(false); // Until QuotaReplication has seen that the store fits.

        // Keys.
        var timeoutNanos = tuning.baseTimeoutNanos() + 2 * electionNanos;
        var deadlines = new RequestDeadlines(scheduler, timeoutNanos);
        var store = new ReplicatedStore(node, replica, deadlines, storeOptions(disk));
        var publication = new MemberPublication(store, scheduler);
        var version = new ClusterVersion(store, node.membership());
        RequestListener counts = metrics == null ? (_, _) -> {} : metrics.storeListener();
        var requests = new StoreRequests(store, version, () -> validation, counts);
        reloads.add(changed -> reloadValidation(changed.member().requests()));

        // Users, and the pipeline.
        var admission = new AdmissionController(runtime, timeoutNanos);
        var tokens = UserTokens.start(access.tokens(), store, runtime);
        var passwords =
                new Passwords(runtime, access.bcryptCost(), tuning.queuedLoginsMax(), timeoutNanos);
        var login = new Login(store, passwords, tokens, runtime.random());
        var rootPassword = RootPassword.start(access.rootPassword(), login, scheduler);
        var admins = new AdminPolicy(environment.adminToken() != null, access.adminCertificates());
        var authenticator =
                new Authenticator(tokens, environment.adminToken(), access.commonNameIsUser());
        var ballot = environment.data().log().recovery().ballot();
        var control =
                new AccessControl(
                        FeatureList.endpoints(features),
                        store,
                        authenticator,
                        admins,
                        rootPassword,
                        ballot);
        var pipeline = new Pipeline(control, admission, environment.audit(), runtime);
        var membership = membership(new ClusterAdmin(node, deadlines), admins, rootPassword);

        // Watches, leases, locks and snapshots.
        var watches = WatchHub.start(replica, WatchResponses::encode, settings.watches(), runtime);
        reloads.add(changed -> watches.reload(changed.member().watches()));
        var removed = new CompletableFuture<Void>();
        var states =
                node.listen(state -> {
                    if (NotAMember.isRemoved(state)) {
                        watches.close(); // It receives no more changes, so clients must move.
                        removed.complete(null);
                    }
                    if (state.leader() != null) {
                        deadlines.retryAll();
                    }
                });
        var leases = LeaseRequests.start(requests, leaseClock, electionNanos, runtime);
        var locks = Locks.start(requests, watches, leases, scheduler);
        var snapshots =
                new SnapshotRequests(
                        new SnapshotFactory(store, environment.cluster(), replica::pin));

        // Time.
        var peers = new PeerReports(runtime, node::state);
        var clock = new ClusterClock(runtime.wallClock(), scheduler::nanoTime, peers);
        var time = new TimeMarker(store, replica, clock, scheduler);

        // Space.
        var inFlightBytesMax = RaftSettings.queueBytes();
        var upkeep =
                new UpkeepTask(
                        replica.upkeep(),
                        revisionSpace,
                        store,
                        node,
                        compactions,
                        settings.scrubIntervalNanos(),
                        inFlightBytesMax,
                        runtime);
        unlessStarted.add(upkeep);
        var quota =
                new QuotaReplication(store, () -> latest.quota(), disk, node.switches(), scheduler);
        var compaction =
                AutomaticCompaction.start(
                        store,
                        time,
                        () -> latest.history(),
                        tuning.compactionPeriodNanos(),
                        scheduler);
        EarlySnapshots.start(
                store, node.trigger(), config.get(Settings.SNAPSHOT_ENTRIES), scheduler);
        quota.start();
        reloads.add(changed -> reloadSpace(changed.member(), store, disk));

        // Health.
        var probes =
                new Probes(
                        new ReadinessProbe(store, rootPassword::isApplied, runtime),
                        new LeaderPresence(node::state, electionNanos, scheduler),
                        new DiskProbe(environment.probeFile(), runtime),
                        new ApplyProbe(store, scheduler),
                        new CheckResults());
        var aside = new SteppingAside(node, store, replica.upkeep(), deadlines, inFlightBytesMax);
        var health =
                new HealthMonitor(
                        store,
                        peers,
                        probes.leader(),
                        upkeep,
                        aside,
                        node::diskWrites,
                        node.messages(),
                        new HealthMonitor.Leadership(
                                config.get(Settings.PRIORITY),
                                config.get(Settings.ELECTION_TIMEOUT_MAX).toNanos()),
                        runtime);

        // How other members come, and how this one goes.
        var joins =
                new JoinRequests(
                        environment.cluster(),
                        store,
                        membership.admin(),
                        health,
                        scheduler,
                        joinPolicy(),
                        new JoinAudit(environment.audit(), scheduler));
        Runnable endStreams =
                () -> {
                    probes.readiness().end();
                    probes.leader().markStopping();
                    watches.close();
                };
        Runnable stop =
                () -> {
                    states.close();
                    upkeep.close();
                    node.close();
                };
        var shutdown =
                new GracefulShutdown(
                        node,
                        health::successors,
                        endStreams,
                        stop,
                        settings.transferNanos(),
                        scheduler);
        var failure =
                node.failure()
                        .applyToEither(watches.failure(), cause -> cause)
                        .applyToEither(upkeep.failure(), cause -> cause)
                        .applyToEither(quota.failure(), cause -> cause);

        var kernel =
                new Kernel(
                        environment.cluster(),
                        runtime,
                        node,
                        replica,
                        store,
                        pipeline,
                        login,
                        requests,
                        watches,
                        leases,
                        locks,
                        snapshots,
                        membership,
                        joins,
                        publication,
                        time,
                        compaction,
                        compactions,
                        upkeep,
                        probes,
                        health,
                        aside,
                        shutdown,
                        removed,
                        failure);

        // The features.
        var running = startFeatures(kernel);
        health.describe(BuildInfo.VERSION, sharedSettings(config, running));
        reloads.add(
                changed -> health.describe(BuildInfo.VERSION, sharedSettings(changed, running)));

        // The APIs.
        environment.libraries().join();
        var apis = new ClientApis(config, kernel, environment.urls(), running);
        return new WiredMember(kernel, running, apis, reloads);
    }

    private List<RunningFeature> startFeatures(Kernel kernel) throws StartException {
        var urls = environment.urls();
        var metrics = environment.metrics();
        var context =
                new FeatureContext(
                        config,
                        kernel,
                        new OwnAddresses(
                                config.node().id(),
                                config.cluster().name(),
                                urls.peer(),
                                urls.own()),
                        ClusterId.nameHash(config),
                        config.get(Settings.PRIORITY),
                        electionNanos,
                        metrics,
                        environment.resources());
        var all = new ArrayList<RunningFeature>();
        try {
            for (var feature : features) {
                all.add(feature.start(context));
            }
        } catch (IOException failure) {
            throw new StartException(String.valueOf(failure.getMessage()), failure);
        }
        for (var feature : all) {
            feature.observers().forEach(kernel.node()::observe);
            reloads.add(feature::reload);
            if (metrics != null) {
                metrics.add(feature::writeMetrics);
            }
        }
        return all;
    }

    // ---- The arguments of some lines ----

    private ReplicatedStore.Options storeOptions(DiskSpace disk) {
        return new ReplicatedStore.Options(
                settings.requests().work(),
                config.get(Settings.LEASE_READS) ? Consistency.LEASE : Consistency.LINEARIZABLE,
                QuotaSizing.fit(settings.quota(), disk.capacityBytes()));
    }

    /// If only administrators may bootstrap a cluster, they are trusted to know that none exists.
    private MembershipRequests membership(
            ClusterAdmin admin, AdminPolicy admins, RootPassword rootPassword) {
        var hasListened = new CompletableFuture<Boolean>();
        var hasAdmins = admins.hasToken() || admins.admitsCertificates();
        if (hasAdmins) {
            hasListened.complete(true);
        } else {
            var nanos = settings.access().peerContactNanos() + electionNanos;
            scheduler.schedule(() -> hasListened.complete(true), nanos);
        }
        return new MembershipRequests(
                admin, settings.access().isJoining(), hasAdmins ? null : rootPassword, hasListened);
    }

    private JoinRequests.Policy joinPolicy() {
        var access = settings.access();
        return new JoinRequests.Policy(
                access.allowsSelfJoin(),
                access.authenticatesPeers(),
                access.requiresClientCertificates() || access.adminCertificates(),
                environment.adminToken());
    }

    // ---- Reloads ----

    /// The size of a request stays, because the Raft node and the ports are sized for it.
    private void reloadValidation(KvLimits changed) {
        var bytesMax = settings.requests().requestBytesMax();
        validation =
                new RequestValidation(
                        new KvLimits(bytesMax, changed.operationsMax(), changed.work()));
    }

    private void reloadSpace(MemberSettings changed, ReplicatedStore store, DiskSpace disk) {
        store.reload(
                changed.requests().work(),
                changed.quota().equals(latest.quota())
                        ? store.initialQuota()
                        : QuotaSizing.fit(changed.quota(), disk.capacityBytes()));
        latest = changed;
    }

    /// The settings that members compare: those of the start, or of `changed` if they are
    /// reloadable.
    private Map<String, String> sharedSettings(ServerConfig changed, List<RunningFeature> running) {
        var shared = new TreeMap<String, String>();
        for (var setting : Settings.all()) {
            if (setting.isShared()) {
                shared.put(
                        setting.key(), (setting.isReloadable() ? changed : config).text(setting));
            }
        }
        for (var feature : running) {
            feature.sharedAs().forEach((setting, text) -> shared.put(setting.key(), text));
        }
        return shared;
    }
}
