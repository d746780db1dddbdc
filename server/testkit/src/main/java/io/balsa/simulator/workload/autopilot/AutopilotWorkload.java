package io.balsa.simulator.workload.autopilot;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.toCollection;

import io.balsa.raft.model.LogTrust;
import io.balsa.server.features.autopilot.AutopilotFeature;
import io.balsa.server.main.config.Settings;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.autopilot.AutomaticChanges;
import io.balsa.simulator.property.autopilot.LearnersStabilize;
import io.balsa.simulator.property.autopilot.NamesAreUnique;
import io.balsa.simulator.property.autopilot.OnlyOneCluster;
import io.balsa.simulator.property.autopilot.RemovalsAreJustified;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/// What Kubernetes and its users do to machines: they start in any order, lose their disks, get
/// older copies back, are scaled up and down, and run twice under one name. A partition often
/// follows. No one sends a membership change.
///
/// In the end, every name must belong to one voter, and the highest priority must lead, unless it
/// is still warming up.
public final class AutopilotWorkload implements Workload {
    private static final long PAUSE_MILLIS = 1_000;

    /// A leader has heard from a healthy follower within this time.
    private static final long CONTACT_NANOS = MILLISECONDS.toNanos(150);

    /// The leader notices an older copy within this time, if there is no other fault.
    private static final long DETECTION_NANOS = MILLISECONDS.toNanos(600);

    private final WorkloadContext context;
    private final SimulatedCluster cluster;
    private final Fleet fleet;
    private final OnlyOneCluster onlyOne;
    private final Map<SimulatedServer, Runnable> copies = new HashMap<>();
    private boolean hasLostWhileForming;
    private boolean isFinishing;

    public AutopilotWorkload(WorkloadContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.fleet = Fleet.draw(context);
        this.onlyOne =
                new OnlyOneCluster(
                        cluster, fleet.initial(), fleet.hidesDown() ? fleet.twins() : List.of());
        var history = new AutomaticChanges(cluster);
        var settings = AutopilotFeature.configured(fleet.initial().getFirst().config());
        context.checking(new RemovalsAreJustified(history, settings));
        context.checking(new LearnersStabilize(history, settings.stabilizationNanos()));
        context.checking(new NamesAreUnique(history));
    }

    @Override
    public void start() {
        context.checking(onlyOne);
        var early =
                Stream.concat(fleet.spares().stream(), fleet.twins().stream())
                        .filter(_ -> context.oneIn(5) && mayStartSpares());
        for (var machine : Stream.concat(fleet.initial().stream(), early).toList()) {
            later(300, machine::switchOn);
        }
        cluster.onStart(this::onStart);
        later(PAUSE_MILLIS, this::next);
    }

    private void later(long meanMillis, Runnable action) {
        context.world()
                .time()
                .after(
                        context.drawNanos(meanMillis),
                        () -> {
                            if (!isFinishing) {
                                action.run();
                            }
                        });
    }

    /// A cluster forms, and a member joins, in moments that random faults would hardly ever hit.
    private void onStart(SimulatedServer member) {
        if (member.state().logTrust() != LogTrust.UNPROVEN || !context.oneIn(3)) {
            return;
        }
        var meanMillis = context.any(List.of(1L, 100L, 500L));
        switch (context.random().nextInt(3)) {
            case 0 -> later(meanMillis, () -> wipe(member));
            case 1 -> later(meanMillis, () -> restart(member, () -> {}));
            default -> later(meanMillis, this::partition);
        }
    }

    private void next() {
        var machine = context.any(cluster.members());
        switch (context.random().nextInt(7)) {
            case 0, 1 -> wipe(machine);
            case 2, 3 -> restoreOrCopy();
            case 4, 5 -> scale();
            default -> fleet.twins().forEach(SimulatedServer::switchOn);
        }
        if (context.oneIn(3)) {
            later(500, this::partition);
        }
        later(PAUSE_MILLIS / context.clients(), this::next);
    }

    private boolean isQuiet() {
        return context.faults().isSuspended();
    }

    private void partition() {
        var leader = context.oneIn(2) ? cluster.leader() : null;
        if (!isQuiet()) {
            context.faults()
                    .isolate(
                            leader != null ? leader : context.any(cluster.members()),
                            context.drawNanos(1_000));
        }
    }

    private void restart(SimulatedServer machine, Runnable meanwhile) {
        if (!isQuiet()) {
            machine.crash();
            meanwhile.run();
            later(200, machine::start);
        }
    }

