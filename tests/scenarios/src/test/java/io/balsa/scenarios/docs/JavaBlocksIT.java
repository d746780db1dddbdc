package io.balsa.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.Polling;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/// Runs the Java blocks of all pages as printed, against one cluster of three members. Only
/// addresses are replaced. If a `text` block follows, it is the exact output.
@Isolated // It replaces System.out.
class JavaBlocksIT {
    /// JUnit's timeouts do not apply to dynamic tests.
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final String THREE_PROCESSES = "three-processes";
    private static final Pattern CLASS = Pattern.compile("(?m)^class (\\w+)");
    private static final Pattern COUNTER_OUTPUT = Pattern.compile("(?m)^(\\d+) (\\d+)\n");

    private static final List<String> CLIENT_ADDRESSES =
            List.of("127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379");
    private static final List<String> PEER_ADDRESSES = List.of("a:7000", "b:7000", "c:7000");

    /// Surrounds a block that consists of statements, with what their pages take as given.
    @SuppressWarnings("InlineFormatString") // Too long for that.
    private static final String FRAGMENT =
            """
            import module java.base;
            import io.balsa.client.BalsaClient;
            import io.balsa.raft.*;

            class Fragment {
                static final long id = Long.getLong("id", 0);

                static void backUp(long fencingToken) {
                    assert fencingToken > 0;
                }

                public static void main(String[] members) throws Exception {
            %s
                }
            }
            """;

    @RegisterExtension private final Cluster cluster = new Cluster();

    /// @param output null if the page shows none
    private record Program(Page page, Page.Block block, String name, @Nullable String output) {
        String source() {
            var code = block.content();
            return "package %s;%n%s"
                    .formatted(name, CLASS.matcher(code).find() ? code : FRAGMENT.formatted(code));
        }

        String mainClass() {
            return name
                    + "."
                    + CLASS.matcher(source()).results().findFirst().orElseThrow().group(1);
        }
    }

    @TestFactory
    Stream<DynamicTest> runAsPrinted() throws Exception {
        var programs = programs();
        assertThat(programs).anyMatch(program -> program.block.marker().equals(THREE_PROCESSES));
        cluster.start(3, _ -> {});
        compile(programs);
        cluster.awaitLeader();

        return programs.stream()
                .map(program ->
                        dynamicTest(
                                program.page + ": " + program.mainClass(),
                                () -> assertTimeoutPreemptively(TIMEOUT, () -> run(program))));
    }

    private static List<Program> programs() throws IOException {
        var programs = new ArrayList<Program>();
        for (var page : Page.all()) {
            var blocks = page.blocks();
            for (var i = 0; i < blocks.size(); i++) {
                var block = blocks.get(i);
                if (block.language().equals("java")
                        && List.of("", THREE_PROCESSES).contains(block.marker())) {
                    var hasOutput =
                            i + 1 < blocks.size() && blocks.get(i + 1).language().equals("text");
                    var output = hasOutput ? blocks.get(i + 1).content() : null;
                    programs.add(new Program(page, block, "block" + programs.size(), output));
                }
            }
        }
        return programs;
    }

    private void compile(List<Program> programs) throws IOException {
        var arguments = new ArrayList<>(List.of("-proc:none", "-d", classes().toString()));
        arguments.addAll(List.of("-classpath", System.getProperty("java.class.path")));
        for (var program : programs) {
            var source = program.source();
            for (var i = 0; i < 3; i++) {
                source =
                        source.replace(
                                CLIENT_ADDRESSES.get(i), cluster.member(i + 1).clientAddress());
                if (source.contains(PEER_ADDRESSES.get(i))) {
                    source = source.replace(PEER_ADDRESSES.get(i), "127.0.0.1:" + FreePorts.one());
                }
            }
            var file = cluster.directory().resolve(program.name + ".java");
            arguments.add(Files.writeString(file, source).toString());
        }
        var errors = new ByteArrayOutputStream();
        var exitCode =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, errors, arguments.toArray(String[]::new));
        assertThat(exitCode).as(errors.toString(UTF_8)).isZero();
    }

    private Path classes() {
        return cluster.directory().resolve("classes");
    }

    private void run(Program program) throws Exception {
        if (program.block.marker().equals(THREE_PROCESSES)) {
            runTheCounter(program);
            return;
        }
        var output = runInThisProcess(program);
        if (program.output != null) {
            assertThat(output).isEqualTo(program.output);
        }
    }

    /// Passes the members' client addresses as arguments, and returns the output.
    private String runInThisProcess(Program program) throws Exception {
        Object arguments =
                cluster.members().stream().map(MemberProcess::clientAddress).toArray(String[]::new);
        var output = new ByteArrayOutputStream();
        var original = System.out;
        try (var loader = new URLClassLoader(new URL[] {classes().toUri().toURL()})) {
            var main = loader.loadClass(program.mainClass()).getMethod("main", String[].class);
            main.setAccessible(true);
            var run = new FutureTask<>(() -> main.invoke(null, arguments));
            System.setOut(new PrintStream(output, true, UTF_8));
            Thread.ofPlatform().daemon().start(run);
            run.get(Polling.TIMEOUT.toSeconds(), SECONDS);
        } finally {
            System.setOut(original);
        }
        return output.toString(UTF_8);
    }

    /// Each process adds 5, prints its sum and the latest one, and stays a member for the others.
    private void runTheCounter(Program program) throws Exception {
        var runs = List.of(start(program, 1), start(program, 2), start(program, 3));
        var sums = new ArrayList<Long>();
        for (var run : runs) {
            var printed =
                    Polling.until(
                            "the process has printed its sum",
                            () -> {
                                assertThat(run.process.isAlive()).as(run.errors()).isTrue();
                                return COUNTER_OUTPUT.matcher(run.output()).results().findFirst();
                            });
            var sum = Long.parseLong(printed.group(1));
            assertThat(Long.parseLong(printed.group(2))).isBetween(sum, 15L);
            sums.add(sum);
        }

        assertThat(sums).containsExactlyInAnyOrder(5L, 10L, 15L);
        assertThat(runs).allMatch(run -> run.process.isAlive());
        runs.forEach(Run::close);
    }

    /// Starts a program as a process, in an empty directory.
    private Run start(Program program, int id) throws IOException {
        var home = Files.createDirectory(cluster.directory().resolve(program.name + "-" + id));
        var command = new ArrayList<>(MemberCommand.words());
        command.removeLast(); // The main class, which follows the class path.
        command.add(command.removeLast() + File.pathSeparator + classes());
        command.addAll(List.of("-Did=" + id, program.mainClass()));
        var process =
                new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectOutput(home.resolve("out").toFile())
                        .redirectError(home.resolve("err").toFile())
                        .start();
        var run = new Run(process, home);
        cluster.closeAfterTest(run);
        return run;
    }

    private record Run(Process process, Path home) implements AutoCloseable {
        String output() throws IOException {
            return Files.readString(home.resolve("out"));
        }

        String errors() throws IOException {
            return Files.readString(home.resolve("err"));
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
