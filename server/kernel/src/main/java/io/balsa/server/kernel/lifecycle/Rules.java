package io.balsa.server.kernel.lifecycle;

import static io.balsa.server.kernel.lifecycle.Newcomers.describe;
import static io.balsa.server.kernel.request.NotAMember.hasNoData;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.RaftState;
import io.balsa.raft.log.repair.Damage;
import io.balsa.raft.log.repair.Damage.Kind;
import io.balsa.raft.log.repair.LogPlan;
import io.balsa.raft.log.repair.RecoveryRules;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.Identity;
import io.balsa.server.kernel.lifecycle.Holdings.Empty;
import io.balsa.server.kernel.lifecycle.Holdings.Running;
import io.balsa.server.kernel.lifecycle.Holdings.Stopped;
import io.balsa.server.kernel.lifecycle.Intent.Added;
import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.server.kernel.lifecycle.Intent.Initial;
import io.balsa.server.kernel.lifecycle.Intent.Joining;
import io.balsa.server.kernel.lifecycle.Intent.Unusable;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Discard;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Refuse;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Repair;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Restore;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Resume;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Start;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Wait;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Yield;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides the next step in a member's life. A pure function, and the only place that does.
///
/// Stored state outranks configuration: the [Intent] says what to do with an empty directory, and
/// otherwise only whom to ask.
///
/// ## Why discovery never founds a second cluster
///
/// An address that does not respond may have data, so it prevents a founding. So does every member
/// of a cluster that this process has ever seen, unless at another machine's loopback address. Two
/// foundings can still overlap, if the member that bootstraps loses its disk or the processes
/// resolve a name differently. But a process stores one identity, and a cluster commits nothing
/// without all its initial members. So at most one of two clusters with a common member forms, and
/// the members of the other discard their data.
///
/// A member that founds a cluster alone has no one to ask, and waits to be called
/// ([FoundingRules]). If it has lost its disk and no call arrives, its new cluster has a new id,
/// and yields as soon as the leader of the old one reaches it. Forced and restored members follow
/// the [SuccessorRules].
///
/// ## When data is given up
///
/// - **Damaged files are quarantined** once a member has responded that can send all they held.
///   After the repair, they are deleted at the next start, or once the disk is nearly full.
/// - **A log is replaced** by one that is complete, durable, and ends no earlier.
/// - **A removed member's data is deleted** once its cluster has added it again. That took a
///   quorum, which has everything that it has.
/// - **Restored data is deleted** if a cluster that was restored from the same data serves.
/// - **A log without entries is deleted** if its cluster will never form.
record Rules(Intent intent, Survey survey) {
    /// Long enough for an election, and for tools that start a member just before they add it.
    private static final long ADDED_NANOS = SECONDS.toNanos(10);

    /// While no member responds. On a busy machine, a new JVM needs several attempts to complete a
    /// TLS handshake in time.
    private static final long NO_RESPONSE_NANOS = SECONDS.toNanos(60);

    /// A leader calls a silent member within this time.
    static final long LEADER_CALL_NANOS = SECONDS.toNanos(2);

    private static final JoinRequest DESCRIBE = JoinRequest.getDefaultInstance();

    private static final String CANNOT_JOIN = "cannot join the cluster: ";

    private static final String ALL_INITIAL_MEMBERS =
            "A new cluster needs all its initial members, because an empty member cannot tell it"
                    + " from one whose disks were lost. Start them or, if they run, fix the"
                    + " addresses, the network or the certificates. Only if they are lost:"
                    + " if this cluster has never served, stop the others, empty their data"
                    + " directories, and start them with fewer initial members or a lower --expect;"
                    + " if it has, start the member that still has its data with cluster.force_new";

    private static final String MAJORITY_OR_FORCE =
            "Its cluster has served, but this member has no data, and does not vote. Start a"
                    + " majority of the members with their data or, if that is lost, the one"
                    + " with the highest last index with cluster.force_new";

    private static final String FORCE =
            "To go on without the missing writes, start this member with cluster.force_new. Before"
                    + " that, 'balsa data salvage' may still find some of them in its"
                    + " revision files";

    private static final String SALVAGE =
            "Keep a copy of the data directory, and restore a backup, or else the file that 'balsa"
                    + " data salvage' makes of it";

