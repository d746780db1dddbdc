package io.balsa.server.kernel.lifecycle;

import static io.balsa.base.check.Check.check;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.text.PrintableText;
import io.balsa.raft.data.LogRepair;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Decision.Discard;
import io.balsa.server.kernel.lifecycle.Decision.Force;
import io.balsa.server.kernel.lifecycle.Decision.Refuse;
import io.balsa.server.kernel.lifecycle.Decision.Repair;
import io.balsa.server.kernel.lifecycle.Decision.Restore;
import io.balsa.server.kernel.lifecycle.Decision.Resume;
import io.balsa.server.kernel.lifecycle.Decision.Start;
import io.balsa.server.kernel.lifecycle.Decision.Wait;
import io.balsa.server.kernel.lifecycle.Decision.Yield;
import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.server.kernel.lifecycle.LocalState.Empty;
import io.balsa.server.kernel.lifecycle.LocalState.Stopped;
import io.balsa.server.kernel.lifecycle.Stage.Inspected;
import io.balsa.server.kernel.lifecycle.Stage.Offline;
import io.balsa.server.kernel.lifecycle.Stage.Repairing;
import io.balsa.server.kernel.lifecycle.Stage.Started;
import io.balsa.server.kernel.lifecycle.Stage.Unassigned;
import io.balsa.server.kernel.lifecycle.Steps.Step;
import io.balsa.server.kernel.lifecycle.Supervisor.Refusal;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/// One pass from the state of the directory to the end of the member that it starts.
///
/// [#decide] asks the [LifecycleRules] for the next [Decision], and [#take] is the table of what
/// each does to the [Stage]. Every branch of that table decides again, now or later, or ends the
/// attempt.
///
/// Only the supervisor's steps call it, except where a method says that it is thread-safe.
final class Attempt {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    private static final long WATCH_NANOS = MILLISECONDS.toNanos(500);

    private static final long RETRY_NANOS_MIN = MILLISECONDS.toNanos(250);

    private static final long RETRY_NANOS_MAX = SECONDS.toNanos(1);

    /// The reason for waiting may change with every attempt.
    private static final int ATTEMPTS_PER_LOG_LINE = 4;

    /// Each request to a bucket costs money.
    private static final int WAITS_PER_BACKUP_READ = 8;

    /// The peer port may be open to everyone.
    static final int DESCRIPTIONS_MAX = 64;

    private final Platform platform;
    private final Steps steps;
    private final Queue<JoinResponse> callers;
    private final Consumer<Step> restart;
    private final @Nullable Identity owner;
    private final Intent intent;
    private final Tickets tickets;
    private final PeerResponder responder;

    /// The latest description of each member that this attempt has met, by cluster and id.
    private final Map<List<Long>, JoinResponse> earlier = new LinkedHashMap<>();

    private volatile Stage stage = new Unassigned(new Empty());

    // About the waits before the member starts.
    private volatile String problem = "";
    private String loggedProblem = "";
    private long waits;
    private long firstWaitNanos;
    private boolean isListening;
    private boolean hasLoggedRepair;

    /// @param callers the descriptions of the members that have called this one
    /// @param restart ends this attempt, stops the member, runs a step, and begins another attempt
    Attempt(Platform platform, Steps steps, Queue<JoinResponse> callers, Consumer<Step> restart)
            throws Exception {
        this.platform = platform;
        this.steps = steps;
        this.callers = callers;
        this.restart = restart;
        this.owner = platform.owner();
        this.intent = platform.intent(owner);
        this.tickets = new Tickets(platform.random());
        this.responder = new PeerResponder(intent, steps, tickets, () -> stage);
    }

    void begin() throws Exception {
        if (owner != null) {
            open(intent.expected(owner));
        } else if (intent.way() instanceof Discovery way && way.expectedVoters() > 0) {
            listen();
        }
        decide(Survey.NONE);
    }

    // ---- Deciding ----

    private void decide(Survey responses) throws Exception {
        check(!(stage instanceof Repairing), "nothing is decided during a repair");
        var called = new ArrayList<JoinResponse>();
        if (responses.action() == Action.DESCRIBE || stage instanceof Started) {
            for (var next = callers.poll(); next != null; next = callers.poll()) {
                called.add(next);
            }
            called.removeIf(caller -> owner != null && Survey.isFrom(caller, owner));
        }
        var survey =
                responses.with(
                        responses.action() == Action.ADD ? List.of() : called,
                        List.copyOf(earlier.values()),
                        waits == 0 ? 0 : steps.clock().nanoTime() - firstWaitNanos);
        take(survey);
        if (responses.action() == Action.DESCRIBE) {
            responses.responses().forEach(this::remember);
        }
        // A caller shows where this machine has belonged before it lost its data.
        var known =
                switch (stage) {
                    case Unassigned _ -> called.stream().filter(intent::isListedBy);
                    case Offline offline ->
                            called.stream().filter(_ -> offline.content().isJustRestored());
                    case Started(_, var member) -> survey.peersOf(member.identity());
                };
        known.forEach(this::remember);
    }

