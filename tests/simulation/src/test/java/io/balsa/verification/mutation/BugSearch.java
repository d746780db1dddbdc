package io.balsa.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.simulation.Report;
import io.balsa.raft.testkit.simulation.SeedRunner;
import io.balsa.raft.testkit.simulation.Seeds;
import io.balsa.raft.testkit.simulation.Simulation;
import io.balsa.raft.testkit.simulation.SystemUnderTest;
import io.balsa.simulator.Plan;
import io.balsa.simulator.ServerSimulation;
import io.balsa.simulator.fault.Incident;
import io.balsa.verification.host.HostSimulation;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// Plants a bug in the source, and lets a simulation search for it within a budget of seeds. No
/// seed is pinned, so a change that shifts the schedule needs no change here. If a search fails,
/// the simulation has become weaker: make the situation more likely, instead of raising the budget.
///
/// @param kinds the server's workloads or faults, of which a seed must have one to be worth running
public record BugSearch(Simulator simulator, List<String> kinds) {
    enum Simulator {
        GROUP(seed -> Simulation.run(seed, SystemUnderTest.registers()), 10_000),
        STATE_FILES(seed -> Simulation.run(seed, SystemUnderTest.registersInFiles()), 2_000),
        HOSTS(HostSimulation::run, 2_000),
        SERVER(seed -> ServerSimulation.run(Plan.of(seed)).summary(), 2_000),
        AUTOPILOT(seed -> ServerSimulation.run(Plan.ofAutopilot(seed)).summary(), 500),
        BACKUP(seed -> ServerSimulation.run(Plan.ofBackup(seed)).summary(), 500),
        RECOVERY(seed -> ServerSimulation.run(Plan.ofRecovery(seed)).summary(), 1_000);

        @SuppressWarnings("ImmutableEnumChecker") // It has no state.
        private final LongFunction<Report> simulation;

        private final int seedsMax;

        Simulator(LongFunction<Report> simulation, int seedsMax) {
            this.simulation = simulation;
            this.seedsMax = seedsMax;
        }
    }

    static BugSearch in(Simulator simulator) {
        return new BugSearch(simulator, List.of());
    }

    /// In the seeds of the server that have one of these workloads or faults.
    static BugSearch with(Enum<?>... kinds) {
        return new BugSearch(Simulator.SERVER, Stream.of(kinds).map(Enum::name).toList());
    }

    /// Asserts that a seed violates `property` once the bug is planted, and that the same seed
    /// violates nothing without it. So the bug is the cause, however long the search has taken.
    ///
    /// @param property empty for any
    void assertFound(PlantedBug bug, String property) throws Exception {
        var seed =
                searchIn(PatchedClassLoader.of(bug), property, Seeds.first(), simulator.seedsMax);
        assertThat(seed)
                .as("a seed among %d that violates '%s' if %s", simulator.seedsMax, property, bug)
                .isPresent();
        assertThat(searchIn(PatchedClassLoader.of(Map.of()), "", seed.getAsLong(), 1))
                .as("a violation without the bug")
                .isEmpty();
    }

    private OptionalLong searchIn(ClassLoader copy, String property, long first, int count)
            throws ReflectiveOperationException {
        return (OptionalLong)
                copy.loadClass(BugSearch.class.getName())
                        .getMethod(
                                "search",
                                String.class,
                                List.class,
                                String.class,
                                long.class,
                                int.class)
                        .invoke(null, simulator.name(), kinds, property, first, count);
    }

    /// Returns the first seed that violates `property`. Runs in a copy of Balsa, which shares only
    /// the JDK's types with its caller.
    public static OptionalLong search(
            String simulator, List<String> kinds, String property, long first, int count) {
        var search = new BugSearch(Simulator.valueOf(simulator), kinds);
        var runner = new SeedRunner(seed -> search.run(seed, property), first);
        runner.run(seeds -> seeds < count);
        var failure = runner.failure();
        if (failure == null) {
            System.out.printf("Other violations in %d seeds:%n%s", count, runner.coverage());
            return OptionalLong.empty();
        }
        System.out.printf("Seed %d: %s%n", failure.seed(), failure.violation());
        return OptionalLong.of(failure.seed());
    }

    private boolean hasAKind(Plan plan) {
        var faults = plan.incidents().stream().map(Incident::kind);
        return Stream.concat(plan.workloads().keySet().stream(), faults)
                .anyMatch(kind -> kinds.contains(kind.name()));
    }

    /// The report of a seed that does not find the bug only counts the other violations.
    private Report run(long seed, String property) {
        var others = new Coverage();
        if (kinds.isEmpty() || hasAKind(Plan.of(seed))) {
            var report = simulator.simulation.apply(seed);
            var violation = report.violation();
            if (violation != null
                    && (property.isEmpty() || violation.property().equals(property))) {
                return report;
            } else if (violation != null) {
                others.count(violation.property());
            }
        }
        return new Report(seed, 0, others, null, "");
    }
}
