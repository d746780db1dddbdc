package io.balsa.server.kernel.member;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.RequestValidation;
import io.balsa.kv.store.lease.LeaseClock;
import io.balsa.kv.store.model.KvLimits;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.Subscription;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.metrics.RaftCounter;
import io.balsa.server.kernel.auth.Authenticator;
import io.balsa.server.kernel.auth.Authenticator.AdminPolicy;
import io.balsa.server.kernel.auth.Login;
import io.balsa.server.kernel.auth.Passwords;
import io.balsa.server.kernel.auth.RootPassword;
import io.balsa.server.kernel.auth.UserTokens;
import io.balsa.server.kernel.autopilot.Autopilot;
import io.balsa.server.kernel.backup.ContinuousBackup;
import io.balsa.server.kernel.health.ApplyProbe;
import io.balsa.server.kernel.health.DiskProbe;
import io.balsa.server.kernel.health.HealthMonitor;
import io.balsa.server.kernel.health.LeaderPresence;
import io.balsa.server.kernel.health.PeerReports;
import io.balsa.server.kernel.health.ReadinessProbe;
import io.balsa.server.kernel.health.ReadinessProbe.CheckResults;
import io.balsa.server.kernel.health.ReportTransport;
import io.balsa.server.kernel.health.SteppingAside;
import io.balsa.server.kernel.join.JoinRequests;
import io.balsa.server.kernel.join.JoinRequests.JoinAudit;
import io.balsa.server.kernel.lease.LeaseRequests;
import io.balsa.server.kernel.lock.Locks;
import io.balsa.server.kernel.member.GracefulShutdown.ShutdownSteps;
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
import io.balsa.server.kernel.snapshot.SnapshotRequests;
import io.balsa.server.kernel.snapshot.SnapshotRequests.BackupFactory;
import io.balsa.server.kernel.space.AutomaticCompaction;
import io.balsa.server.kernel.space.CompactionLog;
import io.balsa.server.kernel.space.DiskSpace;
import io.balsa.server.kernel.space.EarlySnapshots;
import io.balsa.server.kernel.space.QuotaReplication;
import io.balsa.server.kernel.space.QuotaReplication.QuotaSizing;
import io.balsa.server.kernel.space.UpkeepTask;
import io.balsa.server.kernel.store.ClusterVersion;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.time.ClusterClock;
import io.balsa.server.kernel.time.TimeMarker;
import io.balsa.server.kernel.watch.WatchEvent;
import io.balsa.server.kernel.watch.WatchHub;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// One member without its ports: the Raft node, the store and all services. Thread-safe.
///
/// **Life cycle.** [#start] it, open its ports, then call [#onListening] and [#listenToPeers]. End
/// it with [#shutDown].
public final class Member implements AutoCloseable {

    /// A member that is further behind does not accept its first clients yet.
    private static final long LAG_NANOS = MILLISECONDS.toNanos(100);

    private static final int SETBACKS_MAX = 3;

    private final MemberSettings settings;
    private final MemberEnvironment environment;
    private final Scheduler scheduler;
    private final Node<LazyResult> node;
    private final RequestDeadlines deadlines;
    private final ReplicatedStore store;
    private final MemberPublication publication;
    private final StoreRequests requests;
    private final AdmissionController admission;
    private final Login login;
    private final Pipeline pipeline;
    private final MembershipRequests membership;
    private final Autopilot autopilot;
    private final WatchHub watches;
    private final Subscription states;

    private final CompletableFuture<Void> removed = new CompletableFuture<>();
    private final LeaseRequests leases;
    private final Locks locks;
    private final ReadinessProbe readiness;
    private final LeaderPresence leaderPresence;
    private final TimeMarker time;
    private final SnapshotRequests backupRequests;
    private final DiskProbe diskProbe;
    private final ApplyProbe applyProbe;
    private final CheckResults checkResults = new CheckResults();
    private final @Nullable ContinuousBackup backups;
    private final CompactionLog compactions;
    private final UpkeepTask upkeep;
    private final QuotaReplication quota;
    private final SteppingAside aside;
    private final HealthMonitor health;
    private final ReportTransport transport;

