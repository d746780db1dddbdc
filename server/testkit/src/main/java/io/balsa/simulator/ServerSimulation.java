package io.balsa.simulator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.testkit.fault.Fault;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.Fingerprint;
import io.balsa.raft.testkit.world.ProcessingDelays;
import io.balsa.simulator.cluster.ClusterSettings;
import io.balsa.simulator.cluster.Hardware;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.fault.ClusterFaults;
import io.balsa.simulator.property.BudgetsReturnToZero;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.property.NoInternalErrors;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.property.access.ChangesAreAudited;
import io.balsa.simulator.property.storage.DamageIsRepaired;
import io.balsa.simulator.property.storage.FilesSurviveCrashes;
import io.balsa.simulator.property.storage.NoDamageIsServed;
import io.balsa.simulator.property.storage.OnlyCompactionRemovesHistory;
import io.balsa.simulator.property.storage.SizesAgree;
import io.balsa.simulator.property.storage.SlowDisksAreInvisible;
import io.balsa.simulator.property.storage.SlowReadersKeepTheirValues;
import io.balsa.simulator.property.storage.SpaceIsReclaimed;
import io.balsa.simulator.property.storage.ValuesStayReadable;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.simulator.workload.storage.StorageWorkload;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/// Runs one [Plan]: real members and clients under faults, then without faults until every client
/// is served, then the final checks. The same plan always gives exactly the same run.
public final class ServerSimulation {
    /// Within what `internal.clock_drift_max` allows by default.
    private static final double CLOCK_DRIFT = 0.004;

    /// How many members may join in one run.
    private static final int JOINERS_MAX = 3;

    private static final int SEGMENT_BYTES = 4 << 10;

    /// Waiting for the cleaning takes another virtual second, so only one run in this many does.
    private static final int RUNS_PER_CLEANUP = 3;

    private static final int RUNS_PER_SLOW_DISK = 3;
    private static final int RUNS_PER_SLOW_READER = 30;

    private final Plan plan;
    private final World world;
    private final SimulatedCluster cluster;
    private final ClusterFaults faults;
    private final ClusterSettings settings;
    private final List<Property> properties = new ArrayList<>();
    private final List<Workload> workloads = new ArrayList<>();

    private ServerSimulation(Plan plan, World world) {
        var random = new SplittableRandom(~plan.seed());
        this.plan = plan;
        this.world = world;
        this.cluster = new SimulatedCluster(world, random.split(), drawConditions(random));
        cluster.tune(tuning -> tuning.withCompactionPeriodNanos(MILLISECONDS.toNanos(100)));
        this.faults = new ClusterFaults(cluster);
        var hasLeaseReads = random.nextInt(4) == 0 && !plan.has(Fault.BAD_CLOCK);
        var joiners =
                plan.workloads().keySet().stream().anyMatch(WorkloadKind::addsMembers)
                        ? JOINERS_MAX
                        : 0;
        this.settings =
                new ClusterSettings(
                        plan.seed(),
                        plan.members(),
                        plan.members() + joiners,
                        hasLeaseReads,
                        new TreeMap<>());
        cluster.limitRecentChanges(settings::recentChangesMax);
        if (random.nextBoolean()) {
            cluster.clientNetwork().setWindowBytes(random.nextInt(1, 500));
        }
    }

    /// Runs a plan.
    public static SeedReport run(Plan plan) {
        return run(plan, false);
    }

    /// Runs a plan, and tells its story.
    public static SeedReport narrate(Plan plan) {
        return run(plan, true);
    }

    private static SeedReport run(Plan plan, boolean isNarrated) {
        try (var world = new World(isNarrated)) {
            var simulation = new ServerSimulation(plan, world);
            try {
                if (isNarrated) {
                    simulation.narrateCallsAndLeaders();
                }
                simulation.runAllPhases();
            } catch (RuntimeException | Error failure) {
                world.fail(failure);
            }
            world.coverage().add("simulated milliseconds", NANOSECONDS.toMillis(world.now()));
            var digest = Fingerprint.mix(world.now(), simulation.cluster.peerDigest());
            return new SeedReport(
                    plan,
                    digest,
                    world.now(),
                    world.coverage(),
                    world.violation(),
                    world.story().text());
        }
    }

