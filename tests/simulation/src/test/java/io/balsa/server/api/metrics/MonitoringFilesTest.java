package io.balsa.server.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.wire.v1.ClusterHealth.Problem.Kind;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import tools.jackson.databind.ObjectMapper;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The alerts and the dashboard in deploy/monitoring use only metrics that members export.
class MonitoringFilesTest {
    private static final Path DIRECTORY = Path.of("../..", "deploy", "monitoring");

    private static final Pattern METRIC =
            Pattern.compile("\\b(balsa|etcd|jvm|raft|storage|watch|http|process)_[a-z_]+\\b");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();

    private static Set<String> metrics(String text) {
        var found = new TreeSet<String>();
        METRIC.matcher(text).results().forEach(match -> found.add(match.group()));
        return found;
    }

    @Test
    void everyKindOfProblemHasAnAlert() throws Exception {
        // The first two make the cluster unavailable.
        var others =
                EnumSet.of(
                        Kind.NO_LEADER,
                        Kind.NOT_A_MEMBER,
                        Kind.KIND_UNSPECIFIED,
                        Kind.UNRECOGNIZED);

        assertThat(Files.readString(DIRECTORY.resolve("alerts.yaml")))
                .contains(
                        EnumSet.complementOf(others).stream()
                                .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                                .toList());
    }

    @Test
    void useOnlyExportedMetrics() throws Exception {
        var servers = members.three();
        var leader = members.leader(servers);
        http.post(leader, "/kv/a", "1");
        var shown = new TreeSet<String>();
        members.await(() -> {
            shown.addAll(metrics(http.get(leader, "/metrics")));
            return shown.contains("raft_follower_counts");
        });

        for (var name : Set.of("alerts.yaml", "grafana-dashboard.json")) {
            var requested = metrics(Files.readString(DIRECTORY.resolve(name)));
            assertThat(requested).as(name).hasSizeGreaterThan(5).isSubsetOf(shown);
        }
        assertThat(
                        new ObjectMapper()
                                .readTree(DIRECTORY.resolve("grafana-dashboard.json").toFile())
                                .get("panels"))
                .isNotEmpty();
    }
}
