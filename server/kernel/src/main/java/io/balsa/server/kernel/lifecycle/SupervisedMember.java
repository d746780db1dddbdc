package io.balsa.server.kernel.lifecycle;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.text.PrintableText;
import io.balsa.kv.store.KvStore;
import io.balsa.raft.RaftState;
import io.balsa.raft.managed.LiveHistory;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Decision.Resume;
import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.server.kernel.lifecycle.LocalState.Running;
import io.balsa.server.kernel.lifecycle.LocalState.Stopped;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;
import io.balsa.wire.v1.Reason;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// What a supervisor does for a member that runs: it compares histories with the other members,
/// lets the member hear and vote once that is safe, and keeps the [RecoveryFiles] current.
///
/// Only the supervisor's steps call it, except where a method says that it is thread-safe.
final class SupervisedMember {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    private static final long TICK_NANOS = MILLISECONDS.toNanos(100);

    /// A copy that is at least this much older than the last contact with a peer is recognized.
    private static final long GENERATION_NANOS = SECONDS.toNanos(60);

    /// After this many looks at a member that has a leader, it counts as having been in contact.
    private static final int LOOKS_IN_CONTACT = 3;

    private final Intent intent;
    private final Platform platform;
    private final Steps steps;
    private final Scheduler clock;
    private final Identity identity;
    private final Kernel kernel;
    private final OpenDirectory directory;
    private final RecoveryFiles files;
    private final LiveHistory log;

    /// What the directory held at the start.
    private final Stopped atStart;

    /// The committed index that the directory had recorded at the start.
    private final long recalledIndex;

    /// The members whose conflicting histories it has raised an alarm for.
    private final Set<Long> reported = new HashSet<>();

    private volatile boolean mayGrow;
    private String problem = "";

    /// Whether its first survey has ended. Until then, it starts no election.
    private boolean hasAsked;

    private boolean hearsPeers;

    /// The term of its committed entry at its last survey. A later entry may belong to another
    /// history.
    private long askedTerm;

    /// The newest term whose leader has sent us its history. A follower keeps asking until that is
    /// the current term.
    private long comparedTerm;

    private long nextGenerationNanos;
    private int looksInContact;
    private int recordedVersion = KvStore.FIRST_VERSION;

    /// @param askedTerm that of the survey which it sent before it started; 0 if it sent none
    SupervisedMember(
            Intent intent,
            Platform platform,
            Steps steps,
            Stage.Inspected from,
            Kernel kernel,
            long askedTerm) {
        this.intent = intent;
        this.platform = platform;
        this.steps = steps;
        this.clock = steps.clock();
        this.atStart = from.content();
        this.identity = atStart.identity();
        this.kernel = kernel;
        this.directory = from.directory();
        this.files = directory.files();
        this.log = directory.stored().liveHistory();
        this.recalledIndex = files.record().committed().index();
        this.askedTerm = askedTerm;
        this.nextGenerationNanos = clock.nanoTime();
        log.follow(kernel.node());
    }

    Identity identity() {
        return identity;
    }

    Stopped atStart() {
        return atStart;
    }

    /// Thread-safe.
    RaftState state() {
        return kernel.node().state();
    }

    // ---- Between decisions ----

    /// Keeps the directory's records current, until the attempt is over.
    void tick() {
        if (steps.isFinished()) {
            return;
        }
        log.advance();
        steps.run(this::recordPeerUrls);
        steps.run(this::recordVersion);
        // Quarantined files leave this member less room than the others. Its disk would fill before
        // they stop the puts, and it could then not even store the compaction.
        steps.run(() -> directory.stored().makeRoom(kernel.node()));
        clock.schedule(this::tick, TICK_NANOS);
    }

