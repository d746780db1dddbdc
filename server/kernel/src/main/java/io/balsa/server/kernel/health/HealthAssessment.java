package io.balsa.server.kernel.health;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.model.Problem.NoSpaceCause;
import io.balsa.kv.store.model.Quota;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.server.kernel.health.PeerReports.Known;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.ReplicatedStore.StoreUsage;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Member.State;
import io.balsa.wire.v1.ClusterHealth.Problem;
import io.balsa.wire.v1.ClusterHealth.Problem.Kind;
import io.balsa.wire.v1.ClusterHealth.Status;
import io.balsa.wire.v1.HealthReport;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// Computes one verdict from what a member knows: the rule and the remedy for every kind of
/// problem.
final class HealthAssessment {
    private static final int QUOTA_PERCENT_MAX = 85;

    @SuppressWarnings("InlineFormatString") // It is named for readability.
    private static final String REPLACE =
            "Stop it, run 'balsa member remove %s', and let it join again with an empty data"
                    + " directory.";

    /// A member in another region may take this long.
    private static final long ROUND_TRIP_NANOS_MAX = 100_000_000;

    private static final String CHECK_DISK = "Check the disk, and other processes that use it.";

    private static final String REGAIN_QUORUM =
            "Restart or reconnect members until a majority of the voters is up with its data. If"
                    + " that data is lost, stop all members, start the one with the highest last"
                    + " index with cluster.force_new, and add the others again.";

    private final ClusterView view;
    private final RaftState state;
    private final ReplicatedStore store;
    private final StoreUsage usage;
    private final List<HealthCheck> checks;
    private final Instant now;

    private final List<ClusterHealth.Member> members;
    private final List<Problem> problems = new ArrayList<>();
    private final ClusterHealth.Builder verdict = ClusterHealth.newBuilder();

    HealthAssessment(
            ClusterView view,
            ReplicatedStore store,
            StoreUsage usage,
            List<HealthCheck> checks,
            Instant now) {
        this.checks = checks;
        this.view = view;
        this.state = view.state();
        this.store = store;
        this.usage = usage;
        this.now = now;
        this.members = view.members();
    }

    /// Call it once.
    ///
    /// @param whyNoLeader replaces the usual remedy for that, unless it is empty
    /// @param isSeparate whether this is a sole member whose configured peers serve another cluster
    ClusterHealth verdict(String whyNoLeader, boolean isSeparate) {
        var knownRemedy = whyNoLeader.isEmpty() ? null : sentence(whyNoLeader) + ".";
        verdict.setComputedBy(state.member().value()).setTerm(state.term());
        if (state.logTrust() == LogTrust.ISOLATED) {
            addIsolated(
                    state.member(),
                    "It does not know the state of its cluster: ask another member what to do.");
        } else if (!ClusterView.isMember(state)) {
            addNonMember(knownRemedy);
        } else {
            return verdictOfCluster(knownRemedy, isSeparate);
        }
        return verdict.setStatus(Status.UNAVAILABLE).addAllProblems(problems).build();
    }

    private ClusterHealth verdictOfCluster(@Nullable String knownRemedy, boolean isSeparate) {
        var leader = view.hasLeader() ? state.leader() : null;
        if (leader == null) {
            addNoLeader(knownRemedy);
        } else {
            var broken = BrokenLinks.of(view, members);
            broken.links().forEach(this::addBrokenLink);
            var spare = spareVoters(State.UP::equals) - broken.dispensable().size();
            verdict.setLeader(leader.value()).setFailuresTolerated(Math.max(0, spare));
        }
        if (isSeparate) {
            add(
                    Kind.SEPARATE_CLUSTERS,
                    state.member(),
                    "is alone in its cluster, and its configured peers serve another one",
                    "A first start alone, a restore and cluster.force_new each create a cluster."
                            + " Keep one, stop the others, move their data away, and let their"
                            + " members join it. Writes to the others are lost, unless 'balsa data"
                            + " salvage' saves them.");
        }
        if (store.isFrozen()) {
            add(
                    Kind.FROZEN,
                    null,
                    "reads and writes are rejected, because a migration or an operator has"
                            + " raised the CORRUPT alarm",
                    "Move the clients to the new cluster, and stop this one. To go on with this one"
                            + " instead, stop the new one, and run 'balsa alarm disarm'.");
        }
        members.forEach(this::checkState);
        view.reports().forEach(this::checkReport);
        checkQuota();
        runChecks();
        checkClocks();
        checkUniformity();
        problems.sort(comparing(Problem::getKind));
        var status = problems.isEmpty() ? Status.HEALTHY : Status.DEGRADED;
        if (leader == null
                || store.isFull()
                || store.isFrozen()
                || spareVoters(HealthAssessment::canAppend) < 0) {
            status = Status.UNAVAILABLE;
        }
        return verdict.setStatus(status).addAllProblems(problems).addAllMembers(members).build();
    }