    private static Hardware drawConditions(SplittableRandom random) {
        return new Hardware(
                new Delay(random.nextLong(50_000, 1_000_000), random.nextLong(50_000, 5_000_000)),
                new ProcessingDelays(
                        new Delay(1_000, random.nextLong(1_000, 500_000)),
                        new Delay(10_000, random.nextLong(10_000, 3_000_000))),
                CLOCK_DRIFT,
                SEGMENT_BYTES);
    }

    private void narrateCallsAndLeaders() {
        cluster.clientNetwork().observe(call -> new CallNarrator(cluster, call));
        var last = new AtomicReference<>("");
        world.afterEachEvent(() -> {
            var leader = cluster.leader();
            var line =
                    leader == null ? last.get() : leader + " leads term " + leader.state().term();
            if (!line.equals(last.getAndSet(line))) {
                world.narrate(() -> line);
            }
        });
    }

    private void runAllPhases() {
        properties.add(NoInternalErrors.of(cluster));
        if (!plan.isOfRecovery()) { // These compare with the ledger, which knows only one history.
            properties.add(NoDamageIsServed.of(cluster));
            properties.add(new ChangesAreAudited(cluster));
        }
        if (plan.workloads().containsKey(WorkloadKind.USERS)) {
            cluster.setAdminToken(WorkloadContext.ADMIN_TOKEN); // All workloads need to know.
        }
        plan.workloads().forEach(this::addWorkload);
        if (!plan.isOfRecovery()) {
            properties.add(new BudgetsReturnToZero(cluster));
        }
        if (!plan.isOfAutopilot() && !plan.isOfRecovery()) {
            addStorage();
        }
        if (!plan.isOfAutopilot()) {
            for (var id = 1; id <= plan.members(); id++) {
                cluster.add(settings.of(id, 0));
            }
        }
        cluster.members().forEach(SimulatedServer::start);
        workloads.forEach(Workload::start);
        plan.incidents().forEach(faults::schedule);
        world.runFor(plan.faultyNanos());

        world.narrate(() -> "the faults end");
        faults.end();
        workloads.forEach(Workload::finish);
        new EveryoneIsServed(cluster)
                .await(() -> workloads.stream().flatMap(each -> each.pending().stream()).toList());
        world.count("property EveryoneIsServed");
        for (var property : properties) {
            property.check();
            world.count("property " + property.getClass().getSimpleName());
        }
    }

    private void addWorkload(WorkloadKind kind, int clients) {
        workloads.add(kind.create(context(kind.name(), clients)));
        world.count("workload " + kind);
    }

    /// The order matters: history is read once it is repaired, and before it is compacted.
    private void addStorage() {
        var context = context("storage", 1);
        workloads.add(new StorageWorkload(context));
        properties.add(new SizesAgree(world, cluster.ledger()));
        properties.add(FilesSurviveCrashes.of(cluster));
        properties.add(new DamageIsRepaired(cluster));
        properties.add(new OnlyCompactionRemovesHistory(cluster));
        if (context.oneIn(RUNS_PER_SLOW_DISK)) {
            properties.add(new SlowDisksAreInvisible(cluster, context.random()));
        }
        if (context.oneIn(RUNS_PER_SLOW_READER)) {
            properties.add(new SlowReadersKeepTheirValues(cluster));
        }
        if (context.oneIn(RUNS_PER_CLEANUP)) {
            properties.add(new SpaceIsReclaimed(cluster));
        }
        properties.add(ValuesStayReadable.of(cluster));
    }

    private WorkloadContext context(String name, int clients) {
        var random = new SplittableRandom(Fingerprint.mix(plan.seed(), name.hashCode()));
        return new WorkloadContext(cluster, faults, random, clients, settings, properties::add);
    }
}
