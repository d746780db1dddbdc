package io.balsa.verification.mutation;

import io.balsa.simulator.Plan;
import io.balsa.simulator.WorkloadKind;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/// Plants a bug in the source of the server or the client, and lets the simulation search for it.
///
/// @param runner runs a seed, and returns its violation or an empty string
/// @param seeds in the order in which they are tried
record ServerBugs(Class<? extends LongFunction<String>> runner, List<Long> seeds) {
    /// Tries the seeds that have one of these workloads first, which saves most of the time.
    static ServerBugs likelyIn(WorkloadKind... kinds) {
        Comparator<Long> likelyFirst =
                Comparator.comparing(seed ->
                        Collections.disjoint(Plan.of(seed).workloads().keySet(), List.of(kinds)));
        return new ServerBugs(
                ServerSeeds.class, seedsOfABuild().stream().sorted(likelyFirst).toList());
    }

    static ServerBugs ofAutopilot() {
        return new ServerBugs(AutopilotSeeds.class, seedsOfABuild());
    }

    static ServerBugs ofBackup() {
        return new ServerBugs(BackupSeeds.class, seedsOfABuild());
    }

    private static List<Long> seedsOfABuild() {
        return LongStream.rangeClosed(1, ServerSeeds.IN_A_BUILD).boxed().toList();
    }

    /// Asserts that a seed violates `property` once the bug is planted.
    void assertFound(PlantedBug bug, Class<?> property) throws Exception {
        var patched = PatchedClassLoader.of(bug).loadClass(runner.getName());
        @SuppressWarnings("unchecked") // The copy implements it too.
        var simulation = (LongFunction<String>) patched.getConstructor().newInstance();
        var others = new TreeMap<Long, String>();
        for (long seed : seeds) {
            var violation = simulation.apply(seed);
            if (violation.startsWith(property.getSimpleName() + ":")) {
                System.out.printf("%s: found by seed %d: %s%n", bug, seed, violation);
                return;
            } else if (!violation.isEmpty()) {
                others.put(seed, violation.substring(0, violation.indexOf(':')));
            }
        }
        throw new AssertionError(
                "no seed violates %s although %s; other violations: %s"
                        .formatted(property.getSimpleName(), bug, others));
    }
}
