package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MemberId;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.startup.ClusterId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

class BootstrapTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void waitsForPeersUnlessConfiguredToBootstrap() {
        var server =
                members.start(VirtualMembers.settings(1, 1, Map.of("cluster.bootstrap", "false")));

        members.advance(Duration.ofMinutes(1));

        assertThat(server.state().membership().voters()).isEmpty();
        assertThat(server.state().leader()).isNull();
    }

    @Test
    void derivesTheSameClusterIdFromEveryMembersPointOfView() throws Exception {
        var ids = new HashMap<MemberId, Long>();
        for (var settings : VirtualMembers.settingsOfThree(Map.of())) {
            var config = ConfigReader.withoutFile(settings);
            ids.put(config.node().id(), ClusterId.of(config));
        }

        assertThat(ids).hasSize(3);
        assertThat(ids.values()).containsOnly(ids.get(MemberId.of(1)));
    }

    @Test
    void derivesTheSameClusterIdForAMemberThatJoinsLater() throws Exception {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        var first = settings.getFirst();
        var list = "1=%s,%s".formatted(first.get("node.listen_addr"), first.get("cluster.peers"));
        var joining = Map.of("node.node_id", "4", "cluster.join", "true", "cluster.peers", list);

        var id = ClusterId.of(ConfigReader.withoutFile(first));
        assertThat(ClusterId.of(ConfigReader.withoutFile(joining))).isEqualTo(id);
        var other = Map.of("node.node_id", "4", "cluster.peers", list);
        assertThat(ClusterId.of(ConfigReader.withoutFile(other))).isNotEqualTo(id);
    }
}