    /// The settings at startup, or those of the last [#reload].
    private volatile MemberSettings latest;

    private volatile RequestValidation validation;

    private Member(
            RaftSetup<LazyResult> raft,
            Node<LazyResult> node,
            KvStore replica,
            LeaseClock leaseClock,
            CompactionLog compactions,
            ReportTransport transport,
            WatchEvent.EventEncoder events,
            MemberSettings settings,
            MemberEnvironment environment) {
        var runtime = environment.runtime();
        var tuning = environment.tuning();
        var electionNanos = raft.timing().electionMinNanos();
        this.settings = settings;
        this.latest = settings;
        this.environment = environment;
        this.scheduler = runtime.scheduler();
        this.node = node;
        this.transport = transport;
        this.deadlines =
                new RequestDeadlines(scheduler, tuning.baseTimeoutNanos() + 2 * electionNanos);
        this.store = new ReplicatedStore(node, replica, deadlines, storeOptions(raft, replica));
        this.publication = new MemberPublication(store, scheduler);
        this.validation = new RequestValidation(settings.requests());
        this.requests =
                new StoreRequests(
                        store,
                        ClusterVersion.of(store, environment.peerVersions()),
                        () -> validation,
                        environment.listener());
        this.admission = new AdmissionController(runtime, deadlines.timeoutNanos());
        var tokens = UserTokens.start(settings.access().tokens(), store, runtime);
        var passwords =
                new Passwords(
                        runtime,
                        settings.access().bcryptCost(),
                        tuning.queuedLoginsMax(),
                        deadlines.timeoutNanos());
        this.login = new Login(store, passwords, tokens, runtime.random());
        var rootPassword = RootPassword.start(settings.access().rootPassword(), login, scheduler);
        this.pipeline =
                new Pipeline(
                        accessControl(tokens, rootPassword, raft),
                        admission,
                        environment.audit(),
                        runtime);
        this.membership = membership(rootPassword, electionNanos);
        this.watches = WatchHub.start(replica, events, settings.watches(), runtime);
        this.states =
                node.listen(state -> {
                    checkRemoval(state);
                    resumeRequestsIfLed(state);
                });

        this.leases = LeaseRequests.start(requests, leaseClock, electionNanos, runtime);
        this.locks = Locks.start(requests, watches, leases, scheduler);
        this.readiness = new ReadinessProbe(store, rootPassword::isApplied, runtime);
        this.leaderPresence = new LeaderPresence(node::state, electionNanos, scheduler);
        var peers = new PeerReports(runtime, node::state);
        var clock = new ClusterClock(runtime.wallClock(), scheduler::nanoTime, peers);
        this.time = new TimeMarker(store, replica, clock, scheduler);
        this.backupRequests =
                new SnapshotRequests(new BackupFactory(store, environment.cluster(), replica::pin));
        this.diskProbe = new DiskProbe(environment.probeFile(), runtime);
        this.applyProbe = new ApplyProbe(store, scheduler);
        this.backups = startBackup(replica);
        this.compactions = compactions;
        this.upkeep =
                new UpkeepTask(
                        replica.upkeep(),
                        store,
                        node,
                        compactions,
                        settings.scrubIntervalNanos(),
                        raft.limits().inFlightBytesMax(),
                        runtime);
        this.quota =
                new QuotaReplication(
                        store, () -> latest.quota(), upkeep, node.switches(), scheduler);
        this.aside =
                new SteppingAside(
                        node, store, replica.upkeep(), deadlines, raft.limits().inFlightBytesMax());
        this.health =
                new HealthMonitor(
                        store,
                        peers,
                        leaderPresence,
                        upkeep,
                        aside,
                        node::diskWrites,
                        backups,
                        transport,
                        raft,
                        runtime);
        this.autopilot =
                new Autopilot(
                        settings.autopilot(),
                        node,
                        store,
                        membership.admin(),
                        health,
                        raft.options().priority(),
                        electionNanos,
                        scheduler);
        AutomaticCompaction.start(
                store,
                time,
                () -> latest.history(),
                backups == null ? () -> Long.MAX_VALUE : backups::restorableRevision,
                tuning.compactionPeriodNanos(),
                scheduler);
        EarlySnapshots.start(store, node.trigger(), raft.snapshots().policy(), scheduler);
        quota.start();
        autopilot.start();
    }

