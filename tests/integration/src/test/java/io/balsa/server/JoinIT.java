package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MemberRemoveRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.FutureTask;

/// Members get their ids over real peer ports.
class JoinIT {
    @RegisterExtension private final TestCluster members = new TestCluster();

    private Server start(String address, Map<String, String> more) throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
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
        TestCluster.await(() -> first.state().committed().membership().voters().size() == 2);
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

    @Test
    void membersCreateAClusterAndARemovedOneJoinsAgain() throws Exception {
        var at = FreePorts.choose(2).stream().map(port -> "127.0.0.1:" + port).toList();
        var shared =
                Map.of(
                        "cluster.join_addrs",
                        String.join(",", at),
                        "cluster.expected_voters",
                        "2",
                        "autopilot.stabilization_secs",
                        "0");
        var b = new HashMap<>(shared);
        b.putAll(Map.of("node.name", "b", "node.data_dir", members.directory().toString()));
        var a = new HashMap<>(shared);
        a.put("node.name", "a");
        a.put("internal.strict_reconfig_check", "false");
        var starting = new FutureTask<>(() -> start(at.get(1), b));
        Thread.ofPlatform().start(starting);
        var first = start(at.get(0), a);
        var second = starting.get();
        first.ready().get();
        second.ready().get();

        var removal = MemberRemoveRequest.newBuilder().setID(2).build();
        ClusterGrpc.newBlockingStub(members.channel(first)).memberRemove(removal);
        second.close();
        var rejoined = start(at.get(1), b);

        TestCluster.await(() -> rejoined.state().membership().isVoter(MemberId.of(3)));
        assertThat(rejoined.state().membership().voters())
                .containsExactly(MemberId.of(1), MemberId.of(3));
    }

    @Test
    void anOlderCopyOfASoleVoterFollowsItsCluster() throws Exception {
        var at = FreePorts.choose(3).stream().map(port -> "127.0.0.1:" + port).toList();
        var data = members.directory();
        var copy = members.directory();
        var a = new HashMap<>(Map.of("node.name", "a", "autopilot.stabilization_secs", "0"));
        a.putAll(Map.of("cluster.join_addrs", at.get(0), "cluster.expected_voters", "1"));
        a.put("node.data_dir", data.toString());
        try (var alone = start(at.get(0), a)) {
            alone.ready().get();
        }
        copyTree(data, copy);
        a.put("cluster.join_addrs", String.join(",", at));
        try (var grown = start(at.get(0), a)) {
            start(at.get(1), Map.of("node.name", "b", "cluster.join_addrs", at.get(0)))
                    .ready()
                    .get();
            start(at.get(2), Map.of("node.name", "c", "cluster.join_addrs", at.get(0)))
                    .ready()
                    .get();
            TestCluster.await(() -> grown.state().committed().membership().voters().size() == 3);
        }

        a.put("node.data_dir", copy.toString());
        var older = start(at.get(0), a);

        older.ready().get();
        assertThat(older.state().membership().voters()).hasSize(3);
    }

    @Test
    void aCloneDoesNotStartWhileItsOriginalIsRunning() throws Exception {
        var at = FreePorts.choose(2).stream().map(port -> "127.0.0.1:" + port).toList();
        var data = members.directory();
        var copy = members.directory();
        var a = new HashMap<>(Map.of("node.name", "a", "node.data_dir", data.toString()));
        a.putAll(Map.of("cluster.join_addrs", at.get(0), "cluster.expected_voters", "1"));
        try (var alone = start(at.get(0), a)) {
            alone.ready().get();
        }
        copyTree(data, copy);
        var clone = new HashMap<>(a);
        clone.putAll(Map.of("node.name", "b", "node.data_dir", copy.toString()));

        try (var _ = start(at.get(0), a)) {
            assertThatThrownBy(() -> start(at.get(1), clone))
                    .hasMessageContaining("member 1, which is running at " + at.get(0));
        }

        start(at.get(1), clone).ready().get();
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (var paths = Files.walk(from)) {
            for (var path : paths.skip(1).toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    private static long clusterOf(String directory) throws IOException {
        return DataDirectory.ownerOf(Path.of(directory)).orElseThrow().cluster();
    }
}
