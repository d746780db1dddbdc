package io.balsa.verification.host;

import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftState;
import io.balsa.raft.core.Message;
import io.balsa.raft.host.HostSetup.HostOptions;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.fault.FaultTarget;
import io.balsa.raft.testkit.simulation.CheckedGroup;
import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.Scenario;
import io.balsa.raft.testkit.world.DriftingClock;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedNetwork;
import io.balsa.raft.testkit.world.SimulatedTime;
import io.balsa.raft.testkit.world.Trace;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The hosts of a simulation, the network between them, and a checker for each group.
final class SimulatedHosts implements FaultTarget.Cluster<SimulatedHost> {
    private static final long CLOCK_OFFSET_MAX = 1_000_000_000_000L;

    private final SimulatedTime time = new SimulatedTime();
    private final Coverage coverage = new Coverage();
    private final Trace trace;
    private final Scenario scenario;
    private final HostOptions options;
    private final SimulatedNetwork network;
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private final Map<GroupId, CheckedGroup> groups = new LinkedHashMap<>();

    /// The member ids that each group has ever used.
    private final Map<GroupId, Set<MemberId>> started = new LinkedHashMap<>();

    private final Set<GroupId> unchecked = new HashSet<>();
    private final Set<GroupId> deleted = new HashSet<>();

    /// The replicas that have not started since a file of their host was corrupted.
    private final Set<Placement> suspects = new HashSet<>();

    private final WorkingQuorums quorums = new WorkingQuorums(this);
    private long messagesOfMembers;
    private @Nullable Violation violation;

    private record Placement(GroupId group, MemberId host) {}

    SimulatedHosts(Scenario scenario, int count, HostOptions options, SplittableRandom random) {
        this.scenario = scenario;
        this.options = options;
        trace = Boolean.getBoolean("sim.trace") ? Trace.textOf(time) : Trace.digestOf(time);
        network =
                new SimulatedNetwork(time, random.split(), trace, scenario.network(), this::onSent);
        for (var number = 1; number <= count; number++) {
            var drift = scenario.clockDrift() * (2 * random.nextDouble() - 1);
            var clock = new DriftingClock(random.nextLong(CLOCK_OFFSET_MAX), 1 + drift);
            var machine =
                    new SimulatedMachine(time, random.split(), clock, scenario.processingDelays());
            hosts.add(new SimulatedHost(this, MemberId.of(number), machine, random.split()));
        }
    }

    @Override
    public SimulatedTime time() {
        return time;
    }

    Coverage coverage() {
        return coverage;
    }

    Trace trace() {
        return trace;
    }

    Scenario scenario() {
        return scenario;
    }

    HostOptions options() {
        return options;
    }

    SortedMap<MemberId, String> addresses() {
        var addresses = new TreeMap<MemberId, String>();
        ids().forEach(id -> addresses.put(id, "host-" + id));
        return addresses;
    }

    @Override
    public SimulatedNetwork network() {
        return network;
    }

    @Override
    public List<SimulatedHost> members() {
        return hosts;
    }

    /// The host of a member, or with that id.
    SimulatedHost hostOf(MemberId member) {
        return hosts.get((int) RaftHost.hostOf(member).value() - 1);
    }

    /// Null, because every host leads some groups.
    @Override
    public @Nullable SimulatedHost leader() {
        return null;
    }

    WorkingQuorums quorums() {
        return quorums;
    }

    // ---- Groups ----

    CheckedGroup group(GroupId group) {
        return groups.computeIfAbsent(group, _ -> new CheckedGroup(trace, coverage));
    }

    /// For a group whose replicas are given different first entries, which the checker forbids.
    void skipChecks(GroupId group) {
        unchecked.add(group);
    }

    boolean isChecked(GroupId group) {
        return !unchecked.contains(group);
    }

    /// From now on the group only has to be safe.
    void markDeleted(GroupId group) {
        deleted.add(group);
    }

    /// The groups that are not being deleted.
    Set<GroupId> groups() {
        var remaining = new LinkedHashSet<>(groups.keySet());
        remaining.removeAll(deleted);
        return remaining;
    }

    /// The last membership that is known to be committed.
    Membership membership(GroupId group) {
        return group(group).checker().groupLogs().membership();
    }

    /// The states of the group's running members.
    List<RaftState> states(GroupId group) {
        return membership(group).members().stream()
                .flatMap(member ->
                        hostOf(member)
                                .state(group)
                                .filter(it -> it.member().equals(member))
                                .stream())
                .toList();
    }

    /// The running member that leads the latest term.
    Optional<RaftState> leaderOf(GroupId group) {
        return states(group).stream()
                .filter(state -> state.role() instanceof Role.Leader)
                .max(Comparator.comparingLong(RaftState::term));
    }

    void onCorrupted(MemberId host) {
        groups.keySet().forEach(group -> suspects.add(new Placement(group, host)));
    }