    static Decision decide(Intent intent, Holdings disk, Survey survey) {
        return switch (disk) {
            case Empty empty -> new Rules(intent, survey).ofEmpty(empty);
            case Stopped stopped -> new Rules(intent, survey).ofStopped(stopped);
            case Running running -> {
                var rules = new Rules(intent, survey.without(running.identity()));
                var next = rules.ofRunning(running);
                yield next instanceof Resume usual
                        ? new OlderCopyRules(running, survey)
                                .restrict(usual, rules.hasLeader(running.state()))
                        : next;
            }
        };
    }

    private boolean hasAsked() {
        return survey.action() != null;
    }

    /// The configured addresses, and those of the other members.
    static Set<Address> others(Intent intent, Identity self, Membership membership) {
        var others = new LinkedHashSet<>(intent.contacts());
        membership
                .addresses()
                .forEach((id, address) -> {
                    if (!id.equals(self.member())) {
                        others.add(Address.parse(address));
                    }
                });
        others.remove(intent.address());
        return others;
    }

    // ---- An empty directory ----

    private Decision ofEmpty(Empty disk) {
        if (!survey.rejection().isEmpty()) {
            return new Refuse(CANNOT_JOIN + survey.rejection());
        }
        return switch (intent.way()) {
            case Unusable(var reason) -> new Refuse(reason);
            case Initial initial -> asInitial(initial, disk);
            case Joining joining -> asJoining(joining);
            case Added added -> asAdded(added);
            case Discovery discovery when discovery.joinsAnyName() -> discover(discovery, disk);
            case Discovery discovery ->
                    new Rules(intent, survey.withNameOf(intent)).discover(discovery, disk);
        };
    }

    /// A member with a configured id may return empty: Raft does not count it before it has caught
    /// up. One without is told that it has lost its data, as in etcd.
    private Decision asInitial(Initial way, Empty disk) {
        var cluster = way.foundsAlone() ? intent.newCluster() : intent.cluster();
        var self = new Identity(cluster, way.self());
        var founding = new FoundingRules(intent, survey, disk);
        if (way.foundsAlone()) {
            var obstacle = founding.alone();
            obstacle = obstacle != null ? obstacle : founding.besideBackup();
            return obstacle != null ? obstacle : new Start(self, way.members(), "");
        }
        var obstacle = way.bootstraps() ? founding.besideBackup() : null;
        if (obstacle instanceof Decision.ReadBackups) {
            return obstacle;
        } else if ((intent.id() == null || obstacle != null)
                && way.members().size() > 1
                && !hasAsked()) {
            return new Ask(intent.contacts(), DESCRIBE);
        }
        var refusal = intent.id() == null ? refusalOfInitial(way, cluster) : null;
        if (refusal != null) {
            return refusal;
        } else if (obstacle != null
                && survey.from(cluster).noneMatch(each -> each.getCommitted().getIndex() > 1)) {
            return obstacle;
        }
        return way.bootstraps() ? new Start(self, way.members(), "") : new Start(self, "");
    }

    private @Nullable Refuse refusalOfInitial(Initial way, long cluster) {
        for (var response : survey.responses()) {
            var members = response.getMembersList();
            if (members.stream().allMatch(member -> member.getName().isEmpty())) {
                continue;
            }
            var own = members.stream().filter(each -> each.getId() == way.self().value()).findAny();
            if (response.getCluster() != cluster || own.isEmpty()) {
                return new Refuse(
                        ("%scluster %x is already running, with members at %s, and this member is"
                                        + " not one of its initial members. To join it, run"
                                        + " 'etcdctl member add' unless its address is listed, and"
                                        + " start with --initial-cluster-state existing")
                                .formatted(
                                        CANNOT_JOIN,
                                        response.getCluster(),
                                        Survey.addresses(response).toList()));
            }
            if (!own.get().getName().isEmpty()) {
                return hasLostItsData(own.get());
            }
        }
        return null;
    }

    private static Refuse hasLostItsData(JoinResponse.Member member) {
        return new Refuse(
                ("%smember %x has already been bootstrapped: it has run as \"%s\" at %s, but this"
                                + " data directory is empty. Start it with its data, or remove it"
                                + " ('etcdctl member remove %2$x') and add it again")
                        .formatted(
                                CANNOT_JOIN,
                                member.getId(),
                                member.getName(),
                                member.getPeerAddress()));
    }

    private static Start join(long cluster, long member) {
        var identity = new Identity(cluster, MemberId.of(member));
        return new Start(identity, "joining as " + identity);
    }

