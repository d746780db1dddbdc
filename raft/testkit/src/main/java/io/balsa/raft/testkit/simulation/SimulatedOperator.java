package io.balsa.raft.testkit.simulation;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.SimulatedTime;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A simulated operator, who changes the group while it runs: adds and removes members, and
/// transfers leadership. Requests are random, and usually go to the leader.
final class SimulatedOperator<R> {
    private static final int MEMBERS_AT_A_TIME_MAX = 9;

    private final Scenario scenario;
    private final SimulatedGroup<R> group;
    private final SimulatedTime time;
    private final RandomGenerator random;
    private final OperatorRequests<R> operatorRequests;
    private final MembershipChangeGenerator changeGenerator;
    private boolean isEnded;

    SimulatedOperator(
            Scenario scenario,
            SimulatedGroup<R> group,
            SimulatedTime time,
            RandomGenerator random) {
        this.scenario = scenario;
        this.group = group;
        this.time = time;
        this.random = random;
        operatorRequests = new OperatorRequests<>(group);
        changeGenerator = new MembershipChangeGenerator(random);
    }

    void begin() {
        scenario.tasks().forEach(this::scheduleNext);
    }

    /// Sends no more requests, and re-enables elections and heartbeats.
    void end() {
        isEnded = true;
        for (var member : List.copyOf(group.members())) {
            member.reach((unused, incarnation) -> {
                incarnation.node().switches().elect(true);
                incarnation.node().switches().heartbeat(true);
            });
        }
    }

    private void scheduleNext(OperatorTask task, long meanNanos) {
        time.after(
                new Delay(0, meanNanos).draw(random),
                () -> {
                    if (!isEnded) {
                        attempt(task);
                        stopARemovedMember();
                        scheduleNext(task, meanNanos);
                    }
                });
    }

    private void attempt(OperatorTask task) {
        var view = OperatorView.of(random.nextInt(5) > 0 ? group.leader() : null, anyMember());
        if (view == null) {
            return;
        }
        switch (task) {
            case READMIT -> readmit(view);
            case TRANSFER -> transfer(view);
            case ELECT -> elect();
            case HEARTBEAT -> {
                group.note("operator: HEARTBEAT");
                runOn(anyMember(), node -> node.trigger().heartbeat());
            }
            case SWITCH -> flip(anyMember());
            case SNAPSHOT -> snapshot(anyMember());
            case PURGE -> purge(anyMember());
            case INVALID_CHANGE -> requestInvalidChange(view);
            default -> change(task, view);
        }
    }

    // ---- Members ----

    private void change(OperatorTask task, OperatorView<R> view) {
        var change = changeGenerator.draw(task, view.membership(), this::newMembers);
        if (change == null) {
            return;
        }
        group.note("operator: " + task);
        operatorRequests.send(view.member(), change, drawExpectation(view));
    }

    /// Usually none, otherwise the right one.
    private @Nullable EntryId drawExpectation(OperatorView<R> view) {
        return random.nextInt(3) == 0 ? view.membershipId() : null;
    }

    /// Up to `count` members that are new to the group. Some start at once, others only after they
    /// were added.
    private List<MemberId> newMembers(int count) {
        var spare = new ArrayList<>(group.spareMembers());
        while (spare.size() < count && group.members().size() < MEMBERS_AT_A_TIME_MAX) {
            spare.add(group.add());
        }
        var chosen = spare.subList(0, Math.min(count, spare.size()));
        for (var member : chosen) {
            if (random.nextBoolean()) {
                member.start();
            } else {
                time.after(outage(), member::start);
            }
        }
        return chosen.stream().map(SimulatedMember::id).toList();
    }