    /// Adds a problem for each learner that has caught up, but still waits for its promotion. An
    /// operator who took that for healthy would replace the next disk, and lose the quorum.
    static ClusterHealth withPendingPromotions(ClusterHealth verdict, RaftState state) {
        var all = new ArrayList<>(verdict.getProblemsList());
        for (var member : verdict.getMembersList()) {
            var id = MemberId.of(member.getId());
            // A follower has the entry that promotes it before it has the leader's next verdict.
            var isPending =
                    state.membership().promotable().contains(id)
                            || (!member.getVoter() && state.membership().isVoter(id));
            if (member.getState() == State.UP && isPending) {
                all.add(
                        Problem.newBuilder()
                                .setKind(Kind.MEMBER_LAGGING)
                                .setMember(member.getId())
                                .setDescription(
                                        "Member %d does not count toward the quorum yet."
                                                .formatted(member.getId()))
                                .setRemedy("Wait for its promotion before you stop another member.")
                                .build());
            }
        }
        all.sort(comparing(Problem::getKind));
        var result = verdict.toBuilder().clearProblems().addAllProblems(all);
        if (verdict.getStatus() == Status.HEALTHY && !all.isEmpty()) {
            result.setStatus(Status.DEGRADED);
        }
        return result.build();
    }

    /// A follower that is unreachable counts, because the leader steps down if it has no quorum.
    private static boolean canAppend(State member) {
        return member != State.DISK_FULL && member != State.DISK_STALLED;
    }

    /// How many more voters are in a state than a quorum needs; negative if they are too few.
    private int spareVoters(Predicate<State> counts) {
        var spare = Integer.MAX_VALUE;
        for (var voters : state.membership().voterSets()) {
            var found =
                    members.stream()
                            .filter(member -> voters.contains(MemberId.of(member.getId())))
                            .filter(member -> counts.test(member.getState()))
                            .count();
            spare = Math.min(spare, (int) found - (voters.size() / 2 + 1));
        }
        return spare;
    }

    // ---- The cluster ----

    private void addNonMember(@Nullable String knownRemedy) {
        if (state.membershipStatus() == MembershipStatus.REMOVED) {
            add(
                    Kind.NOT_A_MEMBER,
                    state.member(),
                    "was removed from its cluster",
                    "Stop it, and use another member.");
        } else {
            add(
                    Kind.NOT_A_MEMBER,
                    state.member(),
                    "does not belong to a cluster yet",
                    requireNonNullElse(
                            knownRemedy,
                            state.logTrust() == LogTrust.REPAIRING
                                    ? "It has quarantined corrupt data, and waits for a leader."
                                            + " If there is none, restore what"
                                            + " 'balsa data salvage' saves."
                                    : "Add it to one, or create one with 'balsa cluster init'."));
        }
    }

    /// Until it has asked the others, a member without data cannot tell whether any was lost.
    private void addNoLeader(@Nullable String knownRemedy) {
        var voters = members.stream().filter(ClusterHealth.Member::getVoter).toList();
        var reached = voters.stream().filter(voter -> voter.getState() != State.UNREACHABLE);
        add(
                Kind.NO_LEADER,
                null,
                "%s has no leader, and reaches %d of %d voters"
                        .formatted(view.label(state.member()), reached.count(), voters.size()),
                requireNonNullElse(
                        knownRemedy,
                        hasQuorum() || NotAMember.hasNoData(state)
                                ? "An election takes seconds. If it takes longer, check the"
                                        + " members' logs and the network between them."
                                : REGAIN_QUORUM));
    }