    private void remember(JoinResponse response) {
        if (!response.hasNewcomer() && earlier.size() < DESCRIPTIONS_MAX) {
            earlier.put(List.of(response.getCluster(), response.getMemberId()), response);
        }
    }

    private void take(Survey survey) throws Exception {
        var local =
                switch (stage) {
                    case Unassigned(var content) -> content;
                    case Offline offline -> offline.content();
                    case Started(_, var member) -> member.look(survey);
                };
        switch (LifecycleRules.decide(intent, local, survey)) {
            // In any stage.
            case Ask ask -> ask(ask);
            case Yield(var reason) -> throw yieldTo(reason);

            // Before the member runs.
            case Wait wait -> pause(wait);
            case Refuse(var reason) -> throw new Refusal(reason);
            case Start start -> start(start);

            // With an empty directory.
            case Decision.ReadBackups _ -> {
                stage = new Unassigned(new Empty(readBackups()));
                take(survey);
            }
            case Restore(var identity) -> {
                platform.restore(identity);
                restart.accept(() -> {});
            }

            // With the data of a stopped member.
            case Force _ -> force(inspected());
            case Repair _ -> quarantine(inspected());
            case Decision.Assemble(var plan) -> assemble(inspected(), plan);
            case Decision.ConfirmRestore _ -> confirmRestore(inspected());
            case Decision.DiscardCopy(var reason) -> {
                LOG.info("discarding the restored data, and joining instead: {}", reason);
                closeStores();
                restart.accept(platform::discard);
            }

            // While the member runs.
            case Resume decision -> {
                member().resume(decision, survey);
                decideAfter(WATCH_NANOS);
            }
            case Decision.ReportLoss(var other, var reason) -> {
                member().reportLoss(other, reason);
                take(survey);
            }
            case Discard(var reason, var isReplaced) -> discard(member(), reason, isReplaced);
        }
    }

    private Inspected inspected() {
        check(stage instanceof Inspected, "only the inspected data of a stopped member is changed");
        return (Inspected) stage;
    }

    private SupervisedMember member() {
        check(stage instanceof Started, "only a member that runs is resumed or stopped");
        return ((Started) stage).member();
    }

    private void decideAfter(long nanos) {
        steps.runAfter(nanos, () -> decide(Survey.NONE));
    }

    // ---- Asking and waiting ----

    private void ask(Ask ask) throws Exception {
        if (stage instanceof Started(_, var member) && member.beginSurvey()) {
            greet(ask, member.atStart());
        } else {
            steps.surveyAll(ask, this::onResponses);
        }
    }

    /// A member that has just started ignores its peers until it has their responses. So it waits
    /// only for a leader, and no longer than it would stick to one. A sole voter waits for every
    /// call: it needs no votes, so nothing else would stop it.
    private void greet(Ask ask, Stopped disk) throws Exception {
        steps.survey(
                ask,
                disk.isSoleVoter() ? Steps.SURVEY_NANOS_MAX : intent.electionNanos(),
                response ->
                        Survey.leads(response)
                                && response.getCluster() == disk.identity().cluster(),
                this::onResponses);
    }

    private void onResponses(Survey survey) {
        steps.run(() -> decide(survey));
    }

    private void pause(Wait wait) throws Exception {
        check(!(stage instanceof Started), "a member that runs does not wait to start");
        problem = PrintableText.of(wait.reason());
        if (waits == 0 || wait.restartsClock()) {
            firstWaitNanos = steps.clock().nanoTime();
        }
        if (waits++ % ATTEMPTS_PER_LOG_LINE == 0) {
            if (!problem.isEmpty() && !problem.equals(loggedProblem)) {
                Consumer<String> level = wait.isUsual() ? LOG::info : LOG::warn;
                level.accept(problem);
            }
            loggedProblem = problem;
        }
        if (stage instanceof Unassigned && waits % WAITS_PER_BACKUP_READ == 0) {
            stage = new Unassigned(new Empty());
        }
        listen();
        if (waits == ATTEMPTS_PER_LOG_LINE) {
            platform.explainWaiting();
        }
        decideAfter(Math.min((1 + waits / 20) * RETRY_NANOS_MIN, RETRY_NANOS_MAX));
    }

    private void listen() throws Exception {
        if (!isListening) {
            isListening = true;
            platform.listen();
        }
    }

    private LocalState.Backups readBackups() throws Exception {
        try {
            return new LocalState.Backups(
                    TimelineNames.namedLike(intent.cluster(), platform.backupTimelines()), "");
        } catch (IOException failure) {
            return new LocalState.Backups(List.of(), String.valueOf(failure.getMessage()));
        }
    }

    // ---- Changing the data of a stopped member ----

    /// Locks the directory, and assigns it to `identity` if it is empty.
    private Inspected open(Identity identity) throws Exception {
        var directory = new OpenDirectory(platform.open(identity));
        try {
            return inspect(directory, identity);
        } catch (Exception failure) {
            directory.close();
            throw failure;
        }
    }

