package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.cli.terminal.OutputJson;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.Server;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Walks all commands. A new one fails this test until it has a help text, and a sample that prints
/// JSON.
class EveryCommandIT {
    /// Run in this order, in this process. `$C` connects to a member, `$L` is a lease, and `$D` is
    /// a directory. A sample that begins with `!` fails.
    private static final String SAMPLES =
            """
            put a 1 $C
            get a $C
            get --prefix $C
            put a 2 --if-value 1 $C
            txn --put b 1 $C
            del b $C
            watch a --revision 2 --changes 1 $C
            history a $C
            revert a --to 2 --yes $C
            export a $C
            import /dev/null $C
            compact 2 $C
            lease grant 1h $C
            lease list $C
            lease timetolive $L $C
            lease keep-alive $L --once $C
            lease revoke $L $C
            status $C
            member list $C
            member add 2=127.0.0.1:1 --no-wait $C
            member move 2=127.0.0.1:2 --no-wait $C
            member remove 2 $C
            member promote 1 $C
            cluster transfer 1 $C
            cluster watch --changes 1 $C
            ! cluster init $C
            alarm list $C
            alarm disarm $C
            debug --profile 0s --file $D/debug.zip $C
            bench put -n 10 --warmup 0s $C
            backup list --from $D/backups
            backup verify --from $D/backups
            ! backup key $D/backups
            restore $D/backups --data-dir $D/restored
            snapshot save $D/saved $C
            snapshot status $D/saved
            restore $D/saved --data-dir $D/data
            data verify $D/data
            data log $D/stopped
            data salvage $D/data $D/again
            ! migrate --from 127.0.0.1:1 --from-cert x $C
            user add root --no-password $C
            user add ann:a $C
            user passwd ann:b $C
            role add some $C
            role grant-permission some a $C
            role get some $C
            role revoke-permission some a $C
            role list $C
            user grant-role ann some $C
            user get ann $C
            user revoke-role ann some $C
            user list $C
            role delete some $C
            user delete root $C
            user add root:secret $C
            user grant-role root root $C
            auth status $C
            auth enable $C
            auth rotate-key --user root:secret $C
            auth disable --user root:secret $C
            tls init a --dir $D/tls
            tls member b --dir $D/tls
            tls client ann --dir $D/tls
            tls renew --dir $D/tls
            tls list --dir $D/tls
            config check
            config example
            completion bash
            version
            help lease grant
            """;

    /// These need variables, and so a process of their own.
    private static final String CONTEXT_SAMPLES =
            """
            context set test $C
            context use test
            member list
            context list
            context delete test
            """;

    /// These run until they are stopped. `$P` and `$Q` are free ports.
    private static final String ENDLESS_SAMPLES =
            """
            lock a $C
            elect b me $C
            serve --data-dir $D/serve --listen-addr 127.0.0.1:$P --http-port $Q
            etcd --data-dir $D/etcd --log-format console --listen-peer-urls http://127.0.0.1:$P \
            --listen-client-urls http://127.0.0.1:$Q --advertise-client-urls http://127.0.0.1:$Q
            demo --members 1 --peer-ports $P --client-ports $Q --data-dir $D/demo
            """;

    /// What fits beside a command's name in 100 columns.
    private static final int SUMMARY_MAX = 86;

    @RegisterExtension final TestCluster cluster = new TestCluster();

    @TempDir private Path directory = Path.of("");

    private static Stream<CommandSpec> walk(CommandLine command) {
        var children = command.getSubcommands().values().stream().distinct();
        return Stream.concat(
                Stream.of(command.getCommandSpec()), children.flatMap(EveryCommandIT::walk));
    }

    static Stream<Named<CommandSpec>> commands() {
        return walk(Main.commandLine()).skip(1).map(spec -> Named.of(name(spec), spec));
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("balsa ".length());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void explainsItself(CommandSpec command) {
        var outcome = CliRunner.run((name(command) + " --help").split(" "));

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out()).contains("Usage: " + command.qualifiedName(), "Exit codes:");
        assertThat(command.usageMessage().description()[0])
                .as("the summary, which is the first line of the description")
                .matches("[A-Z].*\\.")
                .hasSizeLessThanOrEqualTo(SUMMARY_MAX)
                .doesNotContain("key-value store"); // Inherited from the root.
    }