    private void requestInvalidChange(OperatorView<R> view) {
        var retired = List.copyOf(group.membership().retired());
        switch (random.nextInt(3)) {
            case 0 ->
                    operatorRequests.sendInvalid(
                            view.member(), MembershipChangeGenerator.noVoters(), null);
            case 1 -> {
                if (!retired.isEmpty()) {
                    var again = retired.get(random.nextInt(retired.size()));
                    operatorRequests.sendInvalid(view.member(), changeGenerator.again(again), null);
                }
            }
            default -> {
                var past = group.checker().groupLogs().committedMemberships();
                if (past.size() > 1) {
                    var old = past.get(random.nextInt(past.size() - 1)).id();
                    operatorRequests.sendInvalid(
                            view.member(), changeGenerator.join(newMembers(1)), old);
                }
            }
        }
    }

    /// Usually a member that the leader has isolated. Sometimes any member: a permission in
    /// advance, or a request to the wrong member.
    private void readmit(OperatorView<R> view) {
        var isolated = group.isolatedMembers();
        if (isolated.isEmpty()) {
            if (random.nextInt(4) == 0) {
                group.note("operator: READMIT");
                operatorRequests.sendAllowRevert(view.member(), anyMember().id());
            }
            return;
        }
        group.note("operator: READMIT");
        var lost = isolated.get(random.nextInt(isolated.size()));
        if (random.nextBoolean()) {
            operatorRequests.sendAllowRevert(view.member(), lost);
        } else {
            var voters = new TreeSet<>(view.membership().voters());
            voters.remove(lost);
            voters.addAll(newMembers(1));
            operatorRequests.send(
                    view.member(), MembershipChangeGenerator.replacement(voters), null);
        }
    }

    /// Stops a removed member at some time, whether or not it knows that it was removed.
    private void stopARemovedMember() {
        var removed = group.removedMembers();
        if (!removed.isEmpty() && random.nextInt(4) == 0) {
            group.decommission(removed.get(random.nextInt(removed.size())));
        }
    }

    // ---- Leadership ----

    private void transfer(OperatorView<R> view) {
        group.note("operator: TRANSFER");
        var members = List.copyOf(view.membership().members());
        var to =
                random.nextInt(3) == 0 || members.isEmpty()
                        ? null
                        : members.get(random.nextInt(members.size()));
        operatorRequests.sendTransfer(view.member(), to);
        if (scenario.options().hasLease() || random.nextInt(3) == 0) {
            dropInbound(view.member());
        }
    }

    /// Drops all messages to a member for about the length of a lease. A leader that has just
    /// transferred leadership then does not learn of its successor.
    private void dropInbound(SimulatedMember<R> member) {
        for (var other : group.ids()) {
            if (!other.equals(member.id())) {
                group.network().cut(other, member.id());
            }
        }
        time.after(scenario.timing().electionMinNanos(), group.network()::heal);
    }

    private void elect() {
        group.note("operator: ELECT");
        var preVote = random.nextBoolean();
        runOn(anyMember(), node -> node.trigger().elect(preVote));
    }

    private void flip(SimulatedMember<R> member) {
        group.note("operator: SWITCH");
        var isElection = random.nextBoolean();
        runOn(member, node -> flip(node, isElection, false));
        time.after(outage(), () -> runOn(member, node -> flip(node, isElection, true)));
    }

    private static void flip(Node<?> node, boolean isElection, boolean isOn) {
        if (isElection) {
            node.switches().elect(isOn);
        } else {
            node.switches().heartbeat(isOn);
        }
    }

    // ---- Snapshots ----

    private void snapshot(SimulatedMember<R> member) {
        group.note("operator: SNAPSHOT");
        runOn(
                member,
                node -> {
                    var unused = node.trigger().snapshot();
                });
    }

    private void purge(SimulatedMember<R> member) {
        group.note("operator: PURGE");
        var share = random.nextInt(3) == 0 ? random.nextDouble() : 1;
        runOn(member, node -> node.trigger().purge((long) (share * node.state().appliedIndex())));
    }

    private void runOn(SimulatedMember<R> member, Consumer<Node<R>> what) {
        member.reach((unused, incarnation) -> what.accept(incarnation.node()));
    }

    private SimulatedMember<R> anyMember() {
        return group.members().get(random.nextInt(group.members().size()));
    }

    private long outage() {
        return new Delay(0, 3 * scenario.timing().electionMaxNanos()).draw(random);
    }
}
