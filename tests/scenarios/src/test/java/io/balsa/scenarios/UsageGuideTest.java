package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.scenarios.MemberHttpClient.State;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Types the commands of the usage guide, and waits after each for what the guide shows below it.
/// The members are those of the guide's demo, at other ports.
///
/// The guide in Chinese has the same commands, which `DocumentsTest` checks.
@Order(1) // The longest: begun last, it would run alone in the end.
@TestInstance(Lifecycle.PER_CLASS)
class UsageGuideTest {
    private static final Path GUIDE = Path.of("../..", "docs", "use", "usage-guide.md");

    /// What a command prints is indented further than the command.
    private static final Pattern CODE = Pattern.compile(" {4}( {4})?(.+)");

    private static final Pattern TOKEN = Pattern.compile("(?m)^(?!balsa: ).*fencing token (\\d+)$");

    /// A program of the client's page, and what it prints.
    private static final Pattern PROGRAM =
            Pattern.compile("(?s)```java\n(.*?)```\n\n```text\n(.*?)```");

    private final List<Integer> ports = FreePorts.choose(6);
    private Path folder;
    private ShellSession demo;

    /// @param printed the lines that the commands print, and those before them in the background
    private record Step(List<String> commands, List<Pattern> printed) {}

    @BeforeAll
    void startTheDemo(@TempDir Path folder) throws Exception {
        this.folder = folder;
        MemberCommand.writeLauncher(folder.resolve("balsa"), ourMembers());
        demo = new ShellSession(folder, folder.resolve("demo.txt"));
        var start = steps("Three members on this machine").getFirst().commands.getFirst();
        demo.type(List.of(start + " &"), List.of(Pattern.compile("Ctrl-C stops all members\\.")));
    }

    @AfterAll
    void stopTheDemo() {
        demo.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Service discovery",
                "Configuration that reloads",
                "A lock with a fencing token",
                "A leader"
            })
    void survivesItsFault(String use) throws Exception {
        awaitAllMembers();
        try (var shell = new ShellSession(folder, folder.resolve(use + ".txt"))) {
            for (var step : steps(use)) {
                shell.type(step.commands, step.printed);
            }
            shell.type(List.of("echo the end"), List.of(Pattern.compile("the end")));

            assertThat(tokens(shell.output())).isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void theProgramsOfTheJavaClientPrintWhatItsPageShows() throws Exception {
        awaitAllMembers();
        var page = Files.readString(GUIDE.resolveSibling("client.md"));
        var programs = PROGRAM.matcher(page).results().toList();
        assertThat(programs).hasSize(3);
        for (var program : programs) {
            var file = Files.writeString(folder.resolve("Program.java"), program.group(1));
            var words = MemberCommand.words();
            var command = new ArrayList<>(words.subList(0, words.size() - 1));
            command.add(file.toString());
            command.addAll(List.of(endpoints().split(",")));

            var process = new ProcessBuilder(command).redirectErrorStream(true).start();

            assertThat(process.inputReader(UTF_8).lines())
                    .containsExactlyElementsOf(program.group(2).lines().toList());
        }
    }

    /// The demo restarts those that were killed. A reader takes longer than that.
    private void awaitAllMembers() throws Exception {
        try (var http = MemberHttpClient.newClient()) {
            for (var port : ports.subList(0, 3)) {
                var member = new MemberHttpClient(http, port);
                Polling.untilTrue(
                        "the member at port %d follows a leader".formatted(port),
                        () -> member.state().map(State::leader).orElse(0L) != 0);
            }
        }
    }

    /// The fencing tokens that holders got, in their order.
    private static List<Long> tokens(String output) {
        return TOKEN.matcher(output).results().map(it -> Long.valueOf(it.group(1))).toList();
    }

    /// What the launcher does before it starts `balsa`: it adds the ports of these members, and
    /// time for a busy machine.
    private String ourMembers() {
        var clients = ports.subList(0, 3).stream().map(String::valueOf);
        var peers = ports.subList(3, 6).stream().map(String::valueOf);
        return """
        client='--timeout 60s --endpoints %s'
        case $1 in
          demo) set -- "$@" --client-ports %s --peer-ports %s ;;
          lock | elect) name=$1; shift; set -- "$name" --ttl 15s $client "$@" ;;
          lease | cluster) family=$1 name=$2; shift 2; set -- "$family" "$name" $client "$@" ;;
          *) name=$1; shift; set -- "$name" $client "$@" ;;
        esac
        """
                .formatted(endpoints(), clients.collect(joining(",")), peers.collect(joining(",")));
    }

    private String endpoints() {
        return ports.subList(0, 3).stream().map(port -> "127.0.0.1:" + port).collect(joining(","));
    }

    private static List<Step> steps(String heading) throws IOException {
        var steps = new ArrayList<Step>();
        var commands = new ArrayList<String>();
        var printed = new ArrayList<Pattern>();
        for (var line : section(heading)) {
            var code = CODE.matcher(line);
            if (!code.matches()) {
                continue;
            }
            if (code.group(1) != null) {
                printed.add(pattern(code.group(2)));
                continue;
            }
            if (!printed.isEmpty()) {
                steps.add(new Step(List.copyOf(commands), List.copyOf(printed)));
                commands.clear();
                printed.clear();
            }
            commands.add(code.group(2));
        }
        steps.add(new Step(commands, printed));
        return steps;
    }

    private static List<String> section(String heading) throws IOException {
        var lines = Files.readAllLines(GUIDE);
        var start = lines.stream().filter(line -> line.matches("#+ " + heading)).findFirst();
        assertThat(start).as(heading).isPresent();
        return lines.stream()
                .skip(lines.indexOf(start.orElseThrow()) + 1)
                .takeWhile(line -> !line.startsWith("#"))
                .toList();
    }

    /// In the guide, `…` is text that differs each time, and blanks stand for a tab.
    private static Pattern pattern(String line) {
        return Pattern.compile(
                Stream.of(line.split("…", -1))
                        .map(part ->
                                Stream.of(part.split(" +", -1))
                                        .map(Pattern::quote)
                                        .collect(joining("\\s+")))
                        .collect(joining(".*")));
    }
}
