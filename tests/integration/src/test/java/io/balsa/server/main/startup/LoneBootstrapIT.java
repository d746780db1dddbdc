package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.kernel.lifecycle.PeerNetwork;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A named member that has founded a cluster alone would found another after losing its disk.
class LoneBootstrapIT {
    private static final String NEWCOMER = "127.0.0.1:1";

    @RegisterExtension private final TestCluster members = new TestCluster();

    private final Map<String, String> settings = new HashMap<>();

    @BeforeEach
    void configure() throws Exception {
        settings.putAll(TestCluster.settings(members.directory()));
        settings.put("node.name", "a");
        settings.put("node.listen_addr", "127.0.0.1:" + FreePorts.choose(1).getFirst());
    }

    @Test
    void admitsMembersOnlyOnceJoinAddressesReplaceBootstrap() throws Exception {
        var rejected = startAndRequestAddition();
        assertThat(rejected.getError()).contains("second cluster", "cluster.bootstrap");
        assertThat(rejected.getIsRetryable()).isTrue();
        assertThat(startAndRequestAddition()).as("after a restart").isEqualTo(rejected);

        settings.remove("cluster.bootstrap");
        settings.put("cluster.join_addrs", NEWCOMER);

        assertThat(startAndRequestAddition().getMemberId()).isEqualTo(2);
    }

    @Test
    void rejectsMembersWhileItIsTheOnlyInitialMember() throws Exception {
        settings.remove("cluster.bootstrap");
        settings.put("cluster.initial_members", "a=http://" + settings.get("node.listen_addr"));

        assertThat(startAndRequestAddition().getError()).contains("second cluster");
    }

    @ParameterizedTest
    @CsvSource({"node.node_id, 1", "autopilot.enabled, false"})
    void admitsMembersIfAnOperatorReplacesThem(String key, String value) throws Exception {
        settings.put(key, value);

        assertThat(startAndRequestAddition().getMemberId()).isEqualTo(2);
    }

    private JoinResponse startAndRequestAddition() throws Exception {
        var config = ConfigReader.withoutFile(settings);
        try (var server = members.start(settings);
                var parts = new OpenResources()) {
            server.ready().get();
            var network = new PeerPortOpener(config, parts, _ -> List.of()).openClient();
            var address = config.node().advertised();
            var description = call(network, address, JoinRequest.getDefaultInstance());
            var addition =
                    JoinRequest.newBuilder()
                            .setAction(JoinRequest.Action.ADD)
                            .setCluster(description.getCluster())
                            .setName("b")
                            .setPeerAddress(NEWCOMER);
            return call(network, address, addition.build());
        }
    }

    private static JoinResponse call(PeerNetwork network, Address address, JoinRequest request)
            throws Exception {
        return network.callEach(address, request).get().firstEntry().getValue().get();
    }
}