    @ParameterizedTest
    @MethodSource("commands")
    void hasOneSpellingOfJsonAndASample(CommandSpec command) {
        if (command.subcommands().isEmpty()) {
            assertThat(command.optionsMap()).containsKey("-o").doesNotContainKey("--json");
            assertThat((SAMPLES + CONTEXT_SAMPLES + ENDLESS_SAMPLES).lines())
                    .as("add a sample of '%s' to this test", name(command))
                    .anyMatch(sample -> (sample + " ").matches("(! )?" + name(command) + " .*"));
        }
    }

    @Test
    void printsJson() throws Exception {
        var backups = directory.resolve("backups").toString();
        var endpoint = TestCluster.endpoint(cluster.alone(Map.of("backup.url", backups)));
        TestCluster.await(
                () -> CliRunner.run("backup", "verify", "--from", backups).exitCode() == 0);
        var stopped =
                Map.of(
                        "node.data_dir",
                        directory.resolve("stopped").toString(),
                        "node.node_id",
                        "1",
                        "cluster.bootstrap",
                        "true",
                        "node.listen_addr",
                        "127.0.0.1:0",
                        "http.listen_addr",
                        "127.0.0.1:0");
        Server.start(ConfigReader.withoutFile(stopped)).close();
        var granted = CliRunner.run("lease", "grant", "1h", "-e", endpoint, "-o", "json");
        var lease = OutputJson.parse(granted.out()).get("lease").asString();
        for (var sample : SAMPLES.replace("$L", lease).lines().toList()) {
            var outcome = CliRunner.run(arguments(sample, endpoint).toArray(String[]::new));

            assertThat(outcome.exitCode() != 0)
                    .as(sample + ": " + outcome)
                    .isEqualTo(sample.startsWith("!"));
            assertJson(sample, outcome.exitCode() == 0 ? outcome.out() : outcome.err());
        }
    }

    @Test
    void savesAndUsesAContext() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        for (var sample : CONTEXT_SAMPLES.lines().toList()) {
            var process = start(arguments(sample, endpoint));
            var out = new String(process.getInputStream().readAllBytes(), UTF_8);

            assertThat(process.waitFor()).as(sample + ": " + out).isZero();
            assertJson(sample, out);
        }
    }

    @Test
    @Tag("nightly")
    void streamsJsonLines() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        for (var sample : ENDLESS_SAMPLES.lines().toList()) {
            var process = start(arguments(sample, endpoint));
            try (var out = process.inputReader(UTF_8)) {
                var first = out.readLine();
                process.toHandle().destroy();
                assertThat(first).doesNotContain("exit_code");
                assertJson(sample, first + out.lines().collect(Collectors.joining()));
            }
        }
    }

    private List<String> arguments(String sample, String endpoint) throws IOException {
        var ports = sample.contains("$P") ? FreePorts.choose(2) : List.of(0, 0);
        var line =
                sample.replace("! ", "")
                        .replace("$C", "-e " + endpoint)
                        .replace("$D", directory.toString())
                        .replace("$P", "" + ports.getFirst())
                        .replace("$Q", "" + ports.getLast());
        return List.of(("-o json " + line).split(" "));
    }

    private Process start(List<String> arguments) throws IOException {
        var command = Stream.concat(CliProcess.command().stream(), arguments.stream()).toList();
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("XDG_CONFIG_HOME", directory.toString());
        var process = builder.start();
        cluster.keep(process::destroyForcibly);
        return process;
    }

    private static void assertJson(String sample, String text) {
        var reader = new ObjectMapper().readerFor(JsonNode.class);
        var documents = new ArrayList<JsonNode>();
        assertThatCode(() -> reader.<JsonNode>readValues(text).readAll(documents))
                .as(sample + ": " + text)
                .doesNotThrowAnyException();
        assertThat(documents).as(sample + ": " + text).isNotEmpty().allMatch(JsonNode::isContainer);
    }
}
