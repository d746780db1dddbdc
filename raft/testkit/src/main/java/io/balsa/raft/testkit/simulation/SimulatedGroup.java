package io.balsa.raft.testkit.simulation;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.testkit.checker.PropertyChecker;
import io.balsa.raft.testkit.fault.FaultTarget;
import io.balsa.raft.testkit.world.DriftingClock;
import io.balsa.raft.testkit.world.Fingerprint;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedNetwork;
import io.balsa.raft.testkit.world.SimulatedTime;
import io.balsa.raft.testkit.world.Trace;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/// The members of a simulated group, and the network between them.
final class SimulatedGroup<R> implements FaultTarget.Cluster<SimulatedMember<R>> {
    private static final long CLOCK_OFFSET_MAX = 1_000 * Scenario.SECOND;

    private final Environment environment;
    private final MemberSetup<R> memberSetup;
    private final SplittableRandom random;
    private final SimulatedNetwork network;
    private final List<SimulatedMember<R>> members = new ArrayList<>();
    private int lastNumber;

    /// The environment of a group.
    record Environment(
            SimulatedTime time, Trace trace, Coverage coverage, PropertyChecker checker) {}

    SimulatedGroup(
            Environment environment,
            Scenario scenario,
            SystemUnderTest<R> systemUnderTest,
            SplittableRandom random) {
        this.environment = environment;
        this.memberSetup = new MemberSetup<>(scenario, systemUnderTest);
        this.random = random;
        this.network =
                new SimulatedNetwork(
                        environment.time(),
                        random.split(),
                        environment.trace(),
                        scenario.network(),
                        this::onSent);
        for (var count = 0; count < scenario.members(); count++) {
            add();
        }
    }

    /// A new member with an empty disk, which no other member knows yet. It is not running.
    SimulatedMember<R> add() {
        var machine =
                new SimulatedMachine(
                        environment.time(),
                        random.split(),
                        drawClock(memberSetup.scenario(), random),
                        memberSetup.scenario().processingDelays());
        var id = MemberId.of(++lastNumber);
        var member = new SimulatedMember<>(this, id, machine, memberSetup, random.split());
        members.add(member);
        return member;
    }

    /// The first membership of the group. Members are numbered from 1.
    Membership initialMembership() {
        var addresses = new TreeMap<MemberId, String>();
        for (var number = 1; number <= memberSetup.scenario().members(); number++) {
            addresses.put(MemberId.of(number), addressOf(MemberId.of(number)));
        }
        return Membership.ofVoters(addresses);
    }

    static String addressOf(MemberId member) {
        return "member-" + member;
    }

    private static DriftingClock drawClock(Scenario scenario, SplittableRandom random) {
        var drift = scenario.clockDrift() * (2 * random.nextDouble() - 1);
        return new DriftingClock(random.nextLong(CLOCK_OFFSET_MAX), 1 + drift);
    }

    /// All members that are not permanently stopped, in the order in which they were added.
    @Override
    public List<SimulatedMember<R>> members() {
        return members;
    }

    /// The last membership that is known to be committed.
    Membership membership() {
        return checker().groupLogs().membership();
    }

    /// The members of the last committed membership.
    List<SimulatedMember<R>> currentMembers() {
        var configured = membership().members();
        return members.stream().filter(member -> configured.contains(member.id())).toList();
    }

    /// The members that were removed from the group.
    List<SimulatedMember<R>> removedMembers() {
        var retired = membership().retired();
        return members.stream().filter(member -> retired.contains(member.id())).toList();
    }

    /// The members that were never in any membership, committed or not.
    List<SimulatedMember<R>> spareMembers() {
        var used = new TreeSet<>(initialMembership().members());
        for (var member : members) {
            for (var known : checker().groupLogs().of(member.id()).memberships().entries()) {
                used.addAll(known.membership().members());
                used.addAll(known.membership().retired());
            }
        }
        return members.stream().filter(member -> !used.contains(member.id())).toList();
    }

    /// Stops a member permanently.
    void decommission(SimulatedMember<R> member) {
        member.decommission();
        members.remove(member);
    }

    /// Whether `member` may lose its disk: only if all others have what they acknowledged, and it
    /// is less than a majority of every voter set that may decide.
    @Override
    public boolean canSpareDiskOf(MemberId member) {
        return !checker().groupLogs().of(member).ballotOnDisk().unproven()
                && membership().isVoter(member)
                && isLargeEnough(membership())
                && members.stream().allMatch(this::holdsWhatItAcknowledged);
    }

    /// [#canSpareDiskOf] cannot foresee that the group shrinks to two voters before its leader has
    /// noticed the loss. If that member does not know where its log ended, it grants no vote, and
    /// only a forced recovery helps.
    boolean hasLostItsQuorum() {
        return members.stream()
                .flatMap(member -> member.memberships().latest().voterSets().stream())
                .anyMatch(voters ->
                        voters.size() <= 2 && voters.stream().anyMatch(this::grantsNoVote));
    }

    private boolean grantsNoVote(MemberId voter) {
        return Ballot.UNKNOWN.equals(checker().groupLogs().of(voter).ballotOnDisk().lost());
    }

    private boolean holdsWhatItAcknowledged(SimulatedMember<R> member) {
        var known = member.memberships().entries();
        return (member.isProven() || !membership().members().contains(member.id()))
                && known.stream().allMatch(entry -> isLargeEnough(entry.membership()));
    }

    private static boolean isLargeEnough(Membership membership) {
        return membership.voterSets().stream().allMatch(voters -> voters.size() > 2);
    }

    @Override
    public SimulatedNetwork network() {
        return network;
    }

    PropertyChecker checker() {
        return environment.checker();
    }

    Coverage coverage() {
        return environment.coverage();
    }

    /// The running member that leads the latest term; null if there is none.
    @Override
    public @Nullable SimulatedMember<R> leader() {
        return members.stream()
                .filter(member -> member.isUp() && member.state().role() instanceof Role.Leader)
                .max(Comparator.comparingLong(member -> member.state().term()))
                .orElse(null);
    }

    /// The members that the leader has isolated.
    List<MemberId> isolatedMembers() {
        var leader = leader();
        return leader == null
                ? List.of()
                : leader.state().followers().entrySet().stream()
                        .filter(follower ->
                                follower.getValue().progress().phase() == Phase.ISOLATED)
                        .map(Map.Entry::getKey)
                        .toList();
    }

    @Override
    public SimulatedTime time() {
        return environment.time();
    }

    @Override
    public void narrate(Supplier<String> line) {
        trace().note(0, line);
    }

    /// Records and counts an event.
    void note(String what) {
        coverage().count(what);
        note(what.hashCode(), what);
    }

    void note(long fingerprint, String line) {
        trace().note(fingerprint, () -> line);
    }

    Trace trace() {
        return environment.trace();
    }

    private void onSent(MemberId from, MemberId to, PeerMessage message) {
        coverage().count("messages");
        if (message.body() instanceof PeerMessage.Protocol raft) {
            checker().onSent(from, to, raft.message());
        } else if (message.body() instanceof PeerMessage.AppliedDigest) {
            coverage().count("digests of what was applied");
        } else if (message.body() instanceof PeerMessage.Block block
                && block.request().isBulk()
                && !block.request().file().startsWith("/")) {
            coverage().count("chunks of files for a snapshot");
        }
    }

    static long fingerprint(MemberId member, String what) {
        return Fingerprint.mix(member.value(), what.hashCode());
    }
}