    private void addBrokenLink(BrokenLinks.Link link) {
        var other =
                "%s at %s"
                        .formatted(
                                view.label(link.to()),
                                state.membership().addresses().get(link.to()));
        add(
                Kind.MEMBERS_DISCONNECTED,
                link.from(),
                link.reason().isEmpty()
                        ? "does not hear from " + other
                        : "cannot connect to %s (%s)".formatted(other, link.reason()),
                "They cannot vote for each other, so do not stop the leader. Check the network"
                        + " between them, their certificates and their logs.");
    }

    /// Whether enough voters count to elect a leader and to change the membership. Without a
    /// leader, a member that has not caught up has lost its data.
    private boolean hasQuorum() {
        var cannotVote = Set.of(State.UNREACHABLE, State.ISOLATED, State.LAGGING);
        return view.hasLeader() || spareVoters(member -> !cannotVote.contains(member)) >= 0;
    }

    private void checkQuota() {
        var quota = store.effectiveQuota();
        verdict.setQuotaUsedBytes(usage.sizeBytes())
                .setQuotaBytes(quota.bytes())
                .setOldestRevision(Math.max(1, usage.compactedRevision()));
        var problem = store.noSpace();
        var cause = problem == null ? null : problem.noSpaceCause();
        if (cause != null) {
            addProblem(
                    Kind.NO_SPACE,
                    store.fullMember(),
                    "Puts are rejected (NOSPACE): " + cause.description(),
                    cause.remedy() + ".");
        } else {
            checkLimit("limits.store_bytes_max", usage.sizeBytes(), quota.bytes());
            checkLimit("limits.index_bytes_max", usage.indexBytes(), quota.indexBytes());
            store.quotas().forEach(this::checkOwnQuota);
        }
    }

    /// A member reports a disk that is nearly full by itself.
    private void checkOwnQuota(MemberId member, Quota quota) {
        var problem = quota.problem(usage.sizeBytes(), usage.indexBytes());
        var cause = problem == null ? null : problem.noSpaceCause();
        if (cause != null && cause != NoSpaceCause.DISK) {
            add(
                    Kind.QUOTA_NEARLY_REACHED,
                    member,
                    "is over its own quota: " + cause.description(),
                    cause == NoSpaceCause.INDEX
                            ? "Restart it with a larger heap or limit before it runs out of"
                                    + " memory, or delete keys and compact the history."
                            : "Give it a larger disk or limit, or delete keys and compact the"
                                    + " history.");
        }
    }

    private void checkLimit(String key, long usedBytes, long limitBytes) {
        var percent = limitBytes == 0 ? 0 : 100 * usedBytes / limitBytes;
        if (percent >= QUOTA_PERCENT_MAX) {
            add(
                    Kind.QUOTA_NEARLY_REACHED,
                    null,
                    "the store has reached %d%% of %s".formatted(percent, key),
                    "Compact the history, delete keys, or raise the limit on all members.");
        }
    }

    private void runChecks() {
        var own = view.reports().get(state.member());
        if (own != null && state.member().equals(state.leader())) {
            var reports = view.reports().values().stream().map(Known::report).toList();
            for (var check : checks) {
                check.assess(
                        own.report(),
                        reports,
                        verdict,
                        (kind, what, remedy) -> add(kind, null, what, remedy));
            }
        }
    }