    /// Starts a member, which restores its store from its snapshot and its log.
    ///
    /// @param raft its state machine must be `replica`, or delegate to it
    /// @param replica an empty store
    /// @param events encodes watch events for the wire, once for all watches
    /// @throws java.io.UncheckedIOException if its log or its snapshot cannot be used
    public static Member start(
            RaftSetup<LazyResult> raft,
            KvStore replica,
            WatchEvent.EventEncoder events,
            MemberSettings settings,
            MemberEnvironment environment) {
        var clock = environment.runtime().scheduler();
        var leaseClock =
                replica.newLeaseClock(
                        () -> NANOSECONDS.toMillis(clock.nanoTime()),
                        LeaseRequests.outageMillisMin(raft.timing().electionMinNanos()));
        var compactions = new CompactionLog();
        replica.listenToCompactions(compactions);
        var reports = new ReportTransport(raft.environment().transport());
        var node = Node.start(raft.withTransport(reports));
        node.switches().elect(false); // Until allowElections.
        node.switches().promote(false); // Until QuotaReplication has seen that the store fits.
        try {
            return new Member(
                    raft,
                    node,
                    replica,
                    leaseClock,
                    compactions,
                    reports,
                    events,
                    settings,
                    environment);
        } catch (RuntimeException | Error failure) {
            node.close();
            throw failure;
        }
    }

    private ReplicatedStore.Options storeOptions(RaftSetup<LazyResult> raft, KvStore replica) {
        return new ReplicatedStore.Options(
                settings.requests().work(),
                raft.options().hasLease() ? Consistency.LEASE : Consistency.LINEARIZABLE,
                environment.tracer(),
                QuotaSizing.fit(settings.quota(), DiskSpace.measureCapacity(replica.upkeep())));
    }

    private AccessControl accessControl(
            UserTokens tokens, RootPassword rootPassword, RaftSetup<?> raft) {
        var adminToken = environment.adminToken();
        var authenticator =
                new Authenticator(tokens, adminToken, settings.access().commonNameIsUser());
        var ballot = raft.environment().store().recovery().ballot();
        return new AccessControl(store, authenticator, adminPolicy(), rootPassword, ballot);
    }

    private AdminPolicy adminPolicy() {
        return new AdminPolicy(
                environment.adminToken() != null, settings.access().adminCertificates());
    }

    /// If only administrators may bootstrap a cluster, they are trusted to know that none exists.
    private MembershipRequests membership(RootPassword rootPassword, long electionNanos) {
        var hasListened = new CompletableFuture<Boolean>();
        var hasAdmins = adminPolicy().hasToken() || adminPolicy().admitsCertificates();
        if (hasAdmins) {
            hasListened.complete(true);
        } else {
            var nanos = settings.access().peerContactNanos() + electionNanos;
            scheduler.schedule(() -> hasListened.complete(true), nanos);
        }
        return new MembershipRequests(
                new ClusterAdmin(node, deadlines),
                settings.access().isJoining(),
                hasAdmins ? null : rootPassword,
                hasListened,
                settings.backups() == null ? null : environment.backups(),
                environment.cluster());
    }

    /// A removed member receives no more changes, so clients must watch at another member.
    private void checkRemoval(RaftState state) {
        if (NotAMember.isRemoved(state)) {
            watches.close();
            removed.complete(null);
        }
    }

    /// Completes when this member learns that it was removed from its cluster, on a thread that
    /// must not be blocked.
    public CompletableFuture<Void> removed() {
        return removed.copy();
    }

    private void resumeRequestsIfLed(RaftState state) {
        if (state.leader() != null) {
            deadlines.retryAll();
        }
    }