    private void wipe(SimulatedServer machine) {
        var isForming = cluster.ledger().lastIndex() == 0;
        // Its acknowledgement may complete the first commit. The others are not yet proven then,
        // and an empty member cannot tell that from the loss of a majority.
        var mayCommit = (hasFormed() || cluster.leader() != null) && mayHaveEntries(machine);
        var isPossible =
                isForming
                        ? !hasLostWhileForming && !mayCommit && fleet.initial().size() > 2
                        : canLose(List.of(machine));
        if (isPossible && machine.identity() != null) {
            hasLostWhileForming |=
                    isForming && cluster.members().stream().anyMatch(this::mayHaveEntries);
            restart(
                    machine,
                    () -> {
                        machine.narrate(
                                isForming
                                        ? "loses its disk while its cluster forms"
                                        : "loses its disk");
                        machine.wipe();
                    });
        }
    }

    private boolean hasFormed() {
        return !cluster.memberships().entries().isEmpty();
    }

    /// With `--expect 1`, two machines that DNS does not show to each other yet would each found a
    /// cluster.
    private boolean mayStartSpares() {
        return fleet.initial().size() > 1 || hasFormed();
    }

    private boolean mayHaveEntries(SimulatedServer machine) {
        return machine.isUp()
                ? machine.state().lastEntry().index() > 1
                : machine.identity() != null;
    }

    /// Raft is not safe while an older copy votes unnoticed, so no other fault strikes then.
    private void restoreOrCopy() {
        var follower = context.anyFollower();
        var copy = copies.get(follower);
        if (follower == null || copy == null) {
            cluster.activeMembers()
                    .forEach(member -> copies.computeIfAbsent(member, SimulatedServer::copyData));
        } else if (canLose(List.of(follower)) && context.faults().trySuspend(DETECTION_NANOS)) {
            follower.crash();
            follower.narrate("gets an older copy of its data");
            copy.run();
            follower.start();
        }
    }

    private void scale() {
        var spares = fleet.spares();
        if (mayStartSpares() && spares.stream().anyMatch(SimulatedServer::isSwitchedOff)) {
            spares.forEach(SimulatedServer::switchOn);
        } else if (fleet.initial().size() > 2
                && AutopilotFeature.configured(fleet.initial().getFirst().config())
                        .removesDeadMembers()
                && canLose(spares)) {
            spares.forEach(spare -> spare.narrate("is scaled down"));
            spares.forEach(SimulatedServer::switchOff);
        }
    }

    /// Whether all members are healthy, and a majority of the voters remains without these
    /// machines, also if they are just being promoted.
    private boolean canLose(List<SimulatedServer> machines) {
        var leader = cluster.leader();
        if (leader == null || isQuiet() || !cluster.isHealthy()) {
            return false;
        }
        var state = leader.state();
        var active = cluster.activeMembers();
        var lost = machines.stream().filter(active::contains).count();
        var remaining =
                active.stream()
                        .filter(each ->
                                !machines.contains(each) && state.membership().isVoter(each.id()))
                        .count();
        return active.size() == state.membership().members().size()
                && state.followers().values().stream()
                        .allMatch(each -> each.contactAgeNanos() < CONTACT_NANOS)
                && remaining > lost;
    }

    @Override
    public void finish() {
        isFinishing = true;
        fleet.initial().forEach(SimulatedServer::switchOn);
    }

    @Override
    public List<String> pending() {
        var leader = cluster.leader();
        if (leader == null) {
            return List.of("a leader");
        }
        var membership = leader.state().membership();
        var voters =
                cluster.activeMembers().stream()
                        .filter(each -> membership.isVoter(each.id()))
                        .toList();
        var names =
                (fleet.canGrow() ? cluster.members() : fleet.initial())
                        .stream()
                                .filter(each -> !each.isSwitchedOff())
                                .map(each -> each.config().name())
                                .collect(toCollection(TreeSet::new));
        if (voters.size() != names.size() || voters.size() != membership.members().size()) {
            return List.of(
                    "one voter for each of %s, not %s with %s"
                            .formatted(names, membership, voters));
        }
        var successors = leader.running().kernel().health().successors();
        return voters.stream()
                .filter(voter -> priority(voter) > priority(leader))
                .filter(voter -> !successors.isColder(voter.id()))
                .map(voter -> "a transfer of leadership to " + voter)
                .toList();
    }

    private static int priority(SimulatedServer member) {
        return member.config().get(Settings.PRIORITY);
    }
}