    /// Compares with the median, because the wrong clock may be this member's own.
    private void checkClocks() {
        var offsets = new TreeMap<MemberId, Long>();
        view.reports()
                .forEach((member, known) -> {
                    if (known.isFresh()) {
                        known.clockOffsetMillis().ifPresent(millis -> offsets.put(member, millis));
                    }
                });
        var sorted = offsets.values().stream().sorted().toList();
        offsets.forEach((member, offset) -> {
            var millis = offset - sorted.get(sorted.size() / 2);
            if (Math.abs(millis) > RevisionTimes.SKEW_MILLIS_MAX) {
                add(
                        Kind.CLOCK_SKEW,
                        member,
                        "has a clock that is %s %s the others"
                                .formatted(
                                        HealthCheck.duration((Math.abs(millis) + 500) / 1_000),
                                        millis > 0 ? "ahead of" : "behind"),
                        "Synchronize the clocks with NTP: tokens and certificates depend on them.");
            }
        });
    }

    private void checkUniformity() {
        var versions = differences(HealthReport::getVersion);
        if (versions != null) {
            add(
                    Kind.MIXED_VERSIONS,
                    null,
                    "members run different versions: " + versions,
                    "Finish the rolling upgrade.");
        }
        var own = view.reports().get(state.member());
        if (own == null) {
            return;
        }
        for (var key : own.report().getSettingsMap().keySet()) {
            var values = differences(report -> report.getSettingsOrDefault(key, ""));
            if (values != null) {
                add(
                        Kind.MIXED_SETTINGS,
                        null,
                        "members differ in %s: %s".formatted(key, values),
                        "Use the same value on all members.");
            }
        }
    }

    /// Which members have which value; null if they agree. An empty value is unknown.
    private @Nullable String differences(Function<HealthReport, String> property) {
        var byValue = new TreeMap<String, List<String>>();
        view.reports()
                .forEach((member, known) -> {
                    var value = property.apply(known.report());
                    if (known.isFresh() && !value.isEmpty()) {
                        byValue.computeIfAbsent(value, _ -> new ArrayList<>())
                                .add(view.label(member));
                    }
                });
        return byValue.size() < 2
                ? null
                : byValue.entrySet().stream()
                        .map(each -> each.getKey() + " on " + String.join(", ", each.getValue()))
                        .collect(joining("; "));
    }

    // ---- Each member ----

    private void checkState(ClusterHealth.Member member) {
        var id = MemberId.of(member.getId());
        var slowness = view.slowDisk(id);
        checkSpeed(id, slowness);
        switch (member.getState()) {
            case DISK_STALLED -> {
                if (slowness == null) { // Otherwise it would come and go with each fsync.
                    add(Kind.DISK_NOT_WRITABLE, id, "has a stalled disk", CHECK_DISK);
                }
            }
            case UP, STATE_UNSPECIFIED, UNRECOGNIZED -> {}
            case ISOLATED -> addIsolated(id, hasQuorum() ? REPLACE.formatted(id) : REGAIN_QUORUM);
            case UNREACHABLE ->
                    add(
                            Kind.MEMBER_UNREACHABLE,
                            id,
                            "is unreachable at " + state.membership().addresses().get(id),
                            "Restart it, or check the network, its certificate and the logs."
                                    + (hasQuorum() ? " If it is lost, replace it." : ""));
            case LAGGING ->
                    add(
                            Kind.MEMBER_LAGGING,
                            id,
                            member.getLagEntries() > 1
                                    ? "is %d entries behind".formatted(member.getLagEntries())
                                    : "has not caught up",
                            "Wait for it to catch up. If it does not, check its disk, CPU and"
                                    + " network.");
            case DISK_FULL ->
                    add(
                            Kind.DISK_NOT_WRITABLE,
                            id,
                            "has a full disk",
                            "Free disk space. The member then recovers automatically.");
        }
    }