    private Decision asJoining(Joining way) {
        var id = requireNonNull(intent.id()).value();
        if (way.knowsCluster()) {
            return join(intent.cluster(), id);
        }
        if (!hasAsked()) {
            return new Ask(intent.contacts(), DESCRIBE);
        }
        var named = survey.withNameOf(intent);
        var cluster = named.prevailing(intent.name());
        return Stream.concat(Stream.ofNullable(cluster), named.responses().stream())
                .filter(response -> !response.hasNewcomer())
                .<Decision>map(response -> join(response.getCluster(), id))
                .findFirst()
                .orElseGet(() -> waitToJoin(named.describeProblems()));
    }

    private static Wait waitToJoin(String why) {
        return new Wait("waiting to join a cluster: " + why, true);
    }

    /// The id comes from a linearizable read, since a stale member could name a removed member that
    /// had the same address.
    private Decision asAdded(Added way) {
        if (!hasAsked()) {
            return new Ask(way.peers(), JoinRequest.newBuilder().setAction(Action.LIST).build());
        }
        var why =
                survey.describeProblems()
                        + ": check that a member is running, and that its cluster has a quorum";
        for (var response : survey.responses()) {
            for (var member : response.getMembersList()) {
                if (way.own().contains(Address.parse(member.getPeerAddress()))) {
                    return member.getName().isEmpty()
                            ? join(response.getCluster(), member.getId())
                            : hasLostItsData(member);
                }
            }
            why =
                    ("the cluster has no member with this member's peer address, only %s: add it"
                                    + " with 'etcdctl member add', or correct its advertised"
                                    + " address")
                            .formatted(Survey.addresses(response).toList());
        }
        var nanosMax = survey.hasReachedAny() ? ADDED_NANOS : NO_RESPONSE_NANOS;
        return survey.waitedNanos() < nanosMax ? waitToJoin(why) : new Refuse(CANNOT_JOIN + why);
    }

    private Decision discover(Discovery way, Empty disk) {
        if (!hasAsked()) {
            var addresses = new LinkedHashSet<>(intent.contacts());
            survey.knownAddresses(intent.address()).forEach(addresses::add);
            return new Ask(addresses, DESCRIBE);
        }
        if (survey.action() == Action.ADD) {
            return survey.responses().stream()
                    .<Decision>map(added -> join(added.getCluster(), added.getMemberId()))
                    .findFirst()
                    .orElseGet(() -> waitToJoin(survey.describeProblems()));
        }
        var cluster = survey.prevailing(intent.name());
        if (cluster != null) {
            return enter(cluster, way);
        } else if (!survey.isComplete()) {
            var remedy = way.expectedVoters() > 1 ? ALL_INITIAL_MEMBERS : "Start these members";
            return waitToJoin(survey.describeProblems() + ". " + remedy);
        } else if (way.expectedVoters() == 0) {
            return waitToJoin("there is no cluster yet; to found one, set --expect");
        }
        return survey.responses().stream().allMatch(JoinResponse::hasNewcomer)
                ? found(way, disk)
                : waitToJoin("a member of a cluster responds, but does not know the others yet");
    }

    /// A cluster that is forming has no quorum that could give this address another id.
    private Decision enter(JoinResponse cluster, Discovery way) {
        var id = cluster.getCluster();
        var own =
                survey.from(id)
                        .filter(JoinResponse::getIsForming)
                        .flatMap(each -> each.getMembersList().stream())
                        .filter(this::hasOwnAddress)
                        .findFirst();
        if (own.isPresent()) {
            return join(id, own.get().getId());
        } else if (!survey.leaders(id).isEmpty()) {
            return askToBeAdded(id, way);
        }
        return waitToJoin(
                cluster.getIsForming()
                        ? "cluster %x is being founded by other members".formatted(id)
                        : ("cluster %x has no leader: start a majority of its members with their"
                                        + " data or, if that is lost, the one with the highest last"
                                        + " index with cluster.force_new")
                                .formatted(id));
    }

    private boolean hasOwnAddress(JoinResponse.Member member) {
        return member.getPeerAddress().equals(intent.address().toString());
    }

    private Ask askToBeAdded(long cluster, Discovery way) {
        return new Ask(
                survey.leaders(cluster),
                JoinRequest.newBuilder()
                        .setAction(Action.ADD)
                        .setCluster(cluster)
                        .setName(intent.name())
                        .setPeerAddress(intent.address().toString())
                        .setAdminToken(way.adminToken())
                        .build());
    }

