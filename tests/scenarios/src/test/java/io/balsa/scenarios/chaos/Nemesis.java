package io.balsa.scenarios.chaos;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.OtherMembers;
import io.balsa.scenarios.Polling;

import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Injects the faults of a [FaultPlan], and prints each step.
final class Nemesis {

    private static final long STORM_PAUSE_MILLIS = 400;

    /// The number of checks whether the logs on full disks have run out of space.
    private static final int FULL_DISK_POLLS = 40;

    private static final long FULL_DISK_MILLIS = 200;

    private final ChaosCluster cluster;
    private final ClientWorkload workload;
    private final long began = System.nanoTime();
    private final TreeMap<String, Integer> done = new TreeMap<>();

    /// The length of members' logs when their disks became full.
    private final TreeMap<Integer, Integer> full = new TreeMap<>();

    private final ResourceUse resources = new ResourceUse();
    private final Iterator<FaultPlan.Step> steps;
    private final SplittableRandom random;

    Nemesis(ChaosCluster cluster, ClientWorkload workload, long seed) {
        this.cluster = cluster;
        this.workload = workload;
        steps =
                FaultPlan.generate(seed, cluster.members().size(), Duration.ofDays(2))
                        .steps()
                        .iterator();
        random = new SplittableRandom(seed);
    }

    /// Takes the next steps of the plan until `length` has elapsed. The last step still recovers.
    ///
    /// @param isWanted other faults are left out
    /// @throws AssertionError if the cluster does not recover from a step, or a member exits
    void injectFor(Duration length, Predicate<Fault> isWanted) throws Exception {
        for (var end = elapsed().plus(length); elapsed().compareTo(end) < 0; ) {
            var step = steps.next();
            var faults = step.faults().stream().filter(isWanted).toList();
            if (!faults.isEmpty()) {
                take(new FaultPlan.Step(step.quiet(), faults, step.hold()));
            }
        }
    }

    private void take(FaultPlan.Step step) throws Exception {
        if (step.faults().stream()
                .anyMatch(fault ->
                        fault instanceof Fault.LoseDisk || fault instanceof Fault.RottenFile)) {
            changeVoters(cluster.members()); // Or else the fault would often be skipped.
        }
        sleep(step.quiet());
        for (var fault : step.faults()) {
            inject(fault);
            done.merge(fault.getClass().getSimpleName(), 1, Integer::sum);
        }
        sleep(step.hold());
        awaitFullDisks();
        cluster.requireAllRunning();
        workload.flood(false);
        cluster.restore();
        print("faults removed");
        cluster.recover();
        print("recovered");
        for (var member : cluster.members()) {
            resources.sample(cluster.process(member));
        }
    }

    ResourceUse resources() {
        return resources;
    }

    /// No member compacts by itself, so a long run gets here during its faults too.
    void fillDisksWithHistory() throws Exception {
        print("filling the disks with history");
        workload.flood(true);
        Polling.untilTrue(
                "NOSPACE",
                ChaosCluster.RECOVERY_TIMEOUT,
                () -> cluster.putFailure().equals(Optional.of(FailureReason.STORE_FULL)));
        workload.flood(false);
        cluster.recover();
        print("recovered");
    }

    /// The number of faults of each kind.
    String summary() {
        return done.toString();
    }

    private void inject(Fault fault) throws Exception {
        print(fault.toString());
        switch (fault) {
            case Fault.Partition(var side) -> partition(side);
            case Fault.DropInbound(var member) -> dropInbound(resolve(member));
            case Fault.DropOutbound(var member) -> dropOutbound(resolve(member));
            case Fault.Kill(var member) -> cluster.slot(resolve(member)).kill();
            case Fault.KillAll() -> killAll();
            case Fault.Pause(var member) -> cluster.process(resolve(member)).pause();
            case Fault.FullDisk(var member, var isRestarted) ->
                    fillDisk(resolve(member), isRestarted);
            case Fault.AllDisksFull() -> fillAllDisks();
            case Fault.RestartStorm(var first, var restarts) -> restartStorm(first, restarts);
            case Fault.ChangeVoters(var members) -> changeVoters(members);
            case Fault.TransferLeadership() ->
                    change("TransferLeadership", () -> cluster.admin().transfer());
            case Fault.Throttle(var member) -> cluster.networks().throttle(resolve(member));
            case Fault.LoseDisk(var member) -> loseDisk(resolve(member));
            case Fault.PowerCut(var member) -> cluster.slot(resolve(member)).cutPower();
            case Fault.PowerCutOfAll() -> cutAllPower();
            case Fault.StalledDisk(var member) -> cluster.slot(resolve(member)).stallDisk();
            case Fault.RottenValue(var member) ->
                    print("  " + cluster.slot(resolve(member)).flipABit("revisions", random));
            case Fault.RottenFile(var member, var subdirectory) ->
                    rot(resolve(member), subdirectory);
            case Fault.RollingRestart() -> restartEach();
        }
    }

