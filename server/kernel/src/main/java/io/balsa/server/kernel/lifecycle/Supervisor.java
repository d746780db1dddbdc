package io.balsa.server.kernel.lifecycle;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.disk.Disk;
import io.balsa.base.text.PrintableText;
import io.balsa.kv.store.KvStore;
import io.balsa.raft.RaftState;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.repair.LogPlan;
import io.balsa.raft.log.repair.LogRepair;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.StoredMember;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.Identity;
import io.balsa.raft.node.recovery.GuardedLog;
import io.balsa.server.kernel.lifecycle.Holdings.Empty;
import io.balsa.server.kernel.lifecycle.Holdings.Running;
import io.balsa.server.kernel.lifecycle.Holdings.Stopped;
import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.server.kernel.lifecycle.Rules.Decision;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Discard;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Force;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Refuse;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Repair;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Restore;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Resume;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Start;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Wait;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Yield;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Runs a member's life: asks the [Rules] for the next step, takes it on a [Platform], and asks
/// again, also while the member runs. The command line, an embedded member and the simulator all
/// start a member through it.
///
/// **Threads.** Its steps run one at a time, and block on the disk, so its scheduler must be its
/// own. [#serve] never blocks.
///
/// **Crashes.** It stores nothing about its progress. A step that a crash interrupts is decided
/// again.
public final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    private static final long TICK_NANOS = MILLISECONDS.toNanos(100);
    private static final long WATCH_NANOS = MILLISECONDS.toNanos(500);
    private static final long RETRY_NANOS_MIN = MILLISECONDS.toNanos(250);
    private static final long RETRY_NANOS_MAX = SECONDS.toNanos(1);
    private static final long SURVEY_NANOS_MAX = SECONDS.toNanos(30);

    /// A copy that is at least this much older than the last contact with a peer is recognized.
    private static final long GENERATION_NANOS = SECONDS.toNanos(60);

    /// The reason for waiting may change with every attempt.
    private static final int ATTEMPTS_PER_LOG_LINE = 4;

    /// After this many looks at a member that has a leader, it counts as having been in contact.
    private static final int LOOKS_IN_CONTACT = 3;

    /// The peer port may be open to everyone.
    private static final int DESCRIPTIONS_MAX = 64;

    private static final int LOG_READS_MAX = 4;

    /// Each request to a bucket costs money.
    private static final int WAITS_PER_BACKUP_READ = 8;

    private final Platform platform;
    private final Scheduler clock;
    private final CompletableFuture<Exception> end = new CompletableFuture<>();
    private final Queue<JoinResponse> callers = new ConcurrentLinkedQueue<>();

    /// Null between two attempts.
    private volatile @Nullable Attempt attempt;

    /// What a member runs on. Only the supervisor's steps call it, and they may block.
    public interface Platform {
        /// Whom the data directory belongs to; null if it is empty.
        @Nullable Identity owner() throws Exception;

        /// Parses the configuration.
        Intent intent(@Nullable Identity owner) throws Exception;

        /// Locks the data directory, and assigns it to `owner` if it is empty.
        ///
        /// @throws IOException if it belongs to another
        Storage open(Identity owner) throws Exception;

        /// Durably assigns the open directory to another cluster.
        void moveTo(long cluster) throws IOException;

        /// Durably marks the open directory, so that builds below this cluster version refuse it.
        void raiseVersion(int version) throws IOException;

        /// Fills the empty directory from the configured backup.
        void restore(Identity owner) throws Exception;

        /// Deletes the member's data, and then the directory is empty.
        void discard() throws IOException;

        /// The names of the timelines at `backup.url`; none if it is not set.
        ///
        /// @throws IOException if it cannot be read now
        List<String> backupTimelines() throws Exception;

        /// Cryptographically secure, unless it is simulated.
        RandomGenerator random();

        PeerNetwork network() throws Exception;

        /// Lets [Supervisor#serve] respond on the peer port until [#start] or [#stop].
        void listen() throws Exception;

        /// Tells clients the [Supervisor#reasonForWaiting] until [#start] or [#stop].
        default void explainWaiting() throws Exception {}

        /// Starts the member with its ports. It owns the log and the snapshots from here on.
        ///
        /// @param initialMembers empty unless it bootstraps their cluster
        Kernel start(
                Identity identity, SortedMap<MemberId, Address> initialMembers, MemberStores stores)
                throws Exception;

        /// Shuts the member down if it runs, and releases the directory and the ports.
        CompletableFuture<?> stop();
    }

    /// The content of an open data directory.
    ///
    /// @param recovery for the [RecoveryFiles]
    public record Storage(LogFiles log, Disk snapshots, Disk revisions, Disk recovery) {}

    /// The member must not start, or go on. The message says what to do.
    public static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String reason) {
            super(PrintableText.of(reason));
        }
    }

    public Supervisor(Platform platform, Scheduler clock) {
        this.platform = platform;
        this.clock = clock;
    }

    /// Takes the steps that need no other process on this thread, and the others on the scheduler.
    public void start() {
        step(
                null,
                () -> {
                    var next = new Attempt();
                    attempt = next;
                    next.begin();
                });
    }

    /// Completes with the cause if the member cannot start, or has been stopped permanently. The
    /// caller then releases the platform.
    public CompletableFuture<Exception> end() {
        return end.copy();
    }

    /// Takes no further step, after the current one. A running member keeps running.
    public synchronized void close() {
        end.cancel(false);
        var last = attempt;
        if (last != null) {
            last.recordVersion();
            last.closeStores();
        }
    }

    /// Why the member has not started yet; empty if it is not waiting.
    public String reasonForWaiting() {
        var current = attempt;
        return current == null || current.member != null ? "" : current.problem;
    }

    /// The peer URLs of the member at `address`; empty if they are unknown. Those that the cluster
    /// has stored outrank the `listed` ones of the configuration. Thread-safe.
    public List<String> peerUrlsAt(Address address, List<String> listed) {
        var current = attempt;
        var running = current == null ? null : current.member;
        if (running == null) {
            return current != null && current.owner == null ? listed : List.of();
        }
        // Anyone may listen at a former address that the configuration still lists.
        var membership = running.member.node().state().membership();
        return membership.isEmpty() || membership.addresses().containsValue(address.toString())
                ? running.files.peerUrls().getOrDefault(address.toString(), listed)
                : List.of();
    }

    /// Serves a request on the peer port. Never fails: errors are a part of the response.
    ///
    /// @param caller its certificate and address, for the audit log
    public CompletableFuture<JoinResponse> serve(JoinRequest request, String caller) {
        if (request.hasCaller()
                && callers.size() < DESCRIPTIONS_MAX
                && Survey.problem(request.getCaller()).isEmpty()) {
            callers.add(request.getCaller());
        }
        var current = attempt;
        var response = current == null ? null : current.serve(request, caller);
        return response != null ? response : completedFuture(error("it is starting"));
    }

    private static JoinResponse error(String why) {
        return JoinResponse.newBuilder().setError(why).setIsRetryable(true).build();
    }

    private interface Step {
        void run() throws Exception;
    }

    /// @param of the attempt that the step belongs to; it is skipped if that has ended
    private synchronized void step(@Nullable Attempt of, Step step) {
        if (end.isDone() || !Objects.equals(of, attempt)) {
            return;
        }
        try {
            step.run();
        } catch (Exception failure) {
            var last = attempt;
            if (last != null) {
                last.closeStores();
            }
            end.complete(failure);
        } catch (Error fatal) {
            end.complete(new IllegalStateException(fatal));
            throw fatal;
        }
    }

    /// Nothing else would take the next step, so the member would wait forever.
    private void endIfFails(CompletableFuture<?> steps) {
        var _ =
                steps.exceptionallyAsync(
                        failure -> {
                            step(
                                    attempt,
                                    () -> {
                                        throw new CompletionException(FailureCauses.of(failure));
                                    });
                            return null;
                        },
                        clock);
    }

    /// One pass from the state of the directory to the end of the member that it starts.
    private final class Attempt {
        private final @Nullable Identity owner = platform.owner();
        private final Intent intent = platform.intent(owner);
        private final Map<List<Long>, JoinResponse> earlier = new LinkedHashMap<>();

        private volatile Holdings holdings = new Empty();
        private final Semaphore logReads = new Semaphore(LOG_READS_MAX);
        private final Semaphore ticketChecks = new Semaphore(LOG_READS_MAX);
        private final Tickets tickets = new Tickets(platform.random());
        private final Set<Long> reported = new HashSet<>();
        private volatile @Nullable Opened opened;
        private volatile @Nullable Started member;
        private volatile String problem = "";
        private volatile boolean mayGrow;

        private String logged = "";
        private long waits;
        private long firstWaitNanos;
        private boolean isListening;
        private boolean isRestoring;
        private boolean hasAsked;
        private boolean hearsPeers;

        /// Of its committed entry when it last asked. A later one may belong to another history.
        private long askedTerm;

        /// The latest whose leader has shown its history. A follower asks until its own has.
        private long comparedTerm;

        private long nextGenerationNanos = clock.nanoTime();
        private int looksInContact;
        private int recordedVersion = KvStore.FIRST_VERSION;

        Attempt() throws Exception {}

        void begin() throws Exception {
            if (owner != null) {
                open(intent.expected(owner));
            } else if (intent.way() instanceof Discovery way && way.expectedVoters() > 0) {
                listen();
            }
            decide(Survey.NONE);
        }

        private Opened open(Identity identity) throws Exception {
            var directory = new Opened(platform.open(identity));
            opened = directory;
            holdings = directory.read(identity);
            return directory;
        }

        void closeStores() {
            if (opened != null) {
                opened.close();
            }
        }

        private void listen() throws Exception {
            if (!isListening) {
                isListening = true;
                platform.listen();
            }
        }

        private void decide(Survey responses) throws Exception {
            var called = new ArrayList<JoinResponse>();
            if (responses.action() == Action.DESCRIBE || member != null) {
                for (var next = callers.poll(); next != null; next = callers.poll()) {
                    called.add(next);
                }
                called.removeIf(caller -> owner != null && Survey.isFrom(caller, owner));
            }
            var survey =
                    responses.with(
                            responses.action() == Action.ADD ? List.of() : called,
                            List.copyOf(earlier.values()),
                            waits == 0 ? 0 : clock.nanoTime() - firstWaitNanos);
            take(survey);
            if (responses.action() == Action.DESCRIBE) {
                responses.responses().forEach(this::remember);
            }
            if (member != null && holdings instanceof Stopped disk) {
                survey.peersOf(disk.identity()).forEach(this::remember);
            } else if (member == null) {
                called.stream().filter(this::isFormerCluster).forEach(this::remember);
            }
        }

        /// Whether a caller shows where this machine has belonged before it lost its data.
        private boolean isFormerCluster(JoinResponse caller) {
            return holdings instanceof Stopped disk
                    ? disk.isJustRestored()
                    : intent.isListedBy(caller);
        }

        private void remember(JoinResponse response) {
            if (!response.hasNewcomer() && earlier.size() < DESCRIPTIONS_MAX) {
                earlier.put(List.of(response.getCluster(), response.getMemberId()), response);
            }
        }

        private void take(Survey survey) throws Exception {
            var running = member;
            switch (Rules.decide(
                    intent, running == null ? holdings : look(running, survey), survey)) {
                case Ask ask -> ask(ask);
                case Start start -> run(start);
                case Restore(var identity) -> {
                    platform.restore(identity);
                    stopThen(Supervisor.this::start);
                }
                case Force _ -> {
                    var cluster = requireNonNull(opened).force(intent, stopped(), platform);
                    holdings = requireNonNull(opened).read(cluster);
                    decide(Survey.NONE);
                }
                case Decision.ConfirmRestore _ -> {
                    requireNonNull(opened).files().confirmRestore();
                    holdings = stopped().confirmed();
                    decide(Survey.NONE);
                }
                case Decision.DiscardCopy(var reason) -> {
                    LOG.info("discarding the restored data, and joining instead: {}", reason);
                    closeStores();
                    stopThen(() -> {
                        platform.discard();
                        start();
                    });
                }
                case Decision.ReadBackups _ -> {
                    holdings = new Empty(readBackups());
                    take(survey);
                }
                case Repair _ -> {
                    requireNonNull(opened).quarantine(requireNonNull(stopped().damage()));
                    holdings = opened.read(stopped().identity());
                    decide(Survey.NONE);
                }
                case Decision.Assemble(var plan) -> assemble(plan);
                case Wait wait -> pause(wait);
                case Refuse(var reason) -> throw new Refusal(reason);
                case Resume decision -> resume(decision, survey);
                case Decision.ReportLoss(var other, var reason) -> {
                    LOG.error("{}", reason);
                    requireNonNull(running).log.reportLoss(other, reason);
                    reported.add(other);
                    take(survey);
                }
                case Discard(var reason, var isReplaced) -> discard(reason, isReplaced);
                case Yield(var reason) -> {
                    var refusal = new Refusal(reason);
                    try {
                        requireNonNull(opened).files().setSuperseded(PrintableText.of(reason));
                    } catch (IOException failure) {
                        refusal.addSuppressed(failure);
                    }
                    throw refusal;
                }
            }
        }

        private Holdings.Backups readBackups() throws Exception {
            try {
                return new Holdings.Backups(
                        TimelineNames.namedLike(intent.cluster(), platform.backupTimelines()), "");
            } catch (IOException failure) {
                return new Holdings.Backups(List.of(), String.valueOf(failure.getMessage()));
            }
        }

        private void assemble(LogPlan plan) throws Exception {
            if (!isRestoring) {
                isRestoring = true;
                LOG.warn(
                        "{} There is no leader. Restoring that from what is intact on any member",
                        requireNonNull(stopped().damage()).what());
            }
            continueRepair(() -> requireNonNull(opened).restore(plan));
        }

        /// @param progress begins the repair, or passes a response to it
        private void continueRepair(Callable<LogRepair> progress) throws Exception {
            var directory = requireNonNull(opened);
            var failure = "";
            try {
                var repair = progress.call();
                var needed = repair.advance();
                if (needed != null) {
                    listen();
                    survey(
                            RepairMessages.ask(
                                    needed, stopped().identity().cluster(), tickets.own()),
                            survey ->
                                    step(
                                            this,
                                            () ->
                                                    continueRepair(() -> {
                                                        RepairMessages.accept(
                                                                survey, needed, repair);
                                                        return repair;
                                                    })));
                    return;
                }
            } catch (IOException e) {
                failure = "cannot restore the log yet: " + e.getMessage();
            }
            holdings = directory.read(stopped().identity());
            if (failure.isEmpty()) {
                decide(Survey.NONE);
            } else {
                pause(new Wait(failure));
            }
        }

        private Stopped stopped() {
            return (Stopped) holdings;
        }

        private void ask(Ask ask) throws Exception {
            var running = member;
            askedTerm = running == null ? 0 : running.files.record().committed().term();
            ask(ask, running != null && !hasAsked);
        }

        /// @param isFirst a member that has just started ignores its peers until it has their
        ///   responses. So it waits only for a leader, and no longer than it would stick to one. A
        ///   sole voter waits for every call: it needs no votes, so nothing else would stop it
        private void ask(Ask ask, boolean isFirst) throws Exception {
            var isBrief = isFirst && !stopped().isSoleVoter();
            var nanosMax = isBrief ? intent.electionNanos() : SURVEY_NANOS_MAX;
            Predicate<JoinResponse> suffices =
                    response ->
                            isFirst
                                    && Survey.leads(response)
                                    && response.getCluster() == stopped().identity().cluster();
            Consumer<Survey> next = survey -> step(this, () -> decide(survey));
            endIfFails(Survey.take(platform.network(), ask, clock, nanosMax, suffices, next));
        }

        /// Waits for all responses.
        private void survey(Ask ask, Consumer<Survey> next) throws Exception {
            endIfFails(
                    Survey.take(
                            platform.network(), ask, clock, SURVEY_NANOS_MAX, _ -> false, next));
        }

        private void pause(Wait wait) throws Exception {
            problem = PrintableText.of(wait.reason());
            firstWaitNanos = waits == 0 || wait.restartsClock() ? clock.nanoTime() : firstWaitNanos;
            if (waits++ % ATTEMPTS_PER_LOG_LINE == 0) {
                log(wait.isUsual() ? LOG::info : LOG::warn);
            }
            if (holdings instanceof Empty && waits % WAITS_PER_BACKUP_READ == 0) {
                holdings = new Empty();
            }
            listen();
            if (waits == ATTEMPTS_PER_LOG_LINE) {
                platform.explainWaiting();
            }
            decideAfter(Math.min((1 + waits / 20) * RETRY_NANOS_MIN, RETRY_NANOS_MAX));
        }

        private void log(Consumer<String> level) {
            if (!problem.isEmpty() && !problem.equals(logged)) {
                level.accept(problem);
            }
            logged = problem;
        }

        private void decideAfter(long nanos) {
            clock.schedule(() -> step(this, () -> decide(Survey.NONE)), nanos);
        }

        private void run(Start start) throws Exception {
            if (!start.reason().isEmpty()) {
                LOG.info("{}", PrintableText.of(start.reason()));
            }
            var identity = start.identity();
            var directory = opened != null ? opened : open(identity);
            if (intent.forcesNew()
                    && stopped().wasForced()
                    && owner != null
                    && owner.equals(identity)) {
                LOG.warn(
                        "ignoring cluster.force_new (--force-new-cluster), which the last start"
                                + " also had: remove it. To force a new cluster again, delete"
                                + " recovery/FORCED in the data directory");
            }
            var files = directory.files();
            files.setForced(intent.forcesNew());
            var predecessors = files.predecessors();
            var stores = directory.release();
            var log = (GuardedLog) stores.log();
            // The responses arrive while it starts.
            var greeting = Rules.greeting(intent, stopped());
            if (greeting != null) {
                askedTerm = files.record().committed().term();
                ask(greeting, true);
            }
            var running = platform.start(identity, start.initialMembers(), stores);
            log.follow(running.node()::state);
            var started =
                    new Started(
                            identity,
                            running,
                            log,
                            stores.snapshots(),
                            files,
                            predecessors,
                            stopped().description().getOrigin(),
                            files.record().committed().index());
            member = started;
            problem = "";
            tick(started);
            if (greeting == null) {
                decide(Survey.NONE);
            }
        }

        private void tick(Started running) {
            if (equals(attempt)) {
                running.log.advance();
                step(this, running::recordPeerUrls);
                step(this, this::recordVersion);
                if (running.mayGiveUpQuarantined()) {
                    step(this, requireNonNull(opened).stored()::deleteQuarantined);
                }
                clock.schedule(() -> tick(running), TICK_NANOS);
            }
        }

        /// Until this succeeds, an older build starts, and stops at the entry that it lacks.
        void recordVersion() {
            var running = member;
            var version = running == null ? 0 : running.member.store().version();
            try {
                if (version > recordedVersion) {
                    platform.raiseVersion(version);
                    recordedVersion = version;
                }
            } catch (IOException failure) {
                LOG.debug("cannot record the cluster version yet", failure);
            }
        }

        private Running look(Started running, Survey survey) {
            var state = running.member.node().state();
            if (survey.action() == null && !NotAMember.isRemoved(state)) {
                looksInContact = hasLeader(state) ? looksInContact + 1 : 0;
            }
            running.noteGenerations(survey);
            var isInContact = looksInContact >= LOOKS_IN_CONTACT;
            comparedTerm =
                    survey.from(running.identity.cluster())
                            .filter(Survey::leads)
                            .mapToLong(leader -> leader.getCommitted().getTerm())
                            .reduce(comparedTerm, Math::max);
            var isCurrent =
                    hasAsked
                            && askedTerm == running.files.record().committed().term()
                            && (state.member().equals(state.leader())
                                    || comparedTerm >= state.term());
            return new Running(
                    running.identity,
                    state,
                    running.describe(0),
                    isCurrent,
                    isInContact,
                    reported,
                    !running.log.dropped().isEmpty(),
                    running.member.node().divergedFrom());
        }

        private boolean hasLeader(RaftState state) {
            return state.leaderContactAgeNanos() < intent.electionNanos();
        }

        private void resume(Resume decision, Survey survey) {
            var running = requireNonNull(member);
            running.member.node().trigger().requireEntry(decision.committed());
            listenUnlessInConflict(running, survey);
            if (!hasAsked) {
                running.member.allowElections();
            } else {
                problem = PrintableText.of(decision.problem());
                // The initial members of a cluster never start at the same moment.
                var isNew =
                        NotAMember.hasNoData(running.member.node().state())
                                && decision.committed().index() <= 1;
                log(isNew ? LOG::info : LOG::warn);
            }
            hasAsked = true;
            storeGenerations(running, survey);
            running.member
                    .health()
                    .setFindings(problem, decision.isSeparate(), running.log.dropped());
            decideAfter(WATCH_NANOS);
        }

        /// Raises its own if that is due and it has caught up with a leader, and tells the others.
        private void storeGenerations(Started running, Survey survey) {
            var state = running.member.node().state();
            var self = running.identity;
            var isDue =
                    clock.nanoTime() - nextGenerationNanos >= 0
                            && state.membership().members().size() > 1
                            && hasLeader(state)
                            && (state.member().equals(state.leader())
                                    || comparedTerm >= state.term())
                            && running.files.record().committed().term() == state.term()
                            && running.files
                                            .record()
                                            .committed()
                                            .compareTo(survey.committed(self, running.describe(0)))
                                    >= 0;
            var now = running.files.generations();
            try {
                running.files.storeGenerations(isDue ? now.raised(self.member().value()) : now);
                if (isDue) {
                    nextGenerationNanos = clock.nanoTime() + GENERATION_NANOS;
                    askedTerm = -1;
                }
            } catch (IOException failure) {
                LOG.debug("cannot record the generations yet", failure);
            }
        }

        /// One member may know that entries of this one are committed, which others have replaced.
        /// It then only takes note, and finds the conflict at its next look.
        private void listenUnlessInConflict(Started running, Survey survey) {
            var own = running.describe(0);
            var mayConflict = survey.mayConflict(own, running.member.node().state().term());
            var known = running.log.lastCommitted(survey.committedEntries(running.identity));
            var recalled = own.toBuilder().addMilestones(Survey.entry(known)).build();
            if (!hearsPeers && (mayConflict || !survey.conflicts(recalled).isEmpty())) {
                running.files.record().raise(known);
            } else if (!mayConflict) {
                // Its revision files were cut back to its snapshot, and may have had the last copy.
                running.member.node().trigger().recallCommit(known);
                running.member.listenToPeers();
                hearsPeers = true;
            }
        }

        private void discard(String reason, boolean isReplaced) {
            LOG.info("discarding the data of this member, and starting again: {}", reason);
            var node = requireNonNull(member).member.node();
            stopThen(() -> {
                if (isReplaced || NotAMember.hasNoData(node.state())) {
                    platform.discard();
                }
                start();
            });
        }

        private void stopThen(Step next) {
            attempt = null;
            endIfFails(platform.stop().thenRunAsync(() -> step(null, next), clock));
        }

        /// Fails while this sole voter would found a second cluster after the loss of its disk, and
        /// no operator would be there to stop it.
        private CompletableFuture<?> permitGrowth(Identity self) {
            if (mayGrow || !intent.mayFoundAlone()) {
                return completedFuture(true);
            }
            var ask = new Ask(intent.contacts(), JoinRequest.getDefaultInstance());
            var survey = new CompletableFuture<Survey>();
            clock.execute(() -> step(this, () -> survey(ask, survey::complete)));
            return survey.thenCompose(all -> {
                // Remembered, because a silent address takes longer than the caller waits.
                mayGrow = !all.isComplete() || !all.without(self).responses().isEmpty();
                return mayGrow ? completedFuture(true) : failedFuture(wouldFoundAgain());
            });
        }

        private RequestFailure wouldFoundAgain() {
            return RequestFailure.rejected(
                    Reason.CHANGE_REJECTED,
                    ("%s at %s would found a second cluster if it lost its disk. Restart it with"
                                    + " --join that lists the other machines, %s")
                            .formatted(
                                    intent.name(),
                                    intent.address(),
                                    intent.way() instanceof Discovery
                                            ? "or with --expect set to the new size"
                                            : "in place of cluster.bootstrap or the list of"
                                                    + " initial members"));
        }

        /// Responds on the scheduler. Null if too many requests wait for it.
        private @Nullable CompletableFuture<JoinResponse> readLog(Callable<JoinResponse> read) {
            if (!logReads.tryAcquire()) {
                return null;
            }
            var response = new CompletableFuture<JoinResponse>();
            clock.execute(() -> {
                logReads.release();
                try {
                    response.complete(
                            equals(attempt) && !end.isDone()
                                    ? read.call()
                                    : error("it has stopped"));
                } catch (Exception failure) {
                    response.complete(error("it cannot read its log: " + failure.getMessage()));
                }
            });
            return response;
        }

        /// Serves a read of the log or the snapshot, if the caller is a damaged member.
        private @Nullable CompletableFuture<JoinResponse> lend(
                JoinRequest request, StoredMember stored) {
            Callable<JoinResponse> read =
                    () ->
                            RepairMessages.serve(
                                    request, stored, member == null ? null : member.snapshots);
            if (tickets.isAccepted(request.getTicket())) {
                return readLog(read);
            } else if (!ticketChecks.tryAcquire()) {
                return null;
            }
            var isMember = new CompletableFuture<Boolean>();
            clock.execute(() -> step(this, () -> findHolder(request, isMember::complete)));
            return isMember.thenCompose(isFound -> {
                ticketChecks.release();
                var response = isFound ? readLog(read) : null;
                return response != null
                        ? response
                        : completedFuture(error("it serves data only to a damaged member"));
            });
        }

        private void findHolder(JoinRequest read, Consumer<Boolean> next) throws Exception {
            var running = member;
            var membership =
                    running == null
                            ? stopped().membership()
                            : running.member.node().state().membership();
            var addresses = Rules.others(intent, stopped().identity(), membership);
            Predicate<JoinResponse> holds =
                    other -> Tickets.isHeldBy(read.getTicket(), other, read.getCluster());
            endIfFails(
                    Survey.take(
                            platform.network(),
                            new Ask(addresses, JoinRequest.getDefaultInstance()),
                            clock,
                            SURVEY_NANOS_MAX,
                            other -> !other.getError().isEmpty() && holds.test(other),
                            survey -> {
                                var isFound = survey.damaged().stream().anyMatch(holds);
                                if (isFound) {
                                    tickets.accept(read.getTicket());
                                }
                                next.accept(isFound);
                            }));
        }

        /// Null if it has nothing to say.
        @Nullable CompletableFuture<JoinResponse> serve(JoinRequest request, String caller) {
            var running = member;
            var directory = opened;
            var lender = directory == null ? null : directory.stored().lender();
            if (request.getAction() == Action.READ) {
                var serves =
                        holdings instanceof Stopped disk
                                && disk.identity().cluster() == request.getCluster()
                                && (running == null
                                        ? disk.damage() != null
                                        : !hasLeader(running.member.node().state()));
                return directory == null || lender == null || !serves
                        ? null
                        : lend(request, directory.stored());
            } else if (request.getAction() != Action.DESCRIBE) {
                return running == null
                        ? null
                        : running.member
                                .joins()
                                .serve(request, caller, () -> permitGrowth(running.identity));
            } else if (running != null) {
                var description = running.describe(request.getCaller().getMemberId());
                var state = running.member.node().state();
                if (!request.getWantsLog() || hasLeader(state) || lender == null) {
                    return completedFuture(description);
                }
                return readLog(() ->
                        description.toBuilder()
                                .setLog(
                                        RepairMessages.encode(
                                                lender.describe(
                                                        state.lastEntry(), running.snapshots),
                                                intent.address()))
                                .build());
            } else if (holdings instanceof Stopped disk && disk.damage() != null) {
                var response =
                        disk.description().toBuilder()
                                .mergeFrom(error("its data is damaged"))
                                .setTicketHash(tickets.ownHash());
                var intact = requireNonNull(disk.damage()).intact();
                if (intact != null) {
                    response.setLog(RepairMessages.encode(intact, intent.address()));
                }
                return completedFuture(response.build());
            }
            var now = holdings;
            var origin = now instanceof Stopped disk ? disk.description().getOrigin() : 0;
            var isNewcomer = now instanceof Empty || ((Stopped) now).isJustRestored();
            return isNewcomer && intent.way() instanceof Discovery way
                    ? completedFuture(
                            JoinResponse.newBuilder()
                                    .setNewcomer(Newcomers.self(intent, way, origin))
                                    .build())
                    : null;
        }
    }

    private record Started(
            Identity identity,
            Kernel member,
            GuardedLog log,
            SnapshotStore snapshots,
            RecoveryFiles files,
            List<Long> predecessors,
            long origin,
            long recalledIndex) {
        /// With less room than the others, it would fill its disk before they stop the puts. It
        /// could then not even store the compaction.
        boolean mayGiveUpQuarantined() {
            return member.node().diskSpace().isNearlyFull()
                    && member.node().state().logTrust() == LogTrust.PROVEN;
        }

        void noteGenerations(Survey survey) {
            var ids = new HashSet<>(Set.of(identity.member().value()));
            member.node().state().membership().members().forEach(id -> ids.add(id.value()));
            files.noteGenerations(files.generations().with(survey.peersOf(identity).toList(), ids));
        }

        /// Records the others' peer URLs, which a restart needs before it can apply its log.
        void recordPeerUrls() {
            var state = member.node().state();
            if (state.log().appliedIndex() < recalledIndex) {
                return; // The store is older than the record.
            }
            var all = new TreeMap<String, List<String>>();
            state.membership()
                    .addresses()
                    .forEach((id, address) -> {
                        var urls = member.publication().attributesOf(id).peerUrls();
                        if (!urls.isEmpty() && !id.equals(identity.member())) {
                            all.put(address, urls);
                        }
                    });
            try {
                files.setPeerUrls(all);
            } catch (IOException failure) {
                LOG.debug("cannot record the peer URLs yet", failure);
            }
        }

        /// @param caller the id of a member that wants to know whether it was removed
        JoinResponse describe(long caller) {
            var state = member.node().state();
            var leader = NotAMember.isRemoved(state) ? null : state.leader();
            var committed = state.committed();
            var last = log.committed(state);
            var description =
                    member.joins().list(state.membership()).toBuilder()
                            .mergeFrom(files.history(identity, last, log.milestones(last)).build())
                            .setLeaderId(leader == null ? 0 : leader.value())
                            .setIsForming(
                                    state.logTrust() == LogTrust.UNPROVEN
                                            && state.effective().index() == 1)
                            .setIsCallerRemoved(
                                    committed.membership().retired().stream()
                                            .anyMatch(id -> id.value() == caller))
                            .setMembershipIndex(committed.index())
                            .addAllPredecessors(predecessors)
                            .setOrigin(origin);
            if (state.logTrust() == LogTrust.PROVEN && state.membership().isVoter(state.member())) {
                description
                        .setLast(Survey.entry(state.lastEntry()))
                        .addAllTermStarts(RepairMessages.encode(log.termStarts()));
            }
            return description.build();
        }
    }

    /// Carries requests to the peer ports of other processes, where their [Supervisor] serves them.
    @FunctionalInterface
    public interface PeerNetwork {
        /// Calls every address that `name` resolves to now. Never blocks. Each call completes or
        /// fails within a few seconds, and one that fails may have been executed.
        ///
        /// @return the calls by address: at least one, which fails if the name cannot be resolved
        CompletableFuture<SortedMap<String, CompletableFuture<JoinResponse>>> callEach(
                Address name, JoinRequest request);
    }
}
