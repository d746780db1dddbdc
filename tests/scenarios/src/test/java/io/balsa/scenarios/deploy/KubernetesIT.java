package io.balsa.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.main.config.ServerConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Checks the Helm chart and the failover manifests against the server, without Helm or Kubernetes.
/// `tests/compatibility/helm/run.sh` runs both.
class KubernetesIT {
    private static final ContainerImage IMAGE = ContainerImage.ofTheRepository();
    private static final Path CHART = YamlNode.DEPLOY.resolve("helm/balsa");
    private static final YamlNode VALUES = YamlNode.documents("helm/balsa/values.yaml").getFirst();

    @TempDir private Path directory;

    @Test
    void theChartsProbesUseRoutesThatMembersServe() throws IOException {
        var paths = matches("templates/statefulset.yaml", "httpGet: \\{path: \"?([^\",]+)");

        // Unlike /ready, /readyz fails on a learner.
        assertThat(paths).containsExactly("/livez", "/livez", "/readyz");
        assertThat(OpenApiRoutes.all()).contains("/livez", "/readyz");
    }

    @Test
    void theChartUsesOnlySettingsThatExist() throws Exception {
        var reference =
                Files.readString(YamlNode.DEPLOY.resolve("../docs/operate/configuration.md"));

        assertThat(matches("templates/_helpers.tpl", "\"(?!balsa)([a-z_]+\\.[a-z_]+)\""))
                .contains("node.name", "backup.url")
                .allSatisfy(key -> assertThat(reference).contains("| `" + key + "` |"));
        var defaults = new TreeMap<>(Map.of("BALSA_NODE_NAME", "balsa-0"));
        VALUES.at("settings").texts().forEach((key, value) -> defaults.put(variable(key), value));
        assertThat(IMAGE.member(defaults)).isNotNull();
    }

    @Test
    void theChartHasTheVersionOfTheServer() throws IOException {
        var chart = YamlNode.documents("helm/balsa/Chart.yaml").getFirst();
        var version = matches("../../../pom.xml", "(?m)^  <version>(.*)</version>").getFirst();

        assertThat(chart.at("version").text()).isEqualTo(version);
        assertThat(chart.at("appVersion").text()).isEqualTo(version);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theFailoverScenarioBootstrapsThroughTheApi(int pod) throws Exception {
        var member = failoverMember(pod);

        assertThat(member.node().id().value()).isEqualTo(pod + 1);
        assertThat(member.cluster().bootstrap()).isFalse();
        assertThat(member.cluster().isJoining()).isEqualTo(pod > 0);
        assertThat(member.cluster().peers()).hasSize(pod > 0 ? 1 : 0);
    }

    private static List<String> matches(String file, String pattern) throws IOException {
        var text = Files.readString(CHART.resolve(file));
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String variable(String key) {
        return "BALSA_" + key.replace('.', '_').toUpperCase(Locale.ROOT);
    }

    /// Runs the command of a pod, with a `balsa` that prints its environment.
    private ServerConfig failoverMember(int pod) throws Exception {
        var balsa = Files.writeString(directory.resolve("balsa"), "#!/bin/sh\nenv\n");
        Files.setPosixFilePermissions(balsa, PosixFilePermissions.fromString("rwx------"));
        var container =
                YamlNode.documents("kubernetes/failover.yaml")
                        .getLast()
                        .at("spec.template.spec.containers.0");
        var builder =
                new ProcessBuilder(
                        container.at("command").items().stream().map(YamlNode::text).toList());
        var environment = builder.environment();
        environment.clear();
        environment.putAll(
                Map.of("PATH", directory + ":/usr/bin:/bin", "HOSTNAME", "balsa-" + pod));
        for (var variable : container.at("env").items()) {
            environment.put(variable.at("name").text(), variable.at("value").text());
        }
        var output = new String(builder.start().getInputStream().readAllBytes(), UTF_8);
        var variables = new TreeMap<String, String>();
        output.lines()
                .map(line -> line.split("=", 2))
                .forEach(parts -> variables.put(parts[0], parts[1]));
        return IMAGE.member(variables);
    }
}
