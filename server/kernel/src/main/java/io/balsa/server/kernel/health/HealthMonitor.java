package io.balsa.server.kernel.health;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.Histogram;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.PeerMessages;
import io.balsa.server.kernel.health.PeerReports.Known;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.space.UpkeepTask;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.ReplicatedStore.StoreUsage;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Member.State;
import io.balsa.wire.v1.HealthReport;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// The health of the cluster: one verdict that the command line, the console, the metrics and the
/// alerts all show. Thread-safe.
///
/// Every member sends a report about itself to all others each second, outside the Raft log, so
/// that it works without a quorum. The leader combines the reports with its replication progress
/// ([HealthAssessment]), and includes the verdict in its own report, at once if it has changed. The
/// other members serve that verdict for as long as they follow that leader. A member without one
/// assesses the reports that reach it, and names itself as the source.
///
/// Nothing here is persisted. The leader's autopilot acts on the same [ClusterView], but only the
/// Raft core decides whether a change is safe, so a wrong view endangers no quorum. Only
/// [ClusterView#supersedingBytes] lets a member delete data.
public final class HealthMonitor {
    private static final long POLL_NANOS = MILLISECONDS.toNanos(250);
    private static final int POLLS_PER_REPORT = 4;

    /// A member lags if it lacks what was committed this long ago. It exceeds the age of a report.
    static final long LAG_NANOS = SECONDS.toNanos(10);

    /// About how long the JIT compiler keeps a new process slow.
    private static final long WARM_UP_NANOS = SECONDS.toNanos(60);

    private final ReplicatedStore store;
    private final LeaderPresence presence;
    private final UpkeepTask upkeep;
    private final SteppingAside aside;
    private final Supplier<Histogram> fsyncs;
    private final List<HealthCheck> checks = new CopyOnWriteArrayList<>();
    private final int priority;
    private final ReportChannel channel;
    private final long electionMaxNanos;
    private final ServiceRuntime runtime;
    private final PeerReports peers;
    private final long incarnation;
    private final long warmAtNanos;

    private volatile HealthReport description = HealthReport.getDefaultInstance();
    private volatile Supplier<Map<String, Instant>> certificates = Map::of;
    private volatile Map<String, Double> samples = Map.of();
    private volatile StoreUsage usage = StoreUsage.EMPTY;
    private volatile long fsyncP99Micros;
    private volatile long fsyncTotalMicros;
    private volatile String whyNoLeader = "";
    private volatile boolean isSeparate;
    private volatile List<String> droppedEntries = List.of();
    private volatile boolean isMeasuring;

    /// The commit index of [#LAG_NANOS] ago.
    private volatile long overdueIndex;

    private volatile Map<MemberId, ClusterView.Streak> streaks = Map.of();

    // Confined to the scheduler thread.
    private final ArrayDeque<Sample> recent = new ArrayDeque<>();
    private final VerdictLog log = new VerdictLog();
    private List<?> sentSummary = List.of();
    private long polls;

    private record Sample(long nanos, long commitIndex, Histogram fsyncs) {}

    /// How this member campaigns.
    public record Leadership(int priority, long electionMaxNanos) {}

    /// Starts to exchange reports, until the scheduler shuts down.
    ///
    /// @param fsyncs the latencies of all fsyncs of the log
    public HealthMonitor(
            ReplicatedStore store,
            PeerReports peers,
            LeaderPresence presence,
            UpkeepTask upkeep,
            SteppingAside aside,
            Supplier<Histogram> fsyncs,
            PeerMessages messages,
            Leadership leadership,
            ServiceRuntime runtime) {
        this.store = store;
        this.peers = peers;
        this.presence = presence;
        this.upkeep = upkeep;
        this.aside = aside;
        this.fsyncs = fsyncs;
        this.priority = leadership.priority();
        this.electionMaxNanos = leadership.electionMaxNanos();
        this.runtime = runtime;
        this.incarnation = runtime.random().nextLong();
        this.warmAtNanos = runtime.scheduler().nanoTime() + WARM_UP_NANOS;
        this.channel = ReportChannel.open(messages, peers);
        runtime.scheduler().repeat(this::poll, POLL_NANOS);
    }

