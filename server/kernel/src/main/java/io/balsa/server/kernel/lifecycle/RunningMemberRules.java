package io.balsa.server.kernel.lifecycle;

import static io.balsa.server.kernel.request.NotAMember.hasNoData;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Decision.Discard;
import io.balsa.server.kernel.lifecycle.Decision.Resume;
import io.balsa.server.kernel.lifecycle.Decision.Yield;
import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.server.kernel.lifecycle.Intent.Initial;
import io.balsa.server.kernel.lifecycle.LocalState.Running;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The part of the [LifecycleRules] for a member that runs: whether it goes on, joins again, or
/// stops permanently.
///
/// @param survey without the member's own response
record RunningMemberRules(Intent intent, Survey survey) {

    Decision decide(Running member) {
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
        if (survey.outvotes(member.description(), state.membership())
                || hasMixedHistories(member)) {
            return new Yield(Remedies.lostWrites(self.member().value()));
        }
        for (var other : survey.conflicts(member.description())) {
            if (!member.reported().contains(other.getMemberId())) {
                return new Decision.ReportLoss(
                        other.getMemberId(), Remedies.lostWrites(other.getMemberId()));
            }
        }
        if (NotAMember.isRemoved(state) && !rejoins(member)) {
            return new Resume(committed, "");
        } else if (!survey.isTaken()) {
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
                            : Remedies.MAJORITY_OR_FORCE);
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

    /// Raft appends the entries of one leader of a term to those of another. Members that had
    /// different numbers of those describe the same history, so only their digests tell. Without
    /// lost writes, the leader's digest may as well be the wrong one (docs/design/consensus.md).
    private static boolean hasMixedHistories(Running member) {
        var leader = member.state().leader();
        return member.hasAlarm() && leader != null && member.divergedFrom().contains(leader);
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

    boolean hasLeader(RaftState state) {
        return state.leaderContactAgeNanos() < intent.electionNanos()
                && !NotAMember.isRemoved(state);
    }

    /// A leader calls its silent members, whose addresses another cluster may have taken.
    private Set<Address> addressesToAsk(Running member) {
        var state = member.state();
        if (hasNoData(state) && !hasLeader(state) && intent.way() instanceof Discovery) {
            return new LinkedHashSet<>(intent.contacts()); // These say who still belongs.
        } else if (!member.hasAsked() || !hasLeader(state)) {
            return intent.others(member.identity(), state.membership());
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
        return member -> intent.isAddressOf(member) && names.contains(member.getName());
    }

    /// Null if the member stays what it is.
    private @Nullable Decision rejoin(Running member, Discovery way) {
        var cluster = member.identity().cluster();
        var state = member.state();
        if (survey.from(cluster).anyMatch(JoinResponse::getIsCallerRemoved)
                && !survey.leaders(cluster).isEmpty()) {
            return survey.askToAdd(intent, cluster, way);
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
                    : "no response from %s. %s".formatted(absent, Remedies.ALL_INITIAL_MEMBERS);
        }
        var isLost =
                Stream.concat(
                                Stream.of(state.lastEntry()),
                                survey.from(cluster).map(each -> Survey.id(each.getLast())))
                        .allMatch(last -> last.compareTo(committed) < 0);
        return isLost
                ? "entry %s is committed, but no voter that responds has it. Start the others. %s"
                        .formatted(committed, Remedies.FORCE)
                : "";
    }
}
