package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// Members get their ids over real peer ports.
class JoinIT {
    @RegisterExtension private final TestMembers members = new TestMembers();

    private Server start(String address, Map<String, String> more) throws Exception {
        var settings = new HashMap<>(TestMembers.settings(members.directory()));
        settings.remove("cluster.bootstrap");
        settings.put("node.listen_addr", address);
        settings.putAll(more);
        return members.start(settings);
    }

    @Test
    void membersJoinWithoutKnowingTheInitialMembers() throws Exception {
        var at = FreePorts.choose(3).stream().map(port -> "127.0.0.1:" + port).toList();
        var initial = members.directory().toString();
        var first = members.alone(Map.of("node.data_dir", initial, "node.listen_addr", at.get(0)));

        var named = start(at.get(1), Map.of("node.name", "b", "cluster.join_addrs", at.get(0)));
        TestMembers.await(() -> first.state().committed().membership().voters().size() == 2);
        var explicit = members.directory().toString();
        start(
                at.get(2),
                Map.of(
                        "node.node_id",
                        "7",
                        "node.data_dir",
                        explicit,
                        "cluster.join",
                        "true",
                        "cluster.peers",
                        "2=" + at.get(1)));

        assertThat(named.state().member()).isEqualTo(MemberId.of(2));
        assertThat(clusterOf(explicit)).isEqualTo(clusterOf(initial));
    }

    private static long clusterOf(String directory) throws IOException {
        return DataDirectory.ownerOf(Path.of(directory)).orElseThrow().cluster();
    }
}