    private @Nullable ContinuousBackup startBackup(KvStore replica) {
        var configured = settings.backups();
        var destination = environment.backups();
        if (configured == null || destination == null) {
            return null;
        }
        return new ContinuousBackup(
                        configured,
                        store,
                        replica,
                        time,
                        environment.cluster(),
                        environment.nameHash(),
                        destination,
                        environment.tuning().backupObjectBytes(),
                        environment.runtime())
                .start();
    }

    // ---- Life cycle ----

    /// The ports are open.
    public void onListening() {
        readiness.startPolling();
    }

    /// Lets it vote and follow a leader. Until then, no other member can change its data.
    public void listenToPeers() {
        transport.admit(upkeep::admits);
    }

    /// Lets it campaign. A sole voter leads at once, without waiting for an election timeout.
    public void allowElections() {
        node.switches().elect(true);
        var state = node.state();
        if (state.membership().voters().equals(Set.of(state.member()))) {
            node.trigger().elect(false);
        }
    }

    /// Completes when the member should accept connections of clients. After a restart, it first
    /// catches up, so that clients keep using the other members instead of waiting here. It stops
    /// waiting once it has made no progress for a request timeout.
    public CompletableFuture<?> readyForConnections() {
        var state = node.state();
        if (state.logTrust() != LogTrust.PROVEN || state.membership().voters().size() < 2) {
            return completedFuture(true);
        }
        var isTime = new CompletableFuture<Boolean>();
        completeOnceCaughtUpOrStuck(isTime, Long.MAX_VALUE, SETBACKS_MAX);
        return isTime;
    }

    /// Entries arrive while a read waits, so it reads again until that is quick, or keeps being no
    /// quicker, as with a distant leader.
    private void completeOnceCaughtUpOrStuck(
            CompletableFuture<Boolean> isTime, long bestNanos, int setbacksLeft) {
        var before = progress();
        var start = scheduler.nanoTime();
        var _ =
                store.catchUp()
                        .whenComplete((_, failure) -> {
                            var nanos = scheduler.nanoTime() - start;
                            if (failure != null && progress() > before) {
                                completeOnceCaughtUpOrStuck(isTime, Long.MAX_VALUE, SETBACKS_MAX);
                            } else if (failure == null && nanos > LAG_NANOS && setbacksLeft > 0) {
                                completeOnceCaughtUpOrStuck(
                                        isTime,
                                        Math.min(nanos, bestNanos),
                                        setbacksLeft - (nanos < bestNanos ? 0 : 1));
                            } else {
                                isTime.complete(true);
                            }
                        });
    }

    /// Grows while the member applies entries, or receives or restores a snapshot.
    private long progress() {
        var counters = node.counters();
        return node.state().appliedIndex()
                + counters.of(RaftCounter.SNAPSHOTS_RECEIVED_BYTES)
                + counters.of(RaftCounter.SNAPSHOTS_RESTORED_BYTES);
    }

    /// Takes over the limits, the quota, the retention and the backup settings of `changed`. The
    /// size of a request stays, because the Raft node and the ports are sized for it.
    public synchronized void reload(MemberSettings changed) {
        var limits = changed.requests();
        validation =
                new RequestValidation(
                        new KvLimits(
                                settings.requests().requestBytesMax(),
                                limits.operationsMax(),
                                limits.work()));
        store.reload(
                limits.work(),
                changed.quota().equals(latest.quota())
                        ? store.initialQuota()
                        : QuotaSizing.fit(changed.quota(), upkeep.space().capacityBytes()));
        watches.reload(changed.watches());

        if (backups != null && changed.backups() != null) {
            backups.reload(changed.backups());
        }
        latest = changed;
    }

    /// Tells the cluster this member's name and URLs. Call it once, when they are known. Completes
    /// when this member lists them, which needs a quorum.
    public CompletableFuture<Void> publish(MemberAttributes own) {
        return publication.start(own);
    }

    /// The name and URLs of a member, for lists of members.
    public MemberAttributes attributesOf(MemberId member) {
        return publication.attributesOf(member);
    }