    private Inspected inspect(OpenDirectory directory, Identity identity) throws IOException {
        var next = new Inspected(directory, directory.read(identity));
        stage = next;
        return next;
    }

    private void force(Inspected from) throws Exception {
        inspect(from.directory(), from.directory().force(intent, from.content(), platform));
        decide(Survey.NONE);
    }

    private void quarantine(Inspected from) throws Exception {
        from.directory().quarantine(requireNonNull(from.content().damage()));
        inspect(from.directory(), from.content().identity());
        decide(Survey.NONE);
    }

    private void confirmRestore(Inspected from) throws Exception {
        from.directory().files().confirmRestore();
        stage = new Inspected(from.directory(), from.content().confirmed());
        decide(Survey.NONE);
    }

    private void assemble(Inspected from, Remedy.Plan plan) throws Exception {
        if (!hasLoggedRepair) {
            hasLoggedRepair = true;
            LOG.warn(
                    "{} There is no leader. Restoring that from what is intact on any member",
                    requireNonNull(from.content().damage()).what());
        }
        continueRepair(from, () -> from.directory().restore(plan));
    }

    /// Fetches the next part that the repair needs, or ends the repair.
    ///
    /// @param progress begins the repair, or passes a response to it
    private void continueRepair(Offline from, Callable<LogRepair> progress) throws Exception {
        var identity = from.content().identity();
        try {
            var repair = progress.call();
            var needed = repair.advance();
            if (needed != null) {
                var repairing = new Repairing(from.directory(), from.content());
                stage = repairing;
                listen();
                steps.surveyAll(
                        RepairMessages.ask(needed, identity.cluster(), tickets.own()),
                        survey -> {
                            Callable<LogRepair> accept =
                                    () -> RepairMessages.accept(survey, needed, repair);
                            steps.run(() -> continueRepair(repairing, accept));
                        });
                return;
            }
        } catch (IOException failure) {
            inspect(from.directory(), identity);
            pause(new Wait("cannot restore the log yet: " + failure.getMessage()));
            return;
        }
        inspect(from.directory(), identity);
        decide(Survey.NONE);
    }

    // ---- Starting and ending the member ----

    private void start(Start start) throws Exception {
        if (!start.reason().isEmpty()) {
            LOG.info("{}", PrintableText.of(start.reason()));
        }
        var identity = start.identity();
        var from = stage instanceof Unassigned ? open(identity) : inspected();
        check(
                from.content().identity().equals(identity),
                "a member starts as the owner of its directory");
        if (intent.forcesNew() && from.content().wasForced() && identity.equals(owner)) {
            LOG.warn(
                    "ignoring cluster.force_new (--force-new-cluster), which the last start"
                            + " also had: remove it. To force a new cluster again, delete"
                            + " recovery/FORCED in the data directory");
        }
        var files = from.directory().files();
        files.setForced(intent.forcesNew());
        var stores = from.directory().release();
        // The responses arrive while it starts.
        var greeting = StoppedMemberRules.greeting(intent, from.content());
        var askedTerm = greeting == null ? 0 : files.record().committed().term();
        if (greeting != null) {
            greet(greeting, from.content());
        }
        var kernel = platform.start(identity, start.initialMembers(), stores);
        var member = new SupervisedMember(intent, platform, steps, from, kernel, askedTerm);
        stage = new Started(from.directory(), member);
        member.tick();
        if (greeting == null) {
            decide(Survey.NONE);
        }
    }

    private void discard(SupervisedMember member, String reason, boolean isReplaced) {
        LOG.info("discarding the data of this member, and starting again: {}", reason);
        restart.accept(() -> {
            if (isReplaced || NotAMember.hasNoData(member.state())) {
                platform.discard();
            }
        });
    }

    /// Records that the member must not serve again, and returns why.
    private Refusal yieldTo(String reason) {
        var refusal = new Refusal(reason);
        try {
            requireNonNull(directory()).files().setSuperseded(PrintableText.of(reason));
        } catch (IOException failure) {
            refusal.addSuppressed(failure);
        }
        return refusal;
    }

    private @Nullable OpenDirectory directory() {
        return switch (stage) {
            case Unassigned _ -> null;
            case Offline offline -> offline.directory();
            case Started started -> started.directory();
        };
    }

    /// Closes the log and the snapshots, unless a member owns them.
    void closeStores() {
        var directory = directory();
        if (directory != null) {
            directory.close();
        }
    }

    /// Takes the last steps of a supervisor that is closed.
    void close() {
        if (stage instanceof Started(_, var member)) {
            member.recordVersion();
        }
        closeStores();
    }

    // ---- Thread-safe ----

    String reasonForWaiting() {
        return stage instanceof Started ? "" : problem;
    }

    List<String> peerUrlsAt(Address address, List<String> listed) {
        if (stage instanceof Started(_, var member)) {
            return member.peerUrlsAt(address, listed);
        }
        return owner == null ? listed : List.of();
    }

    PeerResponder responder() {
        return responder;
    }
}