    public void add(HealthCheck check) {
        checks.add(check);
    }

    /// Sets what should be the same on all members.
    ///
    /// @param settings their values by key. Anyone may read them
    public void describe(String version, Map<String, ?> settings) {
        var report = HealthReport.newBuilder().setVersion(version);
        new TreeMap<>(settings).forEach((key, value) -> report.putSettings(key, value.toString()));
        description = report.build();
    }

    /// Sets the source of the certificates that expire soon: their expiry by name, such as
    /// `certificate of the peer port`. It must not block.
    public void watchCertificates(Supplier<Map<String, Instant>> expiring) {
        certificates = expiring;
    }

    /// Sets what this member's supervisor knows.
    ///
    /// @param whyNoLeader with the remedy; empty if it does not know
    /// @param isSeparate whether this is a sole member whose configured peers serve another cluster
    /// @param droppedEntries the files that hold committed entries which a leader has overwritten
    public void setFindings(String whyNoLeader, boolean isSeparate, List<String> droppedEntries) {
        this.whyNoLeader = whyNoLeader;
        this.isSeparate = isSeparate;
        this.droppedEntries = droppedEntries;
    }

    /// Why this member has no leader, with the remedy; empty if that is not known.
    public String whyNoLeader() {
        return whyNoLeader;
    }

    /// The leader's verdict or, without one, this member's own. Never blocks.
    public ClusterHealth verdict() {
        var state = store.state();
        return HealthAssessment.withPendingPromotions(latestVerdict(state), state);
    }

    private ClusterHealth latestVerdict(RaftState state) {
        var leader = state.leader();
        if (leader != null && !leader.equals(state.member()) && presence.hasLeader()) {
            var known = peers.of(leader);
            var verdict = known.report().getVerdict();
            if (known.isFresh() && verdict.getTerm() == state.term()) {
                return verdict;
            }
        }
        return assess(view(state));
    }

    /// The state of a member now. Only the leader's is reliable.
    public State stateOf(MemberId member) {
        return view(store.state()).stateOf(member);
    }

    /// Whether a member has responded recently. Only the leader's view is reliable.
    public boolean responds(MemberId member) {
        return stateOf(member) != State.UNREACHABLE;
    }

    /// For how long this leader has seen a follower in that state, at most since the start of its
    /// term and without its own pauses. 0 if the follower is in another state now.
    public long nanosIn(MemberId follower, State state) {
        return view(store.state()).nanosIn(follower, state);
    }

    /// Who should lead after this member. Only the leader's view is reliable.
    public Successors successors() {
        return new Successors(view(store.state()));
    }

    /// Sends this member's latest metrics with its reports, so that every member can chart all.
    ///
    /// @return the latest metrics of each member, including this one; none for a silent member
    public Map<MemberId, Map<String, Double>> exchangeSamples(Map<String, Double> own) {
        samples = own;
        var state = store.state();
        var all = new TreeMap<MemberId, Map<String, Double>>();
        for (var member : state.membership().members()) {
            var known = peers.of(member);
            all.put(member, known.isFresh() ? known.report().getSamplesMap() : Map.of());
        }
        all.put(state.member(), own);
        return all;
    }

    private ClusterView view(RaftState state) {
        var known = new TreeMap<MemberId, Known>();
        state.membership().members().forEach(member -> known.put(member, peers.of(member)));
        known.replace(state.member(), Known.ofSelf(report(state).build()));
        return new ClusterView(
                state,
                presence.hasLeader(),
                known,
                store.members(),
                overdueIndex,
                electionMaxNanos,
                streaks);
    }

    private ClusterHealth assess(ClusterView view) {
        return new HealthAssessment(view, store, usage, checks, runtime.wallClock().instant())
                .verdict(whyNoLeader, isSeparate);
    }