    /// Creates what serves new members on the peer port. Call it once.
    ///
    /// @param growth fails with the remedy if the cluster of this sole voter must not grow
    public JoinRequests joinRequests(Supplier<CompletableFuture<?>> growth) {
        var access = settings.access();
        var policy =
                new JoinRequests.Policy(
                        access.allowsSelfJoin(),
                        access.authenticatesPeers(),
                        access.requiresClientCertificates() || access.adminCertificates(),
                        environment.adminToken());
        return new JoinRequests(
                environment.cluster(),
                store,
                membership.admin(),
                autopilot,
                scheduler,
                policy,
                new JoinAudit(environment.audit(), scheduler),
                growth);
    }

    /// Completes with the cause as soon as the member can no longer serve. It must then be shut
    /// down, so that the others take over.
    public CompletableFuture<Throwable> failure() {
        return node.failure()
                .applyToEither(watches.failure(), cause -> cause)
                .applyToEither(upkeep.failure(), cause -> cause)
                .applyToEither(quota.failure(), cause -> cause);
    }

    /// Runs a [GracefulShutdown].
    ///
    /// @param transfersLeadership false when the whole cluster shuts down
    public void shutDown(boolean transfersLeadership, ShutdownSteps shell) {
        new GracefulShutdown(this, autopilot, shell)
                .start(transfersLeadership ? settings.transferNanos() : 0);
    }

    /// Reports the member as not ready, and ends its watches and its waits for locks.
    void endStreams() {
        readiness.end();
        leaderPresence.markStopping();
        watches.close();
    }

    /// Stops the node. Pending requests fail.
    @Override
    public void close() {
        endStreams();
        states.close();

        upkeep.close();
        node.close();
    }

    /// What the member holds on behalf of clients, by name. All values are 0 once all clients have
    /// left.
    public SortedMap<String, Long> budgetsInUse() {
        var budgets = new TreeMap<String, Long>();
        budgets.put("admission queues", (long) admission.budgetsInUse());
        budgets.put("password queues", (long) login.passwords().budgetsInUse());
        budgets.put("requests in flight", (long) deadlines.inFlight());
        budgets.put("lock waiters", (long) locks.waiting());
        budgets.put("pins", (long) pinsOfReaders());
        budgets.put("watch streams", watches.statistics().streams());
        budgets.put("watches", watches.statistics().watches());
        budgets.put("backup downloads", backupRequests.isDownloading() ? 1L : 0L);
        return budgets;
    }

    /// The open pins, without the one that the continuous backup always holds.
    public int pinsOfReaders() {
        return store.pins() - (backups != null && backups.holdsPin() ? 1 : 0);
    }

    // ---- Services ----

    public MemberEnvironment environment() {
        return environment;
    }

    public Node<LazyResult> node() {
        return node;
    }

    public ReplicatedStore store() {
        return store;
    }

    public StoreRequests requests() {
        return requests;
    }

    public Pipeline pipeline() {
        return pipeline;
    }

    public Login login() {
        return login;
    }

    public MembershipRequests membership() {
        return membership;
    }

    public WatchHub watches() {
        return watches;
    }

    public LeaseRequests leases() {
        return leases;
    }

    public Locks locks() {
        return locks;
    }

    public ReadinessProbe readiness() {
        return readiness;
    }

    public SteppingAside steppingAside() {
        return aside;
    }

    public HealthMonitor health() {
        return health;
    }

    public LeaderPresence leaderPresence() {
        return leaderPresence;
    }

    public TimeMarker time() {
        return time;
    }

    public SnapshotRequests backupRequests() {
        return backupRequests;
    }

    public DiskProbe diskProbe() {
        return diskProbe;
    }

    public ApplyProbe applyProbe() {
        return applyProbe;
    }

    public CheckResults checkResults() {
        return checkResults;
    }

    public CompactionLog compactions() {
        return compactions;
    }

    public UpkeepTask upkeep() {
        return upkeep;
    }

    /// Null if no backup is configured.
    public @Nullable ContinuousBackup backups() {
        return backups;
    }
}