    /// After corruption, a replica must either know of its loss or have everything that it wrote.
    void onReplicaStarts(GroupId group, MemberId member, RecoveredLog found) {
        if (suspects.remove(new Placement(group, RaftHost.hostOf(member)))) {
            var checker = group(group).checker();
            var before = checker.groupLogs().of(member);
            if (found.ballot().repairing()) {
                note("corrupt logs replaced");
                checker.onLogSalvaged(member, found);
            } else if (found.ballot().equals(Ballot.NONE) && found.log().lastIndex() == 0) {
                checker.onDiskLost(member);
            } else if (found.log().previous().index() > before.onDisk().lastIndex()) {
                checker.onLogSalvaged(member, found); // With another member's snapshot.
            } else {
                before.beginAfter(found.log().previous()); // A restored log may begin elsewhere.
            }
        }
        if (started.computeIfAbsent(group, _ -> new TreeSet<>()).add(member)
                && !RaftHost.hostOf(member).equals(member)) {
            note("replicas that returned to a host");
        }
    }

    @Override
    public boolean canSpareDiskOf(MemberId host) {
        return groups.keySet().stream().allMatch(this::hasAllCopies);
    }

    private boolean hasAllCopies(GroupId group) {
        var logs = group(group).checker().groupLogs();
        var members = membership(group).members();
        return members.size() >= 3
                && members.stream()
                        .map(member -> new Placement(group, RaftHost.hostOf(member)))
                        .noneMatch(suspects::contains)
                && members.stream().noneMatch(member -> logs.of(member).ballotOnDisk().unproven());
    }

    void onDiskLost(MemberId host) {
        note("disks lost");
        started.forEach((group, members) ->
                members.stream()
                        .filter(member -> RaftHost.hostOf(member).equals(host))
                        .forEach(group(group).checker()::onDiskLost));
    }

    // ---- Events ----

    /// How many messages the current members of all groups have sent.
    long messagesOfMembers() {
        return messagesOfMembers;
    }

    private void onSent(MemberId fromHost, MemberId toHost, PeerMessage message) {
        if (message instanceof PeerMessage.Routed routed && isChecked(routed.group())) {
            messagesOfMembers += membership(routed.group()).isMember(routed.from()) ? 1 : 0;
            if (routed.message().body() instanceof PeerMessage.Protocol(var protocol, _)) {
                group(routed.group()).checker().onSent(routed.from(), routed.to(), protocol);
                if (protocol instanceof Message.TimeoutNow) {
                    hostOf(fromHost)
                            .state(routed.group())
                            .ifPresent(leader -> quorums.onTransfer(leader, routed.to()));
                }
            } else {
                coverage.count("messages: " + routed.message().body().getClass().getSimpleName());
            }
        }
    }

    @Override
    public void narrate(Supplier<String> line) {
        trace.note(0, line);
    }

    /// Records and counts an event.
    void note(String what) {
        coverage.count(what);
        trace.note(what.hashCode(), () -> what);
    }

    /// Records a violation where it cannot be thrown.
    void report(Violation found) {
        violation = violation == null ? found : violation;
    }

    // ---- Time ----

    /// Runs for a number of maximum election timeouts.
    void run(long timeouts) {
        var end = time.now() + timeouts * scenario.timing().electionMaxNanos();
        while (time.now() < end) {
            step();
        }
    }

    /// Runs until `condition` holds, and fails if that takes this many maximum election timeouts.
    void runUntil(String what, long timeouts, BooleanSupplier condition) {
        var end = time.now() + timeouts * scenario.timing().electionMaxNanos();
        while (!condition.getAsBoolean()) {
            if (time.now() >= end) {
                throw new Violation("Liveness", "timed out waiting until " + what + describe());
            }
            step();
        }
    }

    /// Runs for one heartbeat interval.
    void step() {
        time.runUntil(time.now() + scenario.timing().heartbeatNanos());
        groups.values().forEach(group -> group.checker().stopAtViolation());
        groups.keySet()
                .forEach(group ->
                        hosts.forEach(host -> host.state(group).ifPresent(quorums::onState)));
        if (Thread.interrupted()) {
            throw new Violation(
                    "InterruptsStayInTheCallback", "a thread of the host is interrupted");
        }
        if (violation != null) {
            throw violation;
        }
    }

    private String describe() {
        var text = new StringBuilder();
        for (var host : hosts) {
            text.append("\nhost ")
                    .append(host.id())
                    .append(host.isUp() ? host.host().status() : " is down");
            for (var group : groups()) {
                host.state(group)
                        .ifPresent(it ->
                                text.append(
                                        "%n  group %d: %s %s %s in term %d, %s, applied %d of %s"
                                                .formatted(
                                                        group.value(),
                                                        it.member(),
                                                        it.membershipStatus(),
                                                        it.role(),
                                                        it.term(),
                                                        it.logTrust(),
                                                        it.appliedIndex(),
                                                        it.lastEntry())));
            }
        }
        return text.toString();
    }
}