    private void partition(SortedSet<Integer> side) throws IOException {
        for (var one : side) {
            for (var other : cluster.members()) {
                if (!side.contains(other)) {
                    cluster.networks().cut(one, other);
                    cluster.networks().cut(other, one);
                }
            }
        }
    }

    private void dropInbound(int member) throws IOException {
        for (var other : cluster.members()) {
            if (other != member) {
                cluster.networks().cut(other, member);
            }
        }
    }

    private void dropOutbound(int member) throws IOException {
        for (var other : cluster.members()) {
            if (other != member) {
                cluster.networks().cut(member, other);
            }
        }
    }

    private void killAll() throws IOException, InterruptedException {
        for (var member : cluster.members()) {
            cluster.slot(member).kill();
        }
    }

    private void cutAllPower() throws IOException, InterruptedException {
        for (var member : cluster.members()) {
            cluster.process(member).pause();
        }
        for (var member : cluster.members()) {
            cluster.slot(member).cutPower();
        }
    }

    private void restartEach() throws Exception {
        for (var member : cluster.members()) {
            cluster.restart(member);
        }
    }

    /// Only if the others are a majority of the voters, as for a lost disk.
    private void rot(int member, String subdirectory) throws IOException, InterruptedException {
        if (cluster.canLoseADisk()) {
            cluster.slot(member).kill();
            print("  " + cluster.slot(member).flipABit(subdirectory, random));
        } else {
            print("  skipped: too few voters");
            done.merge("RottenFile skipped", 1, Integer::sum);
        }
    }

    private void fillDisk(int member, boolean isRestarted)
            throws IOException, InterruptedException {
        if (cluster.slot(member).usesRocksDb()) {
            print("  skipped: with RocksDB, a member may stop when its disk is full");
            done.merge("FullDisk skipped", 1, Integer::sum);
            return;
        }
        full.put(member, cluster.slot(member).fillDisk());
        workload.flood(true);
        if (isRestarted) {
            cluster.slot(member).kill();
            cluster.start(member);
        }
    }

    private void fillAllDisks() throws IOException, InterruptedException {
        for (var member : cluster.members()) {
            fillDisk(member, false);
        }
    }

    /// Gives the logs time to reach the end of their preallocated space. They may never do so: a
    /// member may be partitioned or paused, and NOSPACE may stop the puts first.
    private void awaitFullDisks() throws IOException, InterruptedException {
        var filled = full.size();
        for (var polls = FULL_DISK_POLLS; polls > 0 && !full.isEmpty(); polls--) {
            TimeUnit.MILLISECONDS.sleep(FULL_DISK_MILLIS);
            for (var each : Map.copyOf(full).entrySet()) {
                var slot = cluster.slot(each.getKey());
                if (slot.hasLoggedFullDisk(each.getValue())) {
                    full.remove(each.getKey());
                    done.merge("log out of space", 1, Integer::sum);
                } else if (slot.isUp()) {
                    var _ = slot.fillDisk();
                }
            }
        }
        if (filled > 0) {
            print(
                    "  the logs of %d of %d ran out of space"
                            .formatted(filled - full.size(), filled));
        }
        full.clear();
    }

    private void restartStorm(int first, int restarts) throws IOException, InterruptedException {
        var members = cluster.members().size();
        for (var i = 0; i < restarts; i++) {
            var member = (first - 1 + i) % members + 1;
            cluster.slot(member).kill();
            TimeUnit.MILLISECONDS.sleep(STORM_PAUSE_MILLIS);
            cluster.start(member);
        }
    }

    private void changeVoters(SortedSet<Integer> members) {
        var voters =
                members.stream()
                        .map(member -> MemberAddress.of(cluster.slot(member).id()))
                        .toList();
        change(
                "ChangeVoters",
                () -> cluster.admin().changeMembership(voters, OtherMembers.KEEP_AS_LEARNERS));
    }

    /// Only if the others are a majority of the voters. Otherwise the cluster itself would be lost.
    private void loseDisk(int member) throws IOException, InterruptedException {
        if (cluster.canLoseADisk()) {
            cluster.loseDisk(member);
        } else {
            print("  skipped: too few voters");
            done.merge("LoseDisk skipped", 1, Integer::sum);
        }
    }

    /// The change may fail because of other faults.
    private void change(String what, Runnable request) {
        try {
            request.run();
            print("  done");
        } catch (CallFailure failure) {
            print("  skipped: " + failure.reason());
            done.merge(what + " skipped", 1, Integer::sum);
        }
    }

    private int resolve(int member) {
        var chosen = member == Fault.LEADER ? cluster.leader().orElse(1) : member;
        print("  member " + chosen);
        return chosen;
    }

    private void print(String what) {
        System.out.printf("%7.1f s  %s%n", elapsed().toMillis() / 1_000.0, what);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private static void sleep(Duration time) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(time.toMillis());
    }
}
