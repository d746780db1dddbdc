package io.balsa.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Follows the tutorial in docs/embed/guide.md.
class CounterIT {
    private static final int LINES_MAX = 99;
    private static final int ENDED_BY_SIGTERM = 128 + 15;

    @TempDir private Path directory;

    private final List<CounterProcess> processes = new ArrayList<>();

    @AfterEach
    void killAll() {
        processes.forEach(CounterProcess::close);
    }

    @Test
    void continuesWithTwoOfThreeProcessesAndForgetsNothing() throws Exception {
        var members = FreePorts.members(3);
        for (var id = 1; id <= 3; id++) {
            processes.add(CounterProcess.start(id, members, directory.resolve("data-" + id)));
        }
        awaitResponse(processes.get(0), "0");
        assertThat(processes.get(0).type("5")).isEqualTo("5");
        awaitResponse(processes.get(1), "5");
        awaitResponse(processes.get(2), "5");

        processes.get(0).kill();
        awaitResponse(processes.get(1), "5");
        assertThat(processes.get(1).type("7")).isEqualTo("12");
        awaitResponse(processes.get(2), "12");

        processes.set(0, CounterProcess.start(1, members, directory.resolve("data-1")));
        awaitResponse(processes.get(0), "12");
        assertThat(processes.get(0).type("what?")).startsWith("enter a number to add");
        assertThat(processes.get(0).end()).isZero();
        assertThat(processes.get(1).terminate()).isEqualTo(ENDED_BY_SIGTERM);
    }

    @Test
    void isShort() throws IOException {
        var lines = 0L;
        try (var files = Files.walk(Path.of("src/main/java/io/balsa/examples/counter"))) {
            for (var file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                lines += Files.readAllLines(file).size();
            }
        }

        assertThat(lines).isPositive().isLessThanOrEqualTo(LINES_MAX);
    }

    /// Reads until there is a leader.
    private static void awaitResponse(CounterProcess process, String response) {
        var last = new String[] {""};
        Polling.until(
                response,
                () -> {
                    try {
                        last[0] = process.type("");
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                    return !last[0].startsWith("request failed");
                });
        assertThat(last[0]).isEqualTo(response);
    }
}