    /// Every address responds, and none is a member. The first process picks the initial members.
    private Decision found(Discovery way, Empty disk) {
        var self = Newcomers.self(intent, way, 0);
        var newcomers = Newcomers.of(self, survey);
        var expected = newcomers.expectedVoters();
        var candidates = newcomers.distinct();
        var joiners = candidates.stream().filter(each -> each.getExpectedVoters() == 0).toList();
        if (!newcomers.restored().isEmpty()) {
            return waitToJoin(describe(newcomers.restored()) + " will serve restored data");
        } else if (!joiners.isEmpty()) {
            return waitToJoin(describe(joiners) + " only joins: set the same --expect on all");
        } else if (candidates.size() < expected) {
            return waitToJoin(
                    "found %d of %d members, each with a name of its own: %s. %s"
                            .formatted(
                                    candidates.size(),
                                    expected,
                                    describe(newcomers.all()),
                                    ALL_INITIAL_MEMBERS));
        }
        var founding = new FoundingRules(intent, survey, disk);
        var obstacle = expected == 1 ? founding.alone() : null;
        if (obstacle == null) {
            obstacle = way.restores() ? founding.besideLaterBackup() : founding.besideBackup();
        }
        if (obstacle != null) {
            return obstacle;
        } else if (!candidates.getFirst().equals(self)) {
            return waitToJoin(describe(candidates.subList(0, 1)) + " founds the cluster");
        }
        var identity = new Identity(intent.newCluster(), MemberId.of(1));
        var members = new TreeMap<MemberId, Address>();
        for (var each : candidates.subList(0, expected)) {
            members.put(MemberId.of(members.size() + 1L), Address.parse(each.getPeerAddress()));
        }
        var reason =
                "founding a cluster of %s: all join addresses respond, and none has data"
                        .formatted(describe(candidates.subList(0, expected)));
        return way.restores() ? new Restore(identity) : new Start(identity, members, reason);
    }

    // ---- The data of a stopped member ----

    private Decision ofStopped(Stopped disk) {
        var self = disk.identity();
        var damage = disk.damage();
        var isForced = intent.forcesNew() && !disk.wasForced() && !disk.isBlank();
        var successor =
                new SuccessorRules(intent, survey, disk, others(intent, self, disk.membership()));
        if (damage != null && damage.kind() == Kind.REPLAYABLE && intent.repairs()) {
            return new Repair();
        } else if (isForced) {
            return damage == null || damage.kind() == Kind.SHORT
                    ? successor.ofForced()
                    : new Refuse(damage.what() + " It cannot be forced. " + SALVAGE);
        } else if (!disk.superseded().isEmpty()) {
            // The others may not have heard of its history before it stopped.
            var greeting = hasAsked() ? null : greeting(intent, disk);
            return greeting != null ? greeting : new Refuse(disk.superseded());
        } else if (disk.isJustRestored() && damage == null) {
            return successor.ofRestored();
        }
        var stored = disk.membership().addresses().get(self.member());
        var hasMoved =
                stored != null
                        && intent.address().port() != 0
                        && !stored.equals(intent.address().toString());
        if ((hasMoved || damage != null) && !hasAsked()) {
            var addresses =
                    damage == null
                            ? new HashSet<Address>()
                            : others(intent, self, disk.membership());
            if (hasMoved && survey.waitedNanos() == 0) { // Later, it could reach itself there.
                addresses.add(Address.parse(requireNonNull(stored)));
            }
            var request = JoinRequest.newBuilder().setWantsLog(survey.waitedNanos() > 0);
            return new Ask(
                    addresses,
                    damage == null ? DESCRIBE : request.setCaller(disk.description()).build());
        }
        if (survey.responses().stream().anyMatch(each -> Survey.isFrom(each, self))) {
            return new Refuse(
                    ("the data directory is a copy of the data of member %s, which is running at"
                                    + " %s. To add a member, start it with an empty data directory")
                            .formatted(self.member(), stored));
        } else if (damage != null) {
            return ofDamaged(disk, damage);
        } else if (hasMoved && isLeftOver(disk, Address.parse(requireNonNull(stored)))) {
            return new Refuse(
                    ("the data directory holds a cluster of one that ran on loopback, at %s, but"
                                    + " the configuration names other members. To join them, empty"
                                    + " it. To keep its data, first start it without them, and run"
                                    + " 'balsa member move %s=%s'")
                            .formatted(stored, self.member(), intent.address()));
        }
        // It may have stopped between storing its identity and bootstrapping.
        return disk.isBlank()
                        && intent.way() instanceof Initial way
                        && way.bootstraps()
                        && way.self().equals(self.member())
                        && (way.foundsAlone()
                                ? intent.hasNameOf(self.cluster())
                                : self.cluster() == intent.cluster())
                ? new Start(self, way.members(), "")
                : new Start(self, "");
    }

