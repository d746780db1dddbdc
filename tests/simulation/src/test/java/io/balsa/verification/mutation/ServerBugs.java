package io.balsa.verification.mutation;

import java.util.TreeMap;
import java.util.function.LongFunction;

/// Plants a bug in the source of the server or the client, and lets the simulation search for it.
final class ServerBugs {
    private ServerBugs() {}

    /// Asserts that a seed of a normal build violates `property` once the bug is planted.
    static void assertFound(PlantedBug bug, Class<?> property) throws Exception {
        assertFound(bug, property, ServerSeeds.class);
    }

    /// @param runner runs a seed, and returns its violation or an empty string
    static void assertFound(
            PlantedBug bug, Class<?> property, Class<? extends LongFunction<String>> runner)
            throws Exception {
        var patched = PatchedClassLoader.of(bug).loadClass(runner.getName());
        @SuppressWarnings("unchecked") // The copy implements it too.
        var seeds = (LongFunction<String>) patched.getConstructor().newInstance();
        var others = new TreeMap<Long, String>();
        for (var seed = 1L; seed <= ServerSeeds.IN_A_BUILD; seed++) {
            var violation = seeds.apply(seed);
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
