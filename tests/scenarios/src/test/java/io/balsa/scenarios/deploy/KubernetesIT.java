package io.balsa.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.config.Listener.Purpose;
import io.balsa.server.config.ServerConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks the manifests for Kubernetes.
class KubernetesIT {
    private static final ContainerImage IMAGE = ContainerImage.ofTheRepository();
    private static final YamlNode SET =
            YamlNode.documents("kubernetes/base/statefulset.yaml").getFirst();
    private static final YamlNode CONTAINER = SET.at("spec.template.spec.containers.0");

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"startupProbe", "livenessProbe", "readinessProbe"})
    void probesUseRoutesThatMembersServe(String name) throws Exception {
        var get = CONTAINER.at(name).at("httpGet");
        var path = get.at("path").text();

        assertThat(OpenApiRoutes.all()).contains(path.replaceFirst("\\?.*", ""));
        assertThat(port(get.at("port").text())).isEqualTo(probePort(member(0, "static")));
        // Without the parameter, the status is always 200.
        assertThat(path.endsWith("?status")).isEqualTo(path.startsWith("/ready"));
    }

    @Test
    void servicesTargetPortsOfThePods() throws Exception {
        var member = member(0, "static");
        for (var service : YamlNode.documents("kubernetes/base/services.yaml")) {
            for (var port : service.at("spec.ports").items()) {
                assertThat(port(port.at("targetPort").text()))
                        .isEqualTo(Integer.parseInt(port.at("port").text()));
            }
        }
        assertThat(port("clients")).isEqualTo(member.http().listen().port());
        assertThat(port("members")).isEqualTo(member.node().listen().port());
        var names =
                YamlNode.documents("kubernetes/base/services.yaml").stream()
                        .map(service -> service.at("metadata.name").text());
        assertThat(names).contains(SET.at("spec.serviceName").text());
    }

    @Test
    void theFirstThreeBootstrapOneClusterAndTheFourthJoinsIt() throws Exception {
        var clusters = new TreeSet<String>();
        for (var pod = 0; pod < 4; pod++) {
            var member = member(pod, "static");
            var all = new TreeSet<String>();
            member.cluster().peers().forEach(peer -> all.add(peer.id() + "=" + peer.address()));
            if (pod < 3) {
                all.add(member.node().id() + "=" + member.node().advertised());
            }
            clusters.add(member.cluster().name() + all);
            assertThat(member.node().id().value()).isEqualTo(pod + 1);
            assertThat(member.cluster().bootstrap()).isEqualTo(pod == 0);
            assertThat(member.cluster().isJoining()).isEqualTo(pod == 3);
        }

        assertThat(clusters).hasSize(1);
    }

    @Test
    void theFailoverScenarioBootstrapsThroughTheApi() throws Exception {
        for (var pod = 0; pod < 3; pod++) {
            var cluster = member(pod, "request").cluster();

            assertThat(cluster.bootstrap()).isFalse();
            assertThat(cluster.isJoining()).isEqualTo(pod > 0);
            assertThat(cluster.peers()).hasSize(pod > 0 ? 1 : 0);
        }
        // The overlay replaces this value with "request".
        assertThat(CONTAINER.at("env.2.name").text()).isEqualTo("BOOTSTRAP");
    }

    @Test
    void dataOutlivesAPodAndAPodHasTimeToShutDown() throws Exception {
        var member = member(0, "static");
        var mounted =
                CONTAINER.at("volumeMounts").items().stream()
                        .filter(mount ->
                                mount.at("mountPath")
                                        .text()
                                        .equals(member.node().dataDirectory().toString()))
                        .map(mount -> mount.at("name").text());
        var seconds = SET.at("spec.template.spec.terminationGracePeriodSeconds").text();

        assertThat(mounted)
                .containsExactly(SET.at("spec.volumeClaimTemplates.0.metadata.name").text());
        assertThat(Duration.ofSeconds(Long.parseLong(seconds)))
                .isGreaterThan(Duration.ofNanos(member.raft().leadershipTransfer().timeoutNanos()));
        assertThat(member.raft().leadershipTransfer().enabled()).isTrue();
        assertThat(
                        YamlNode.documents("kubernetes/base/disruption.yaml")
                                .getFirst()
                                .at("spec.maxUnavailable")
                                .text())
                .isEqualTo("1");
    }

    /// The plaintext port for probes.
    private static int probePort(ServerConfig member) {
        return member.listenUrls(Purpose.METRICS).getFirst().address().port();
    }

    private static int port(String name) {
        return CONTAINER.at("ports").items().stream()
                .filter(port -> port.at("name").text().equals(name))
                .map(port -> Integer.parseInt(port.at("containerPort").text()))
                .findFirst()
                .orElseThrow();
    }

    /// The final configuration of the member in a pod.
    private ServerConfig member(int pod, String bootstrap) throws Exception {
        var settings = new TreeMap<>(settings("kubernetes/base/kustomization.yaml"));
        if (bootstrap.equals("request")) {
            settings.putAll(settings("kubernetes/failover/kustomization.yaml"));
        }
        var variables = started(pod, bootstrap);
        variables.putAll(settings);
        return IMAGE.member(variables);
    }

    private static Map<String, String> settings(String file) {
        var settings = new TreeMap<String, String>();
        for (var map : YamlNode.documents(file).getFirst().at("configMapGenerator").items()) {
            if (map.has("literals")) {
                for (var literal : map.at("literals").items()) {
                    var parts = literal.text().split("=", 2);
                    settings.put(parts[0], parts[1]);
                }
            }
        }
        return settings;
    }

    /// Runs the start script of a pod, with a `balsa` command that prints its configuration.
    private Map<String, String> started(int pod, String bootstrap) throws Exception {
        var balsa = directory.resolve("balsa");
        Files.writeString(balsa, "#!/bin/sh\necho \"command=$*\"\nenv\n");
        Files.setPosixFilePermissions(balsa, PosixFilePermissions.fromString("rwx------"));
        var script = YamlNode.DEPLOY.resolve("kubernetes", "base", "start.sh").toString();
        var builder = new ProcessBuilder(List.of("/bin/sh", script)).redirectErrorStream(true);
        var environment = builder.environment();
        var path = environment.get("PATH");
        environment.clear();
        environment.put("PATH", directory + ":" + path);
        environment.put("POD_NAME", "balsa-" + pod);
        environment.put("MEMBERS", CONTAINER.at("env.1.value").text());
        environment.put("BOOTSTRAP", bootstrap);
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).startsWith("command=serve\n");
        var variables = new TreeMap<String, String>();
        output.lines()
                .filter(line -> line.startsWith("BALSA_"))
                .forEach(line -> {
                    var parts = line.split("=", 2);
                    variables.put(parts[0], parts[1]);
                });
        return variables;
    }
}