    /// Such as the data that a package leaves at its installation. No other machine has ever been
    /// in that cluster, so it would serve beside the one that the configuration means.
    private boolean isLeftOver(Stopped disk, Address stored) {
        return disk.membership().members().size() == 1
                && disk.description().getPredecessorsCount() == 0
                && !intent.address().canReach(stored)
                && !intent.contacts().isEmpty()
                && !intent.mayFoundAlone();
    }

    /// The first request of a member that starts with a history; null if it has none, or no peers.
    /// One that is superseded has one, even if a leader has overwritten its committed entry.
    static @Nullable Ask greeting(Intent intent, Stopped disk) {
        var addresses = others(intent, disk.identity(), disk.membership());
        var hasHistory =
                disk.description().getCommitted().getIndex() > 1 || !disk.superseded().isEmpty();
        return !hasHistory || addresses.isEmpty()
                ? null
                : new Ask(
                        addresses, JoinRequest.newBuilder().setCaller(disk.description()).build());
    }

    /// The library's [RecoveryRules] decide, unless histories conflict or the operator has
    /// forbidden repairs.
    private Decision ofDamaged(Stopped disk, Damage damage) {
        var self = disk.identity();
        var remedy = damage.kind() == Kind.SHORT ? FORCE : SALVAGE;
        if (!survey.conflicts(disk.description()).isEmpty()) {
            return isOutvoted(disk.description(), disk.membership())
                    ? new Yield(hasLostWrites(self.member().value()))
                    : new Wait(damage.what() + " " + hasLostWrites(self.member().value()));
        } else if (!intent.repairs()) {
            return new Refuse(
                    ("%s Nothing was changed, because raft.repair_data is off. If the cluster has"
                                    + " other members, turn it on, or replace this member. If not:"
                                    + " %s")
                            .formatted(damage.what(), remedy));
        }
        var rules =
                new RecoveryRules(
                        self.member(),
                        disk.membership().voters(),
                        Survey.id(disk.description().getCommitted()),
                        !intent.contacts().isEmpty(),
                        damage);
        return switch (rules.decide(survey.peersOf(self).map(RepairMessages::peer).toList())) {
            case RecoveryRules.Quarantine _ -> new Repair();
            case RecoveryRules.Restore(var plan) -> new Decision.Assemble(plan);
            // Its membership may have been lost too, so it waits for a leader's call.
            case RecoveryRules.Stop _ when survey.waitedNanos() >= LEADER_CALL_NANOS ->
                    new Refuse(
                            "%s Nothing was changed, and no other member has the data. %s"
                                    .formatted(damage.what(), remedy));
            case RecoveryRules.Stop _, RecoveryRules.Wait _ ->
                    new Wait(
                            ("%s Waiting for another member that has the data; nothing is changed"
                                            + " until then. If no majority has it, start a member"
                                            + " with intact data with cluster.force_new. If there"
                                            + " is none: %s")
                                    .formatted(damage.what(), remedy));
        };
    }

    // ---- A running member ----

    private Decision ofRunning(Running member) {
        var self = member.identity();
        var state = member.state();
        var isObsolete =
                Stream.concat(survey.responses().stream(), survey.earlier().stream())
                        .anyMatch(other -> hasRemovedSoleVoter(other, member));
        var committed = isObsolete ? Ballot.UNKNOWN : survey.committed(self, member.description());
        if (survey.action() == Action.ADD) {
            return survey.responses().stream()
                    .<Decision>map(added ->
                            new Discard(
                                    "it was removed, and has been added again as member "
                                            + added.getMemberId(),
                                    true))
                    .findFirst()
                    .orElseGet(() ->
                            new Resume(
                                    committed,
                                    "this member was removed, and cannot join again yet: "
                                            + survey.describeProblems()));
        }
        for (var other : survey.responses()) {
            var reason = hasNoData(state) ? "" : supersession(member, other);
            if (!reason.isEmpty()) {
                return new Yield(reason);
            }
        }
        if (isOutvoted(member.description(), state.membership()) || hasMixedHistories(member)) {
            return new Yield(hasLostWrites(self.member().value()));
        }
        for (var other : survey.conflicts(member.description())) {
            if (!member.reported().contains(other.getMemberId())) {
                return new Decision.ReportLoss(
                        other.getMemberId(), hasLostWrites(other.getMemberId()));
            }
        }
        if (NotAMember.isRemoved(state) && !rejoins(member)) {
            return new Resume(committed, "");
        } else if (!hasAsked()) {
            var addresses = addressesToAsk(member);
            var request = JoinRequest.newBuilder().setCaller(member.description()).build();
            // One that has stopped before it bootstrapped must begin again, also if alone.
            var isSettled = !state.membership().isEmpty() || !(intent.way() instanceof Discovery);
            return addresses.isEmpty() && isSettled
                    ? new Resume(committed, "")
                    : new Ask(addresses, request);
        }
        var step = intent.way() instanceof Discovery way ? rejoin(member, way) : null;
        if (step == null && hasLostItsDisk(member, committed)) {
            return new Resume(
                    Ballot.UNKNOWN,
                    hasLeader(state) || !survey.leaders(self.cluster()).isEmpty()
                            ? ""
                            : MAJORITY_OR_FORCE);
        }
        var problem =
                isObsolete
                        ? "this member was removed, and joins again once its cluster has a leader"
                        : problem(member, committed);
        return step != null
                ? step
                : new Resume(committed, problem, isSeparate(member, survey.responses()));
    }