    private void poll() {
        var state = store.state();
        var isDue = polls++ % POLLS_PER_REPORT == 0;
        if (isDue) {
            peers.retain(state.membership().members());
            sample(state.commitIndex());
            measureStore();
        }
        aside.poll(() -> view(state), POLL_NANOS);
        upkeep.onOthers(upkeep.disk().isFull() ? view(state).supersedingBytes() : Long.MAX_VALUE);
        var view = state.member().equals(state.leader()) ? view(state) : null;
        var verdict = view == null ? null : assess(view);
        streaks = view == null ? Map.of() : view.nextStreaks(POLL_NANOS);
        log.update(verdict, runtime.scheduler().nanoTime());
        var summary =
                List.of(
                        state.disk(),
                        aside.trouble(),
                        disconnectedFrom(state).keySet(),
                        verdict == null ? List.of() : VerdictLog.summary(verdict));
        if ((isDue || !summary.equals(sentSummary)) && ClusterView.isMember(state)) {
            sentSummary = summary;
            var report = report(state).setIncarnation(incarnation).setSequence(polls);
            if (verdict != null) {
                report.setVerdict(verdict);
            }
            channel.broadcast(state, report.build());
        }
    }

    private void sample(long commitIndex) {
        var now = new Sample(runtime.scheduler().nanoTime(), commitIndex, fsyncs.get());
        recent.addLast(now);
        while (now.nanos - recent.getFirst().nanos >= LAG_NANOS) {
            overdueIndex = recent.removeFirst().commitIndex;
        }
        var latest = now.fsyncs.since(recent.getFirst().fsyncs);
        fsyncP99Micros = NANOSECONDS.toMicros(latest.nanosAtPercentile(99));
        fsyncTotalMicros = NANOSECONDS.toMicros(latest.totalNanos());
    }

    private void measureStore() {
        if (!isMeasuring) {
            isMeasuring = true;
            var _ =
                    store.queryAsCluster(StoreUsage::of, Consistency.LOCAL)
                            .thenAccept(measured -> usage = measured)
                            .whenComplete((_, _) -> isMeasuring = false);
        }
    }

    private HealthReport.Builder report(RaftState state) {
        var files = upkeep.statistics();
        var report =
                description.toBuilder()
                        .setSentUnixMs(runtime.wallClock().millis())
                        .setState(ownState(state))
                        .setAppliedIndex(state.appliedIndex())
                        .setPriority(priority)
                        .setIsWarmingUp(runtime.scheduler().nanoTime() - warmAtNanos < 0)
                        .setFsyncP99Micros(fsyncP99Micros)
                        .setFsyncTotalMicros(fsyncTotalMicros)
                        .setTrouble(aside.trouble())
                        .putAllDisconnectedFrom(disconnectedFrom(state))
                        .putAllSamples(samples)
                        .addAllDroppedEntries(droppedEntries)
                        .setWaitsForValue(store.isWaitingForValue())
                        .setLostKeys(upkeep.lostKeys())
                        .setDamagedFiles(files.damaged().size())
                        .setFilesBytes(files.bytes());
        store.divergedFrom().forEach(other -> report.addDivergedFrom(other.value()));
        if (upkeep.disk().isNearlyFull()) {
            report.setDiskFreeBytes(upkeep.disk().freeBytes());
        }
        checks.forEach(check -> check.describe(report));
        for (var certificate : certificates.get().entrySet()) {
            report.addExpiringCertificatesBuilder()
                    .setName(certificate.getKey())
                    .setExpiryUnixSeconds(certificate.getValue().getEpochSecond());
        }
        return report;
    }

    private Map<Long, String> disconnectedFrom(RaftState state) {
        var reasons = new TreeMap<Long, String>();
        for (var member : state.membership().members()) {
            if (!member.equals(state.member())) {
                var failure = channel.failure(member);
                if (!failure.isEmpty() || !peers.of(member).isHeard()) {
                    reasons.put(member.value(), failure);
                }
            }
        }
        return reasons;
    }

    private static State ownState(RaftState state) {
        if (state.logTrust() == LogTrust.ISOLATED) {
            return State.ISOLATED;
        }
        return ClusterView.stateOf(state.disk(), state.logTrust() == LogTrust.PROVEN);
    }
}