    /// Records the others' peer URLs, which a restart needs before it can apply its log.
    private void recordPeerUrls() {
        var state = state();
        if (state.log().appliedIndex() < recalledIndex) {
            return; // The store is older than the record.
        }
        var all = new TreeMap<String, List<String>>();
        state.membership()
                .addresses()
                .forEach((id, address) -> {
                    var urls = kernel.publication().attributesOf(id).peerUrls();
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

    /// Until this succeeds, an older build starts, and stops at the entry that it lacks.
    void recordVersion() {
        var version = kernel.store().version();
        try {
            if (version > recordedVersion) {
                platform.raiseVersion(version);
                recordedVersion = version;
            }
        } catch (IOException failure) {
            LOG.debug("cannot record the cluster version yet", failure);
        }
    }

    // ---- Decisions ----

    /// Notes that a survey is being sent, and returns whether it is the first.
    boolean beginSurvey() {
        askedTerm = files.record().committed().term();
        return !hasAsked;
    }

    /// What the rules need to know of the member, after the responses of `survey`.
    Running look(Survey survey) {
        var state = state();
        if (survey.action() == null && !NotAMember.isRemoved(state)) {
            looksInContact = hasLeader(state) ? looksInContact + 1 : 0;
        }
        noteGenerations(survey);
        var isInContact = looksInContact >= LOOKS_IN_CONTACT;
        comparedTerm =
                survey.from(identity.cluster())
                        .filter(Survey::leads)
                        .mapToLong(leader -> leader.getCommitted().getTerm())
                        .reduce(comparedTerm, Math::max);
        var isCurrent =
                hasAsked
                        && askedTerm == files.record().committed().term()
                        && (state.member().equals(state.leader()) || comparedTerm >= state.term());
        return new Running(
                identity,
                state,
                describe(0),
                isCurrent,
                isInContact,
                reported,
                !log.losses().isEmpty(),
                kernel.node().divergedFrom());
    }

    private void noteGenerations(Survey survey) {
        var ids = new HashSet<>(Set.of(identity.member().value()));
        state().membership().members().forEach(id -> ids.add(id.value()));
        files.noteGenerations(files.generations().with(survey.peersOf(identity).toList(), ids));
    }

    /// Thread-safe.
    boolean hasLeader(RaftState state) {
        return state.leaderContactAgeNanos() < intent.electionNanos();
    }

    /// Lets the member run until the next decision.
    void resume(Resume decision, Survey survey) {

        kernel.node().requireEntry(decision.committed());
        listenUnlessInConflict(survey);
        if (!hasAsked) {
            kernel.allowElections();
        } else {
            var before = problem;
            problem = PrintableText.of(decision.problem());
            // The initial members of a cluster never start at the same moment.
            var isNew = NotAMember.hasNoData(state()) && decision.committed().index() <= 1;
            if (!problem.isEmpty() && !problem.equals(before)) {
                Consumer<String> level = isNew ? LOG::info : LOG::warn;
                level.accept(problem);
            }
        }
        hasAsked = true;
        storeGenerations(survey);
        kernel.health().setFindings(problem, decision.isSeparate(), log.losses());
    }

    /// Stores the [Generations]. It raises its own, and tells the others, if that is due and it has
    /// caught up with a leader.
    private void storeGenerations(Survey survey) {
        var state = state();

        var isDue =
                clock.nanoTime() - nextGenerationNanos >= 0
                        && state.membership().members().size() > 1
                        && hasLeader(state)
                        && (state.member().equals(state.leader()) || comparedTerm >= state.term())
                        && files.record().committed().term() == state.term()
                        && files.record()
                                        .committed()
                                        .compareTo(survey.committed(identity, describe(0)))
                                >= 0;
        var now = files.generations();
        try {
            files.storeGenerations(isDue ? now.raised(identity.member().value()) : now);
            if (isDue) {
                nextGenerationNanos = clock.nanoTime() + GENERATION_NANOS;
                askedTerm = -1;
            }
        } catch (IOException failure) {
            LOG.debug("cannot record the generations yet", failure);
        }
    }

    /// One member may know that entries of this one are committed, which others have replaced. It
    /// then only takes note, and finds the conflict at its next look.
    private void listenUnlessInConflict(Survey survey) {
        var own = describe(0);
        var mayConflict = survey.mayConflict(own, state().term());
        var known = log.lastCommitted(survey.committedEntries(identity));
        var recalled = own.toBuilder().addMilestones(Survey.entry(known)).build();
        if (!hearsPeers && (mayConflict || !survey.conflicts(recalled).isEmpty())) {
            files.record().raise(known);
        } else if (!mayConflict) {
            // Its revision files were cut back to its snapshot, and may have had the last copy.
            kernel.node().recallCommit(known);
            kernel.listenToPeers();
            hearsPeers = true;
        }
    }

    void reportLoss(long other, String reason) throws IOException {
        LOG.error("{}", reason);
        log.reportLoss(MemberId.of(other), reason);
        reported.add(other);
    }

    // ---- For the peer port. Thread-safe ----

    /// The stored peer URLs of the member at `address`, or else the `listed` ones.
    List<String> peerUrlsAt(Address address, List<String> listed) {
        // Anyone may listen at a former address that the configuration still lists.
        var membership = state().membership();
        return membership.isEmpty() || membership.addresses().containsValue(address.toString())
                ? files.peerUrls().getOrDefault(address.toString(), listed)
                : List.of();
    }

    /// @param caller the id of a member that wants to know whether it was removed
    JoinResponse describe(long caller) {
        var state = state();
        var leader = NotAMember.isRemoved(state) ? null : state.leader();
        var committed = state.committed();
        var last = log.committed(state);
        var description =
                kernel.joins().list(state.membership()).toBuilder()
                        .mergeFrom(files.history(identity, last, log.milestones(last)).build())
                        .setLeaderId(leader == null ? 0 : leader.value())
                        .setIsForming(
                                state.logTrust() == LogTrust.UNPROVEN
                                        && state.effective().index() == 1)
                        .setIsCallerRemoved(
                                committed.membership().retired().stream()
                                        .anyMatch(id -> id.value() == caller))
                        .setMembershipIndex(committed.index())
                        .addAllPredecessors(atStart.description().getPredecessorsList())
                        .setOrigin(atStart.description().getOrigin());
        if (state.logTrust() == LogTrust.PROVEN && state.membership().isVoter(state.member())) {
            description
                    .setLast(Survey.entry(state.lastEntry()))
                    .addAllTermStarts(RepairMessages.encode(log.termStarts()));
        }
        return description.build();
    }

    /// Serves a process that wants to join.
    CompletableFuture<JoinResponse> admit(JoinRequest request, String caller) {
        return kernel.joins().serve(request, caller, this::permitGrowth);
    }

    /// Fails while this sole voter would found a second cluster after the loss of its disk, and no
    /// operator would be there to stop it.
    private CompletableFuture<?> permitGrowth() {
        if (mayGrow || !intent.mayFoundAlone()) {
            return completedFuture(true);
        }
        var ask = new Ask(intent.contacts(), JoinRequest.getDefaultInstance());
        var survey = new CompletableFuture<Survey>();
        steps.runSoon(() -> steps.surveyAll(ask, survey::complete));
        return survey.thenCompose(all -> {
            // Remembered, because a silent address takes longer than the caller waits.
            mayGrow = !all.isComplete() || !all.without(identity).responses().isEmpty();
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
}
