package io.balsa.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.main.config.ListenUrl;
import io.balsa.server.main.config.Listener.Purpose;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.util.Map;
import java.util.TreeSet;

/// Checks the image and the compose files.
class ContainerImageTest {
    private static final ContainerImage IMAGE = ContainerImage.ofTheRepository();

    @Test
    void exposesItsPortsAndKeepsItsDataInAVolume() throws Exception {
        var member = IMAGE.member(Map.of());

        assertThat(IMAGE.config().at("ExposedPorts").texts())
                .containsOnlyKeys(
                        member.clientListen().port() + "/tcp",
                        member.node().listen().port() + "/tcp");
        assertThat(IMAGE.config().at("Volumes").texts())
                .containsOnlyKeys(member.node().dataDirectory().toString());
        assertThat(IMAGE.config().at("User").text()).isEqualTo("10001:10001");
    }

    /// A pod's `command` replaces the entrypoint. `deploy/packages/check.sh` runs both commands.
    @Test
    void startsBalsaAndFindsTheCommandThatKubeadmRuns() throws Exception {
        assertThat(Files.readString(YamlNode.DEPLOY.resolve("packages/build.sh")))
                .contains("ln -s balsa application/opt/balsa/bin/etcd");
        assertThat(IMAGE.config().at("Entrypoint.0").text()).isEqualTo("/opt/balsa/bin/balsa");
        assertThat(IMAGE.variables().get("PATH")).startsWith("/opt/balsa/bin:");
    }

    @Test
    void hasAHealthCheck() throws Exception {
        assertThat(Files.readString(YamlNode.DEPLOY.resolve("image/Dockerfile")))
                .containsPattern("USER 10001:10001\nHEALTHCHECK .*/opt/balsa/bin/healthy");
        assertThat(Files.readString(YamlNode.DEPLOY.resolve("packages/build.sh")))
                .contains("image/healthy\" application/opt/balsa/bin");
        assertThat(OpenApiRoutes.all()).contains("/livez");
        // The probe uses a plaintext port inside the container, even if clients need certificates.
        var member = IMAGE.member(Map.of());
        assertThat(member.listenUrls(Purpose.METRICS))
                .containsExactly(ListenUrl.parse("http://127.0.0.1:2381"));
    }

    @Test
    void composeBootstrapsAClusterOfThree() throws Exception {
        var base = YamlNode.documents("compose/compose.yaml").getFirst().at("services");
        var clusters = new TreeSet<String>();
        var bootstrapping = 0;
        for (var name : base.texts().keySet()) {
            var service = base.at(name);
            var member = IMAGE.member(service.at("environment").texts());
            var cluster = member.cluster();
            bootstrapping += cluster.bootstrap() ? 1 : 0;
            assertThat(cluster.peers()).hasSize(2);
            assertThat(member.node().advertised().host()).isEqualTo(name);
            assertThat(service.at("ports.0").text()).endsWith(":" + member.clientListen().port());
            assertThat(service.at("volumes.0").text())
                    .endsWith(":" + member.node().dataDirectory());
            var all = new TreeSet<String>();
            cluster.peers().forEach(peer -> all.add(peer.id() + "=" + peer.address()));
            all.add(member.node().id() + "=" + member.node().advertised());
            clusters.add(cluster.name() + all);
        }

        assertThat(base.texts()).hasSize(3);
        assertThat(clusters).hasSize(1);
        assertThat(bootstrapping).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-0", "node-1", "node-2"})
    void theFailoverScenarioBootstrapsThroughTheApi(String name) throws Exception {
        var base = YamlNode.documents("compose/compose.yaml").getFirst().at("services");
        var over = YamlNode.documents("compose/failover.yaml").getFirst().at("services");
        var variables = base.at(name).at("environment").texts();
        variables.putAll(over.at(name).at("environment").texts());
        var member = IMAGE.member(variables);
        var isFirst = name.equals("node-0");

        assertThat(member.cluster().bootstrap()).isFalse();
        assertThat(member.cluster().isJoining()).isEqualTo(!isFirst);
        assertThat(member.cluster().peers()).hasSize(isFirst ? 0 : 1);
        assertThat(member.cluster().name()).isEqualTo("openraft-kv");
    }
}
