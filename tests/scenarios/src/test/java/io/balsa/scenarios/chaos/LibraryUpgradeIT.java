package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.scenarios.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A group of the library is upgraded from the last release to this build, member by member and
/// under load. `tests/releases/upgrade.sh` builds the release, whose launcher is `upgrade.from`.
@Tag("nightly")
class LibraryUpgradeIT {
    private static final String LAUNCHER = System.getProperty("upgrade.from", "");
    private static final String NEW = System.getProperty("java.class.path");
    private static final List<Integer> IDS = List.of(1, 2, 3);

    /// Enough for snapshots, and for a member that restarts to need one.
    private static final int RESULTS_PER_STEP = 500;

    @TempDir private Path directory;
    private final Map<Integer, Process> processes = new TreeMap<>();
    private String members = "";

    @AfterEach
    void stop() {
        processes.values().forEach(Process::destroyForcibly);
    }

    @Test
    void goesBackUntilAllMembersAreUpgradedAndLosesNothing() throws Exception {
        assumeFalse(LAUNCHER.isEmpty(), "tests/releases/upgrade.sh runs this test");
        var own =
                Path.of(
                        CountingMember.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI());
        var old = own + File.pathSeparator + Path.of(LAUNCHER, "../../lib").normalize() + "/*";
        members = FreePorts.members(IDS.size());
        for (var id : IDS) {
            start(id, old);
        }
        awaitResults();

        for (var classPath : List.of(NEW, old, NEW)) {
            for (var id : IDS.subList(0, 2)) {
                start(id, classPath);
                awaitResults();
            }
        }
        assertThat(IDS).allMatch(id -> format(id).contains("version = 1"));

        start(3, NEW);
        awaitResults();
        Polling.untilTrue(
                "the new format",
                () -> IDS.stream().noneMatch(id -> format(id).contains("version = 1")));

        start(1, old);
        assertThat(processes.get(1).waitFor()).isNotZero();
        assertThat(output(1)).anyMatch(line -> line.contains("has format version"));
        start(1, NEW);
        awaitResults();

        var results = IDS.stream().flatMap(id -> results(id).stream()).toList();
        assertThat(new HashSet<>(results))
                .as("a lost increment would repeat a result")
                .hasSameSizeAs(results);
    }

    private void start(int id, String classPath) throws IOException, InterruptedException {
        var earlier = processes.get(id);
        if (earlier != null) {
            earlier.destroy();
            earlier.waitFor();
        }
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command =
                List.of(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        CountingMember.class.getName(),
                        "" + id,
                        members,
                        "" + directory.resolve("" + id));
        var output = ProcessBuilder.Redirect.appendTo(directory.resolve(id + ".out").toFile());
        processes.put(
                id,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output)
                        .start());
    }

    private void awaitResults() throws Exception {
        for (var id : IDS) {
            var before = results(id).size();
            Polling.untilTrue(
                    "results of member " + id,
                    () -> results(id).size() > before + RESULTS_PER_STEP / IDS.size());
        }
    }

    /// Without the last line, which may be incomplete.
    private List<String> results(int id) {
        var lines = output(id);
        return lines.stream()
                .limit(Math.max(0, lines.size() - 1))
                .filter(line -> line.startsWith(CountingMember.RESULT))
                .toList();
    }

    private List<String> output(int id) {
        return read(directory.resolve(id + ".out")).lines().toList();
    }

    private String format(int id) {
        return read(directory.resolve(id + "/FORMAT"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
