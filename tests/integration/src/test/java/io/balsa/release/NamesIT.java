package io.balsa.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.kv.store.model.Problem;
import io.balsa.server.Server;
import io.balsa.server.main.config.Settings;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.v1.Reason;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

import picocli.CommandLine;

import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Every name of the last release that a configuration, a script, a dashboard or a snapshot may
/// contain still exists.
@EnabledOnOs(value = OS.LINUX, disabledReason = "some metrics come from /proc")
class NamesIT {
    private static final String NAMES = "names.txt";
    private static final Pattern METRIC = Pattern.compile("(?m)^# TYPE (.*)$");
    private static final Pattern METRIC_IN_SOURCE =
            Pattern.compile("\"((?:etcd|grpc_server|raft|snapshot|tls)_\\w+)\"");
    private static final String METRICS_SOURCES =
            "server/app/src/main/java/io/balsa/server/api/metrics";

    @RegisterExtension final TestCluster cluster = new TestCluster();
    private final SortedSet<String> names = new TreeSet<>();

    @Test
    void noneOfTheLastReleaseIsGone() throws Exception {
        var recorded = Release.toRecord();
        if (recorded.isPresent()) {
            Files.write(recorded.get().file(NAMES), names);
        }

        assertNoneIsGone();
    }

    @Test
    void failsIfASettingOrAMetricIsRenamedOrChangesItsType() throws Exception {
        var changes =
                Map.of(
                        "setting node.data_dir", "setting node.directory",
                        "metric raft_commit_index gauge", "metric raft_commit_index counter");
        for (var change : changes.entrySet()) {
            assertThat(names.remove(change.getKey())).isTrue();
            names.add(change.getValue());

            assertThatThrownBy(this::assertNoneIsGone).hasMessageContaining(change.getKey());
        }
    }

    private void assertNoneIsGone() throws IOException {
        assertThat(Files.readAllLines(Release.latest().file(NAMES)))
                .isNotEmpty()
                .filteredOn(name -> !names.contains(name))
                .as("names that are gone")
                .isEmpty();
    }

    @BeforeEach
    void addNamesOfThisBuild() throws Exception {
        addSettings();
        addCommands(CliRunner.commandLine());
        for (var code : ExitCode.class.getFields()) {
            names.add("exit code %s %s".formatted(code.get(null), code.getName()));
        }
        List.of(Reason.values()).forEach(reason -> names.add("error " + reason));
        List.of(Problem.values()).forEach(problem -> names.add("stored outcome " + problem.name()));
        var members =
                cluster.three(
                        Map.of(
                                "raft.election_timeout_ms",
                                "2000",
                                "backup.url",
                                "" + cluster.directory()));
        addRoutes(members.getFirst());
        addMetrics(members);
        addMetricsOfRareEvents();
    }

    private void addSettings() {
        for (var setting : Settings.documented()) {
            names.add("setting " + setting.key());
            names.add("variable " + setting.variable());
            if (setting.shortVariable() != null) {
                names.add("variable " + setting.shortVariable());
            }
        }
    }

    /// Some series exist only on a leader, or after a request.
    private void addMetrics(List<Server> members) throws IOException {
        long term;
        Server leader;
        do {
            leader = TestCluster.leader(members);
            term = leader.state().term();
            CliRunner.run("put", "a", "1", "--timeout", "60s", "-e", TestCluster.endpoint(leader));
            METRIC.matcher(get(leader, "/metrics"))
                    .results()
                    .forEach(type -> names.add("metric " + type.group(1)));
        } while (!TestCluster.leads(leader) || leader.state().term() != term);
    }

    /// A member that has just started lacks some series.
    private void addMetricsOfRareEvents() throws IOException {
        try (var files = Files.list(Release.ROOT.resolve(METRICS_SOURCES))) {
            for (var file : files.toList()) {
                METRIC_IN_SOURCE
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(name -> names.add("metric " + name.group(1)));
            }
        }
    }

    private void addCommands(CommandLine command) {
        var name = "command " + command.getCommandSpec().qualifiedName();
        var options = new TreeSet<String>();
        command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden() && !option.inherited())
                .forEach(option -> options.addAll(List.of(option.names())));
        names.add(name);
        options.forEach(option -> names.add(name + " " + option));
        command.getSubcommands().values().forEach(this::addCommands);
    }

    private void addRoutes(Server server) throws IOException {
        for (var path :
                new ObjectMapper()
                        .readTree(get(server, "/openapi.json"))
                        .get("paths")
                        .properties()) {
            for (var method : path.getValue().properties()) {
                if (method.getValue().has("responses")) {
                    names.add(
                            "route %s %s"
                                    .formatted(
                                            method.getKey().toUpperCase(Locale.ROOT),
                                            path.getKey()));
                }
            }
        }
    }

    private static String get(Server server, String path) throws IOException {
        try (var in = TestCluster.uri(server, path).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