    /// Whether a sole member has met an unrelated cluster that serves. Only an operator can tell
    /// which of them to keep.
    private static boolean isSeparate(Running member, List<JoinResponse> others) {
        var own = member.description();
        return own.getMembersCount() == 1
                && others.stream()
                        .filter(other -> other.getLeaderId() != 0)
                        .map(JoinResponse::getCluster)
                        .anyMatch(id ->
                                id != own.getCluster() && !own.getPredecessorsList().contains(id));
    }

    /// Of two histories, the one with a leader or with a majority of the voters goes on.
    private boolean isOutvoted(JoinResponse own, Membership membership) {
        var others = survey.conflicts(own);
        var voters =
                membership.voters().stream()
                        .filter(id ->
                                others.stream()
                                        .anyMatch(other -> other.getMemberId() == id.value()));
        return others.stream().anyMatch(Survey::leads)
                || 2 * voters.count() > membership.voters().size();
    }

    /// Raft appends the entries of one leader of a term to those of another. Members that had
    /// different numbers of those describe the same history, so only their digests tell. Without
    /// lost writes, the leader's digest may as well be the wrong one (docs/design/consensus.md).
    private static boolean hasMixedHistories(Running member) {
        var leader = member.state().leader();
        return member.hasAlarm() && leader != null && member.divergedFrom().contains(leader);
    }

    private static String hasLostWrites(long member) {
        return ("acknowledged writes are lost: member %d has committed other entries than its"
                        + " cluster, because a voter returned with an older copy of its data. A"
                        + " member stops if the leader or a majority has another history. Save its"
                        + " data with 'balsa data salvage', and review any dropped entries in its"
                        + " recovery directory. Then replace it")
                .formatted(member);
    }

    /// With the votes of empty members, a survivor that lags could be elected. Of two members,
    /// either has everything.
    private boolean hasLostItsDisk(Running member, EntryId committed) {
        return hasNoData(member.state())
                && committed.index() > 1
                && survey.from(member.identity().cluster())
                        .anyMatch(each -> each.getMembersCount() > 2);
    }

    /// A member that was in contact up to its removal was removed by an operator, and not for being
    /// unresponsive. It joins again only if it is restarted.
    private boolean rejoins(Running member) {
        var retired = member.state().committed().membership().retired();
        var hasWitnessed = member.wasInContact() && retired.contains(member.identity().member());
        return intent.way() instanceof Discovery
                && (intent.automation().removesDeadMembers() || !hasWitnessed);
    }

    private boolean hasLeader(RaftState state) {
        return state.leaderContactAgeNanos() < intent.electionNanos()
                && !NotAMember.isRemoved(state);
    }

    /// A leader calls its silent members, whose addresses another cluster may have taken.
    private Set<Address> addressesToAsk(Running member) {
        var state = member.state();
        if (hasNoData(state) && !hasLeader(state) && intent.way() instanceof Discovery) {
            return new LinkedHashSet<>(intent.contacts()); // These say who still belongs.
        } else if (!member.hasAsked() || !hasLeader(state)) {
            return others(intent, member.identity(), state.membership());
        } else if (isSeparate(member, survey.responses()) || isSeparate(member, survey.earlier())) {
            return new LinkedHashSet<>(intent.contacts());
        }
        var silent = new LinkedHashSet<Address>();
        state.followers()
                .forEach((id, follower) -> {
                    var address = state.membership().addresses().get(id);
                    if (address != null && follower.contactAgeNanos() > intent.electionNanos()) {
                        silent.add(Address.parse(address));
                    }
                });
        return silent;
    }

