package io.balsa.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.scenarios.MemberCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs the Java programs of the client's pages. Each is followed by a block with its output.
@Tag("nightly")
class ClientProgramsIT {
    private static final List<String> PAGES =
            List.of(
                    "client.md",
                    "recipes/lock.md",
                    "recipes/read-write-lock.md",
                    "recipes/semaphore.md",
                    "recipes/election.md",
                    "recipes/discovery.md",
                    "recipes/configuration.md",
                    "recipes/cache.md",
                    "recipes/barrier.md",
                    "recipes/counter.md",
                    "recipes/lease.md");
    private static final String ENDPOINTS = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";

    @Test
    void printWhatThePageShows(@TempDir Path directory) throws Exception {
        var blocks =
                PAGES.stream()
                        .flatMap(page -> new Page("docs/use/" + page).blocks().stream())
                        .toList();
        var programs =
                blocks.stream()
                        .filter(block -> block.marker().equals("tested-by: ClientProgramsIT"))
                        .toList();
        assertThat(programs).isNotEmpty();
        try (var shell = new ShellSession(directory)) {
            shell.run("start_demo", List.of());
            for (var program : programs) {
                var file = Files.writeString(directory.resolve("Program.java"), program.content());
                var shown = blocks.get(blocks.indexOf(program) + 1).content();

                assertThat(run(file, shell.withFreePorts(ENDPOINTS)))
                        .containsExactlyElementsOf(shown.lines().toList());
            }
        }
    }

    private static List<String> run(Path program, String endpoints) throws IOException {
        var words = MemberCommand.words();
        var command = new ArrayList<>(words.subList(0, words.size() - 1));
        command.add(program.toString());
        command.addAll(List.of(endpoints.split(",")));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return process.inputReader(UTF_8).lines().toList();
    }
}
