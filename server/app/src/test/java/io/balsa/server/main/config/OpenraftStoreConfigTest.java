package io.balsa.server.main.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.raft.managed.ConfiguredRaft;

import org.junit.jupiter.api.Test;

/// Checks the configuration rules of the OpenRaft + SurrealKV store, one test for each.
class OpenraftStoreConfigTest {
    private static final String TWO_PEERS =
            """
            [[cluster.peers]]
            node_id = 2
            addr = "127.0.0.1:50052"
            [[cluster.peers]]
            node_id = 3
            addr = "127.0.0.1:50053"
            """;
    private static final String ONE_PEER =
            """
            [[cluster.peers]]
            node_id = 2
            addr = "127.0.0.1:50052"
            """;

    /// The defaults from that store's own file.
    private static final String THEIR_FILE =
            """
            [node]
            node_id = 1
            listen_addr = "127.0.0.1:50051"
            data_dir = "./data/node_1"
            [http]
            enabled = true
            port = 8080
            [raft]
            heartbeat_interval_ms = 500
            election_timeout_ms = 3000
            max_payload_entries = 300
            [cluster]
            bootstrap = false
            [snapshot]
            checkpoint_interval_secs = 3600
            max_delta_chain = 5
            max_delta_bytes_mb = 300
            [storage]
            enable_compression = true
            flush_interval_ms = 1000
            [logging]
            level = "info"
            format = "text"
            [metrics]
            enabled = true
            """;

    @Test
    void theDefaultsAreValid() throws Exception {
        assertThat(parse("").node().id().value()).isEqualTo(1);
    }

    @Test
    void theirFileIsValid() throws Exception {
        var config = parse(THEIR_FILE);

        assertThat(config.clientListen()).hasToString("127.0.0.1:8080");
        assertThat(ConfiguredRaft.of(config).replicationLimits().messageEntriesMax())
                .isEqualTo(300);
        assertThat(ConfiguredRaft.of(config).snapshots().policy().periodNanos())
                .isEqualTo(3_600_000_000_000L);
    }

    @Test
    void aNodeIdOfZeroIsRejected() {
        assertThat(problem("node.node_id = 0")).isEqualTo("node_id must be greater than 0");
    }

    @Test
    void anEmptyListenAddressIsRejected() {
        assertThat(problem("node.listen_addr = \"\"")).isEqualTo("listen_addr cannot be empty");
    }

    @Test
    void aHeartbeatLongerThanTheElectionTimeoutIsRejected() {
        assertThat(
                        problem(
                                "raft.heartbeat_interval_ms = 5000\n"
                                        + "raft.election_timeout_ms = 3000"))
                .isEqualTo("heartbeat_interval_ms must be less than election_timeout_ms");
    }

    @Test
    void aPortOfZeroIsRejectedOnlyWhileHttpIsOn() throws Exception {
        assertThat(problem("http.port = 0"))
                .isEqualTo("HTTP port cannot be 0 when HTTP is enabled");
        assertThat(parse("http.port = 0\nhttp.enabled = false").get(Settings.HTTP_ENABLED))
                .isFalse();
    }

    @Test
    void aPeerIdOfZeroIsRejected() {
        assertThat(problem(ONE_PEER.replace("node_id = 2", "node_id = 0")))
                .isEqualTo("cluster.peers.node_id must be greater than 0");
    }

    @Test
    void anEmptyPeerAddressIsRejected() {
        assertThat(problem(ONE_PEER.replace("127.0.0.1:50052", " ")))
                .isEqualTo("cluster.peers.addr cannot be empty");
    }

    @Test
    void aPeerWithTheOwnIdIsRejected() {
        assertThat(problem(ONE_PEER.replace("node_id = 2", "node_id = 1")))
                .isEqualTo("cluster.peers must not include current node_id");
    }

    @Test
    void aPeerWithTheOwnAddressIsRejected() {
        assertThat(problem("node.listen_addr = \"127.0.0.1:50052\"\n" + ONE_PEER))
                .isEqualTo("cluster.peers must not reuse current node listen_addr");
    }

    @Test
    void twoPeersWithOneIdAreRejected() {
        assertThat(problem(TWO_PEERS.replace("node_id = 3", "node_id = 2")))
                .isEqualTo("cluster.peers contains duplicate node_id: 2");
    }

    @Test
    void twoPeersWithOneAddressAreRejected() {
        assertThat(problem(TWO_PEERS.replace("50053", "50052")))
                .isEqualTo("cluster.peers contains duplicate addr: 127.0.0.1:50052");
    }

    @Test
    void theInitialMembersAreThePeersAndTheMemberItself() throws Exception {
        var config = parse("cluster.bootstrap = true\n" + TWO_PEERS);

        assertThat(config.cluster().peers())
                .extracting(peer -> peer.id() + "=" + peer.address())
                .containsExactly("2=127.0.0.1:50052", "3=127.0.0.1:50053");
        assertThat(config.node().id().value()).isEqualTo(1);
        assertThat(config.node().advertised()).hasToString("127.0.0.1:2380");
    }

    @Test
    void asManyVotersAsExpectedAreValid() throws Exception {
        assertThat(parse("cluster.expected_voters = 3\n" + TWO_PEERS).cluster().peers()).hasSize(2);
    }

    @Test
    void fewerVotersThanExpectedAreRejected() {
        assertThat(problem("cluster.bootstrap = true\ncluster.expected_voters = 3\n" + ONE_PEER))
                .isEqualTo("cluster.expected_voters mismatch: expected=3, actual=2 (self + peers)");
    }

    @Test
    void fewerVotersThanExpectedAreRejectedWithoutBootstrapToo() {
        assertThat(problem("cluster.bootstrap = false\ncluster.expected_voters = 3\n" + ONE_PEER))
                .isEqualTo("cluster.expected_voters mismatch: expected=3, actual=2 (self + peers)");
    }

    @Test
    void noVotersExpectedAreRejected() {
        assertThat(problem("cluster.expected_voters = 0"))
                .isEqualTo("cluster.expected_voters must be greater than 0");
    }

    /// The only problem of `text`, which must have exactly one.
    private static String problem(String text) {
        var failure = catchThrowableOfType(ConfigException.class, () -> parse(text));
        assertThat(failure.problems()).hasSize(1);
        assertThat(failure.problems().getFirst().place()).matches("config.toml:\\d+");
        return failure.problems().getFirst().message();
    }

    private static ServerConfig parse(String text) throws ConfigException {
        return ConfigReader.read("config.toml", text, Overrides.none());
    }
}