    /// Why this member must stop serving; empty if `other` shows no reason. Only a cluster that has
    /// a leader supersedes another, so one survivor of a lost cluster cannot stop its replacement.
    private String supersession(Running member, JoinResponse other) {
        var self = member.identity();
        var own = member.description();
        var leads = Survey.leads(other);
        var isSuperseded =
                other.getCluster() == self.cluster()
                        ? hasOutgrown(other, leads, member.state())
                                || (hasRemovedSoleVoter(other, member) && !rejoins(member))
                        : !own.getPredecessorsList().contains(other.getCluster())
                                && leads
                                && other.getMembersList().stream().anyMatch(isListedIn(own));
        var isSucceeded =
                other.getLeaderId() != 0 && other.getPredecessorsList().contains(self.cluster());
        if (!isSuperseded && !isSucceeded && !losesToSibling(own, other)) {
            return "";
        }
        return ("this member is superseded: cluster %x, with members at %s, %s. It has stopped"
                        + " serving, and has kept its data. Save that with 'balsa data salvage',"
                        + " and check which data you want: a cluster that has started with empty"
                        + " disks has none of the old. To keep this member's, stop and empty all"
                        + " members, and restore the saved file. To keep that cluster's, empty this"
                        + " data directory, and join it")
                .formatted(
                        other.getCluster(),
                        Survey.addresses(other).toList(),
                        isSucceeded
                                ? "was forced or restored from this member's cluster"
                                : losesToSibling(own, other)
                                        ? "was forced or restored from the same cluster"
                                        : "knows this member, whose data has another history");
    }

    /// Members that are forced at the same time, or without a network, miss each other. Of their
    /// clusters, one that has grown goes on, or else the one with the lowest id.
    private static boolean losesToSibling(JoinResponse own, JoinResponse other) {
        return own.getMembersCount() == 1
                && other.getLeaderId() != 0
                && SuccessorRules.areSiblings(own, other)
                && (other.getMembersCount() > 1 || other.getCluster() < own.getCluster());
    }

    /// The member is then an older copy, which would elect itself.
    private static boolean hasRemovedSoleVoter(JoinResponse other, Running member) {
        var self = member.identity();
        return other.getCluster() == self.cluster()
                && other.getIsCallerRemoved()
                && member.state().membership().voters().equals(Set.of(self.member()));
    }

    /// A sole voter has every membership that its cluster has ever committed.
    private static boolean hasOutgrown(JoinResponse other, boolean leads, RaftState own) {
        var membership = own.membership();
        var isKnown =
                Stream.concat(membership.members().stream(), membership.retired().stream())
                        .anyMatch(id -> id.value() == other.getMemberId());
        return own.role() instanceof Role.Leader
                && membership.voters().equals(Set.of(own.member()))
                && (other.getMembershipIndex() > own.effective().index() || (leads && !isKnown));
    }

    /// An address alone may have been handed on to another machine.
    private Predicate<JoinResponse.Member> isListedIn(JoinResponse own) {
        var names =
                own.getMembersList().stream()
                        .filter(member -> member.getId() == own.getMemberId())
                        .map(JoinResponse.Member::getName)
                        .filter(name -> !name.isEmpty())
                        .toList();
        return member -> hasOwnAddress(member) && names.contains(member.getName());
    }

    /// Null if the member stays what it is.
    private @Nullable Decision rejoin(Running member, Discovery way) {
        var cluster = member.identity().cluster();
        var state = member.state();
        if (survey.from(cluster).anyMatch(JoinResponse::getIsCallerRemoved)
                && !survey.leaders(cluster).isEmpty()) {
            return askToBeAdded(cluster, way);
        } else if (!hasNoData(state) || hasLeader(state)) {
            return null;
        }
        var other = survey.prevailing(intent.name());
        if (other != null && other.getCluster() != cluster) {
            var prevails =
                    !other.getIsForming()
                            || state.membership().isEmpty()
                            || other.getCluster() < cluster;
            return prevails
                    ? new Discard(
                            "its cluster has not formed, and cluster %x prevails"
                                    .formatted(other.getCluster()),
                            false)
                    : null;
        }
        var isHopeless =
                state.membership().isEmpty()
                        ? other == null
                        : !absent(member, state.membership().addresses()).isEmpty();
        return isHopeless && survey.isComplete()
                ? new Discard("its cluster has not formed, and an initial member is gone", false)
                : null;
    }