    private void checkSpeed(MemberId id, @Nullable String slowDisk) {
        var responses = view.slowResponses(id);
        // A member that waits for a CPU measures slow fsyncs too.
        var nanosMax = slowDisk == null ? ROUND_TRIP_NANOS_MAX : ROUND_TRIP_NANOS_MAX / 4;
        if (!view.trouble(id).isEmpty()) {
            add(
                    Kind.MEMBER_SLOW,
                    id,
                    "cannot keep up, because "
                            + view.trouble(id)
                            + (slowDisk == null ? "" : ": " + slowDisk),
                    "Check its disk and its log. It comes back by itself.");
        } else if (responses != null && responses.roundTripNanos() >= nanosMax) {
            add(
                    Kind.MEMBER_SLOW,
                    id,
                    "responds slowly: round trip %d ms, the others %d ms"
                            .formatted(
                                    responses.roundTripNanos() / 1_000_000,
                                    Math.ceilDiv(responses.othersNanos(), 1_000_000)),
                    "Check its CPU and its network. If it is far away, raise the heartbeat"
                            + " interval to three round trips.");
        } else if (slowDisk != null) {
            add(Kind.MEMBER_SLOW, id, "has a slow disk: " + slowDisk, CHECK_DISK);
        }
    }

    private void addIsolated(MemberId member, String remedy) {
        add(
                Kind.MEMBER_ISOLATED,
                member,
                "is isolated, because it lost entries that it had acknowledged",
                remedy);
    }

    private void checkReport(MemberId member, Known known) {
        if (!known.isFresh()) {
            return;
        }
        var report = known.report();
        for (var other : report.getDivergedFromList()) {
            if (view.reports().keySet().stream().anyMatch(each -> each.value() == other)) {
                add(
                        Kind.MEMBERS_DIVERGED,
                        member,
                        "has diverged from member " + other,
                        "Compare their data, and replace the member that is wrong. If a"
                                + " member was started with an older copy of its data,"
                                + " acknowledged writes are lost: first save the data of the"
                                + " one that has stopped with 'balsa data salvage'.");
            }
        }
        for (var file : report.getDroppedEntriesList()) {
            add(
                    Kind.WRITES_LOST,
                    member,
                    "knows of acknowledged writes that the cluster has lost, because a voter"
                            + " returned with an older copy of its data",
                    "Review recovery/%s in its data directory, then delete that file."
                            .formatted(file));
        }
        if (report.getLostKeys() > 0 && member.equals(view.state().member())) {
            add(
                    Kind.VALUES_LOST,
                    member,
                    "has keys whose value no member can read (%d)".formatted(report.getLostKeys()),
                    "Its log lists them. Overwrite or delete them.");
        }
        if (report.getDamagedFiles() > 0 || report.getWaitsForValue()) {
            add(
                    Kind.FILES_DAMAGED,
                    member,
                    report.getWaitsForValue()
                            ? "applies no entries, because it cannot read a value"
                            : "has damaged or missing revision files",
                    "It repairs them from the other members, so start all of them. If that is not"
                            + " enough, put missing files back, or restore what"
                            + " 'balsa data salvage' saves.");
        }
        if (report.hasDiskFreeBytes()) {
            add(
                    Kind.DISK_NEARLY_FULL,
                    member,
                    "has only %d MiB of free disk space".formatted(report.getDiskFreeBytes() >> 20),
                    "Free disk space, or compact the history.");
        }
        report.getExpiringCertificatesList().forEach(each -> addCertificate(member, each));
    }

    private void addCertificate(MemberId member, HealthReport.Certificate certificate) {
        var left = certificate.getExpiryUnixSeconds() - now.getEpochSecond();
        addProblem(
                Kind.CERTIFICATE_EXPIRING,
                member,
                "The %s of %s %s"
                        .formatted(
                                certificate.getName(),
                                view.label(member),
                                left < 0
                                        ? "has expired"
                                        : "expires in " + HealthCheck.duration(left)),
                "Renew it. The member reloads its files without a restart.");
    }

    // ---- Text ----

    /// @param member the subject of `what`; null if `what` is a whole sentence
    private void add(Kind kind, @Nullable MemberId member, String what, String remedy) {
        var sentence = member == null ? what : view.label(member) + " " + what;
        addProblem(kind, member, sentence(sentence), remedy);
    }

    private static String sentence(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private void addProblem(Kind kind, @Nullable MemberId member, String sentence, String remedy) {
        problems.add(
                Problem.newBuilder()
                        .setKind(kind)
                        .setMember(member == null ? 0 : member.value())
                        .setDescription(sentence + ".")
                        .setRemedy(remedy)
                        .build());
    }
}
