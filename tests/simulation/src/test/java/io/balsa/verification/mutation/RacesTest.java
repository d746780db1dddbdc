package io.balsa.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.verification.mutation.PlantedBug.Change;
import io.balsa.verification.race.RaceCheck;
import io.balsa.verification.race.RaceCheck.Scenario;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/// Runs each scenario of [RaceCheck] as it is, and some with a planted race, which it must find in
/// as many interleavings. `-Drace.interleavings` sets their number.
@Tag("nightly")
class RacesTest {
    private static final int INTERLEAVINGS = Integer.getInteger("race.interleavings", 1_000);

    static final Map<Scenario, PlantedBug> PLANTED =
            new EnumMap<>(
                    Map.of(
                            Scenario.INBOX,
                            PlantedBug.inNode(
                                    "a producer wakes the loop before it adds its request",
                                    "Inbox",
                                    new Change(
                                            "requestItems.add(timed(request));",
                                            "wake.run(); requestItems.add(timed(request));"),
                                    new Change(
                                            "!(request instanceof Item.Propose<R>)"
                                                    + " || !suppressesWakeUps.getAsBoolean()",
                                            "false")),
                            Scenario.DISK_WRITER,
                            PlantedBug.inNode(
                                    "a write looks for further jobs before it frees the lane",
                                    "DiskWriter",
                                    new Change(
                                            "current = null;\n"
                                                    + "        if (isAsynchronous"
                                                    + " && (isFull || !jobs.isEmpty())) {",
                                            "var hasJobs = !jobs.isEmpty(); current = null;"
                                                    + " if (isAsynchronous"
                                                    + " && (isFull || hasJobs)) {")),
                            Scenario.VALUE_CACHE,
                            PlantedBug.inStore(
                                    "a reader does not check that its bytes were still there",
                                    "files/ValueCache",
                                    new Change(
                                            "var isIntact = isIntact(position);",
                                            "var isIntact = true;")),
                            Scenario.WATCH_DELIVERY,
                            PlantedBug.inKernel(
                                    "the hub sleeps without a last look at the changes",
                                    "watch/WatchHub",
                                    new Change(
                                            "if (idle.hasWork()) {\n            lane.wake();",
                                            "if (false) {"))));

    @TempDir private Path directory;

    @ParameterizedTest
    @EnumSource
    void findsNoRace(Scenario scenario) throws Exception {
        assertThat(check(scenario)).isEmpty();
        assertThat(Files.readAllLines(output()))
                .filteredOn(RaceCheck.INTERLEAVING::equals)
                .as("the interleavings that were tried")
                .hasSizeGreaterThan(20);
    }

    static Set<Scenario> withAPlantedRace() {
        return PLANTED.keySet();
    }

    @ParameterizedTest
    @MethodSource("withAPlantedRace")
    void findsAPlantedRace(Scenario scenario) throws Exception {
        var race = PLANTED.get(scenario);
        var classes = PatchedClassLoader.compile(race.name(), Map.of(race.file(), race.source()));
        for (var patched : classes.entrySet()) {
            var file = directory.resolve(patched.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, patched.getValue());
        }

        assertThat(check(scenario))
                .as(race.name())
                .containsAnyOf("test has hung", "java.lang.AssertionError")
                .contains("The following interleaving leads to the error") // Not just a timeout.
                .doesNotContain("bug in Lincheck", "NullPointerException");
    }

    /// An interleaving with a whole store takes about a second.
    private static int interleavings(Scenario scenario) {
        var hasAStore = scenario == Scenario.READ_VIEW || scenario == Scenario.WATCH_DELIVERY;
        return hasAStore ? INTERLEAVINGS / 5 : INTERLEAVINGS;
    }

    private Path output() {
        return directory.resolve("output.txt");
    }

    /// Returns what the checker has printed, if it has failed.
    private String check(Scenario scenario) throws Exception {
        var output = output();
        var checker =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+EnableDynamicAgentLoading",
                                "--add-opens=java.base/java.util=ALL-UNNAMED",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                directory
                                        + File.pathSeparator
                                        + System.getProperty("java.class.path"),
                                RaceCheck.class.getName(),
                                scenario.name(),
                                "" + interleavings(scenario))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            return checker.waitFor() == 0 ? "" : "failed: " + Files.readString(output);
        } finally {
            checker.destroyForcibly();
        }
    }
}