    /// The addresses of the other members for which no process has responded.
    private List<String> absent(Running member, Map<MemberId, ?> members) {
        var absent = new TreeMap<MemberId, String>();
        members.forEach((id, address) -> absent.put(id, address.toString()));
        absent.remove(member.identity().member());
        survey.responses()
                .forEach(each -> absent.values().remove(each.getNewcomer().getPeerAddress()));
        survey.from(member.identity().cluster())
                .forEach(each -> absent.keySet().removeIf(id -> id.value() == each.getMemberId()));
        return List.copyOf(absent.values());
    }

    /// Why the member has no leader, if the cluster's verdict cannot tell.
    private String problem(Running member, EntryId committed) {
        var state = member.state();
        var cluster = member.identity().cluster();
        if (hasLeader(state) || !survey.leaders(cluster).isEmpty()) {
            return "";
        }
        var other = survey.prevailing(intent.name());
        if (other != null && other.getCluster() != cluster && !other.getIsForming()) {
            return ("the data of this member belongs to cluster %x, but the addresses lead to"
                            + " cluster %x. To join that one, stop this member and empty its data"
                            + " directory")
                    .formatted(cluster, other.getCluster());
        } else if (hasNoData(state)) {
            var absent =
                    state.membership().isEmpty() && intent.way() instanceof Initial way
                            ? absent(member, way.members())
                            : absent(member, state.membership().addresses());
            return absent.isEmpty()
                    ? ""
                    : "no response from %s. %s".formatted(absent, ALL_INITIAL_MEMBERS);
        }
        var isLost =
                Stream.concat(
                                Stream.of(state.lastEntry()),
                                survey.from(cluster).map(each -> Survey.id(each.getLast())))
                        .allMatch(last -> last.compareTo(committed) < 0);
        return isLost
                ? "entry %s is committed, but no voter that responds has it. Start the others. %s"
                        .formatted(committed, FORCE)
                : "";
    }

    /// The next step in a member's life. Each `reason` is for the operator.
    sealed interface Decision {
        /// Send a request, and decide again with the responses.
        record Ask(Collection<Address> addresses, JoinRequest request) implements Decision {}

        /// Start the member, with the data that it has or with none.
        ///
        /// @param initialMembers empty unless it bootstraps their cluster
        /// @param reason empty if there is nothing to say
        record Start(Identity identity, SortedMap<MemberId, Address> initialMembers, String reason)
                implements Decision {
            Start(Identity identity, String reason) {
                this(identity, Collections.emptySortedMap(), reason);
            }
        }

        /// Fill the empty directory from the configured backup.
        record Restore(Identity identity) implements Decision {}

        /// Make the member the only one of a new cluster.
        record Force() implements Decision {}

        /// Let a member that was just restored start from now on.
        record ConfirmRestore() implements Decision {}

        /// Delete the data that was just restored, and begin again.
        record DiscardCopy(String reason) implements Decision {}

        /// Read the destination of the backup, and decide again.
        record ReadBackups() implements Decision {}

        /// Quarantine what is damaged.
        record Repair() implements Decision {}

        /// Restore the damaged log or snapshot from what is intact on any member.
        record Assemble(LogPlan plan) implements Decision {}

        /// Change nothing, and decide again soon.
        ///
        /// @param isUsual whether a start normally includes this wait
        /// @param restartsClock whether [Survey#waitedNanos] counts from now on
        record Wait(String reason, boolean isUsual, boolean restartsClock) implements Decision {
            Wait(String reason, boolean isUsual) {
                this(reason, isUsual, false);
            }

            Wait(String reason) {
                this(reason, false);
            }
        }

        /// Change nothing, and end.
        record Refuse(String reason) implements Decision {}

        /// Let the member run.
        ///
        /// @param committed what any leader must have
        /// @param problem what keeps it from serving; empty if nothing is known
        /// @param isSeparate whether it is a sole member whose contacts serve another cluster
        record Resume(EntryId committed, String problem, boolean isSeparate) implements Decision {
            Resume(EntryId committed, String problem) {
                this(committed, problem, false);
            }
        }

        /// Raise an alarm until an operator has seen `reason`, and decide again.
        record ReportLoss(long member, String reason) implements Decision {}

        /// Stop the member, delete its data, and begin again.
        ///
        /// @param isReplaced whether a quorum has added it under a new id. Otherwise it must still
        ///   be blank once it has stopped
        record Discard(String reason, boolean isReplaced) implements Decision {}

        /// Stop the member permanently, and keep its data.
        record Yield(String reason) implements Decision {}
    }
}
