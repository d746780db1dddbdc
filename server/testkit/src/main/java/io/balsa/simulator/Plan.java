package io.balsa.simulator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.testkit.fault.Fault;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.simulator.fault.Incident;
import io.balsa.simulator.world.Choice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// What a simulation does. A seed draws one, and a failing one can be shrunk.
///
/// Each seed picks a few kinds of workloads and faults, and leaves the others out. Runs that differ
/// in kind reach more states than runs that all have a little of everything (Groce et al., "Swarm
/// Testing", ISSTA 2012).
///
/// @param seed decides the settings, the hardware and all timing
/// @param members the number of initial members
/// @param faultyNanos the duration of the first phase, after which the faults end
/// @param workloads the number of clients of each workload
public record Plan(
        long seed,
        int members,
        long faultyNanos,
        SortedMap<WorkloadKind, Integer> workloads,
        List<Incident> incidents) {
    private static final long FAULTY_NANOS_MIN = MILLISECONDS.toNanos(1_500);
    private static final Delay MORE_FAULTY_TIME = new Delay(0, MILLISECONDS.toNanos(2_000));
    private static final Delay SHORT_OUTAGE = new Delay(0, MILLISECONDS.toNanos(400));
    private static final Delay LONG_OUTAGE = new Delay(0, MILLISECONDS.toNanos(2_000));

    private static final int AUTOPILOT_SLOWDOWN = 4;
    private static final int BACKUP_SLOWDOWN = 4;

    public Plan {
        workloads = Collections.unmodifiableSortedMap(new TreeMap<>(workloads));
        incidents = List.copyOf(incidents);
    }

    /// The plan of a seed.
    public static Plan of(long seed) {
        var random = new SplittableRandom(seed);
        var members =
                switch (random.nextInt(20)) {
                    case 0 -> 1;
                    case 1 -> 2;
                    case 2 -> 4;
                    case 3, 4 -> 5;
                    default -> 3;
                };
        var faultyNanos = FAULTY_NANOS_MIN + MORE_FAULTY_TIME.draw(random);
        var incidents = drawIncidents(random.split(), faultyNanos, 1);
        return new Plan(seed, members, faultyNanos, drawWorkloads(random), incidents);
    }

    /// The plan of a seed for a cluster that runs itself. It is longer, and has fewer faults per
    /// second, because replacing a member takes seconds.
    public static Plan ofAutopilot(long seed) {
        var random = new SplittableRandom(seed);
        var members = Choice.any(List.of(1, 2, 3, 3, 3, 3, 3, 3, 5, 5), random);
        var faultyNanos = AUTOPILOT_SLOWDOWN * (FAULTY_NANOS_MIN + MORE_FAULTY_TIME.draw(random));
        var workloads = new TreeMap<WorkloadKind, Integer>();
        workloads.put(WorkloadKind.AUTOPILOT, random.nextInt(1, 4));
        workloads.put(WorkloadKind.KEYS, 1);
        var incidents = drawIncidents(random.split(), faultyNanos, AUTOPILOT_SLOWDOWN);
        return new Plan(seed, members, faultyNanos, workloads, incidents);
    }

    /// The plan of a seed for a cluster with a continuous backup. It lasts for a dozen uploads.
    public static Plan ofBackup(long seed) {
        var random = new SplittableRandom(seed);
        var members = Choice.any(List.of(1, 3, 3, 3, 3, 5), random);
        var faultyNanos = BACKUP_SLOWDOWN * (FAULTY_NANOS_MIN + MORE_FAULTY_TIME.draw(random));
        var workloads = new TreeMap<WorkloadKind, Integer>();
        workloads.put(WorkloadKind.CONTINUOUS_BACKUP, 1);
        workloads.put(WorkloadKind.KEYS, 1);
        for (var kind : List.of(WorkloadKind.COMPACTION, WorkloadKind.LEASES, WorkloadKind.USERS)) {
            if (random.nextInt(3) == 0) {
                workloads.put(kind, 1);
            }
        }
        var incidents = drawIncidents(random.split(), faultyNanos, BACKUP_SLOWDOWN / 2);
        return new Plan(seed, members, faultyNanos, workloads, incidents);
    }

    /// The plan of a seed in which all members are damaged at once, after faults that leave their
    /// disks intact.
    public static Plan ofRecovery(long seed) {
        var random = new SplittableRandom(seed);
        var members = Choice.any(List.of(1, 2, 3, 3, 3, 3, 3, 3, 3, 5), random);
        var incidents = drawIncidents(random.split(), FAULTY_NANOS_MIN, 1);
        var harmless = List.of(Fault.CRASH, Fault.KILL, Fault.PARTITION, Fault.PAUSE);
        incidents.removeIf(incident -> harmless.stream().noneMatch(incident.kind()::equals));
        var workloads = new TreeMap<>(Map.of(WorkloadKind.RECOVERY, 1));
        return new Plan(seed, members, FAULTY_NANOS_MIN, workloads, incidents);
    }

    private static SortedMap<WorkloadKind, Integer> drawWorkloads(SplittableRandom random) {
        var kinds = new ArrayList<>(List.of(WorkloadKind.values()));
        kinds.removeAll(
                List.of(
                        WorkloadKind.AUTOPILOT,
                        WorkloadKind.CONTINUOUS_BACKUP,
                        WorkloadKind.RECOVERY));
        var workloads = new TreeMap<WorkloadKind, Integer>();
        for (var count = random.nextInt(2, 6); count > 0; count--) {
            workloads.put(kinds.get(random.nextInt(kinds.size())), random.nextInt(1, 5));
        }
        if (workloads.containsKey(WorkloadKind.BACKUPS) && random.nextBoolean()) {
            // Otherwise too few runs have a removed member to request a backup from.
            workloads.putIfAbsent(WorkloadKind.MEMBERSHIP, 1);
        }
        return workloads;
    }

    private static List<Incident> drawIncidents(
            SplittableRandom random, long faultyNanos, int slowdown) {
        var all = Incident.KINDS;
        var kinds = random.ints(random.nextInt(1, 7), 0, all.size()).toArray();
        var pause = new Delay(0, slowdown * MILLISECONDS.toNanos(random.nextLong(200, 1_000)));
        var incidents = new ArrayList<Incident>();
        for (var at = pause.draw(random); at < faultyNanos; at += pause.draw(random)) {
            var outage = random.nextInt(4) == 0 ? LONG_OUTAGE : SHORT_OUTAGE;
            var kind = all.get(kinds[random.nextInt(kinds.length)]);
            incidents.add(new Incident(kind, at, outage.draw(random), random.nextLong()));
        }
        return incidents;
    }

    Plan withSeed(long other) {
        return new Plan(other, members, faultyNanos, workloads, incidents);
    }

    /// The same plan for a cluster of another size.
    public Plan withMembers(int count) {
        return new Plan(seed, count, faultyNanos, workloads, incidents);
    }

    Plan withIncidents(List<Incident> others) {
        return new Plan(seed, members, faultyNanos, workloads, others);
    }

    /// @param clients 0 leaves the workload out
    Plan withClients(WorkloadKind kind, int clients) {
        var changed = new TreeMap<>(workloads);
        changed.put(kind, clients);
        changed.remove(kind, 0);
        return new Plan(seed, members, faultyNanos, changed, incidents);
    }

    @Override
    public String toString() {
        var kinds = incidents.stream().map(Incident::kind).toList();
        return "Members: %d. Clients by workload: %s. Faults: %s."
                .formatted(members, workloads, kinds.isEmpty() ? "none" : kinds);
    }

    /// Whether its members find their cluster by themselves.
    public boolean isOfAutopilot() {
        return workloads.containsKey(WorkloadKind.AUTOPILOT);
    }

    boolean isOfRecovery() {
        return workloads.containsKey(WorkloadKind.RECOVERY);
    }

    boolean has(Fault kind) {
        return incidents.stream().anyMatch(incident -> incident.kind() == kind);
    }
}
