package io.balsa.server.main.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.raft.core.Timing;
import io.balsa.raft.managed.ConfiguredRaft;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.membership.Address;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

class ConfigReaderTest {
    private static final String THREE_MEMBERS =
            """
            [node]
            node_id = 2
            listen_addr = "10.0.0.2:2380"
            data_dir = "/var/lib/balsa"

            [http]
            listen_addr = "0.0.0.0:2379"

            [raft]
            heartbeat_interval_ms = 50
            election_timeout_ms = 500

            [cluster]
            name = "blue"
            bootstrap = true
            expected_voters = 3

            [[cluster.peers]]
            node_id = 1
            addr = "10.0.0.1:2380"
            client_addr = "10.0.0.1:2379"

            [[cluster.peers]]
            node_id = 3
            addr = "10.0.0.3:2380"

            [limits]
            request_bytes_max = 1000
            """;

    @Test
    void readsAWholeConfiguration() throws Exception {
        var config = parse(THREE_MEMBERS);

        assertThat(config.node())
                .isEqualTo(
                        new ServerConfig.Node(
                                MemberId.of(2),
                                new Address("10.0.0.2", 2380),
                                new Address("10.0.0.2", 2380),
                                Path.of("/var/lib/balsa")));
        assertThat(config.clientListen()).hasToString("0.0.0.0:2379");
        assertThat(ConfiguredRaft.of(config).timing())
                .isEqualTo(new Timing(50_000_000, 500_000_000, 1_000_000_000));
        assertThat(config.cluster().name()).isEqualTo("blue");
        assertThat(config.cluster().bootstrap()).isTrue();
        assertThat(config.cluster().peers())
                .containsExactly(
                        new ServerConfig.Peer(
                                MemberId.of(1),
                                new Address("10.0.0.1", 2380),
                                new Address("10.0.0.1", 2379)),
                        new ServerConfig.Peer(MemberId.of(3), new Address("10.0.0.3", 2380), null));
        assertThat(config.get(Settings.REQUEST_BYTES_MAX)).isEqualTo(1000);
        assertThat(config.member().requests().requestBytesMax()).isEqualTo(1000);
    }

    @Test
    void hasADefaultForEverything() throws Exception {
        var config = parse("");

        assertThat(config.node().listen()).hasToString("127.0.0.1:2380");
        assertThat(config.node().dataDirectory()).isEqualTo(Path.of("./data/node_1"));
        assertThat(config.clientListen()).hasToString("127.0.0.1:2379");
        assertThat(config.cluster().bootstrap()).isFalse();
        assertThat(config.effective()).isEqualTo(ConfigReader.withoutFile(Map.of()).effective());
    }

    @Test
    void readsTheExampleConfiguration() throws Exception {
        var config = ConfigReader.read(Path.of("../../config.toml.example"), Overrides.none());

        assertThat(config.effective())
                .filteredOn(each -> !each.place().equals("default"))
                .map(each -> each.setting() + " = " + each.value())
                .containsExactly("cluster.bootstrap = true");
    }

    @Test
    void overridesTakePrecedenceOverTheFile() throws Exception {
        var config =
                read(
                        "config.toml",
                        THREE_MEMBERS,
                        Map.of(
                                "node.node_id",
                                "4",
                                "node.data_dir",
                                "5",
                                "cluster.bootstrap",
                                "false",
                                "cluster.expected_voters",
                                "2",
                                "cluster.peers",
                                "7=10.0.0.7:2380"));

        assertThat(config.node().id()).isEqualTo(MemberId.of(4));
        assertThat(config.node().dataDirectory()).isEqualTo(Path.of("5"));
        assertThat(config.cluster().bootstrap()).isFalse();
        assertThat(config.cluster().peers()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    node.node_id = 0 | node_id must be greater than 0
                    node.listen_addr = "" | listen_addr cannot be empty
                    node.data_dir = "" | node.data_dir cannot be empty
                    http.port = 0 | HTTP port cannot be 0 when HTTP is enabled
                    http.port = 70000 | http.port must be at most 65535, not 70000
                    raft.heartbeat_interval_ms = 1000 | heartbeat_interval_ms must be less than
                    raft.election_timeout_ms = 100 | heartbeat_interval_ms must be less than
                    raft.election_timeout_ms = -1 | raft.election_timeout_ms must be greater
                    cluster.expected_voters = 0 | cluster.expected_voters must be greater than 0
                    cluster.expected_voters = 3 | cluster.expected_voters mismatch: expected=3
                    limits.request_bytes_max = 0 | limits.request_bytes_max must be greater than 0
                    node.node_id = "1" | node_id must be an integer, not "1"
                    node.node_id = 1.5 | node_id must be an integer, not 1.5
                    node.data_dir = 1 | node.data_dir must be a quoted string, not 1
                    cluster.bootstrap = 1 | cluster.bootstrap must be true or false, not 1
                    cluster.peers = [1] | cluster.peers must be tables with node_id
                    node.listen_addr = "2380" | node.listen_addr: invalid address "2380"
                    node.listen_addr = "::1:2380" | node.listen_addr: invalid address "::1:2380"
                    node.listen_addr = "h:65536" | node.listen_addr: invalid address "h:65536"
                    node.nodeid = 1 | unknown key node.nodeid; did you mean node.node_id?
                    raft.heartbeat_ms = 1 | unknown key raft.heartbeat_ms
                    turbo = true | unknown key turbo
                    """)
    void reportsWhatIsWrongAndWhere(String line, String message) {
        assertThatThrownBy(() -> parse("# A comment first.\n" + line))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("config.toml:2: " + message);
    }

    @Test
    void longMessagesEndWithTheFix() {
        assertThatThrownBy(() -> parse("raft.election_timeout_ms = 100"))
                .hasMessageEndingWith(
                        ": heartbeat_interval_ms must be less than election_timeout_ms");
        assertThatThrownBy(() -> parse("cluster.expected_voters = 3"))
                .hasMessageEndingWith(
                        ": cluster.expected_voters mismatch: expected=3, actual=1 (self + peers)");
        assertThatThrownBy(() -> parse("node.listen_addr = \"2380\""))
                .hasMessageEndingWith(": expected host:port, as in 127.0.0.1:2379 or [::1]:2379");
    }

    /// Its configuration lists the initial members, including the one that it replaces.
    @Test
    void aMemberMayJoinAtTheAddressOfOneThatIsLost() throws Exception {
        var config =
                parse(
                        """
                        node.node_id = 4
                        node.listen_addr = "127.0.0.1:3"
                        cluster.join = true
                        [[cluster.peers]]
                        node_id = 3
                        addr = "127.0.0.1:3"
                        """);

        assertThat(config.cluster().peers()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | 127.0.0.1:1    | cluster.peers.node_id must be greater than 0
                    2 | ''             | cluster.peers.addr cannot be empty
                    1 | 127.0.0.1:1    | cluster.peers must not include current node_id
                    2 | 127.0.0.1:2380 | cluster.peers must not reuse current node listen_addr
                    9 | 127.0.0.1:1    | cluster.peers contains duplicate node_id: 9
                    2 | 127.0.0.1:9    | cluster.peers contains duplicate addr: 127.0.0.1:9
                    """)
    void reportsWhichPeerIsWrong(long id, String address, String message) {
        var text =
                """
                [[cluster.peers]]
                node_id = 9
                addr = "127.0.0.1:9"
                [[cluster.peers]]
                node_id = %d
                addr = "%s"
                """
                        .formatted(id, address);

        var failure = catchThrowableOfType(ConfigException.class, () -> parse(text));

        assertThat(failure.problems()).hasSize(1);
        assertThat(failure.problems().getFirst().message()).isEqualTo(message);
        assertThat(failure.problems().getFirst().place()).isEqualTo("config.toml:4");
    }

    @Test
    void requiresAPeersIdAndAddress() {
        assertThatThrownBy(() -> parse("[[cluster.peers]]\naddr = \"h:1\""))
                .hasMessage("config.toml:1: cluster.peers.node_id must be greater than 0");
        assertThatThrownBy(() -> parse("[[cluster.peers]]\nnode_id = 2"))
                .hasMessage("config.toml:1: cluster.peers.addr cannot be empty");
        assertThatThrownBy(() -> parse("[[cluster.peers]]\nnode_id = 2\nadr = \"h:1\""))
                .hasMessageContaining("must be tables with node_id, addr and client_addr");
    }

    @Test
    void reportsAllErrorsAtOnce() {
        var text =
                """
                [node]
                node_id = 0
                listen_adr = "x"
                [raft]
                heartbeat_interval_ms = "fast"
                """;

        var failure =
                catchThrowableOfType(
                        ConfigException.class, () -> read("c", text, Map.of("http.port", "zero")));

        assertThat(failure.problems())
                .extracting(ConfigException.Problem::toString)
                .containsExactlyInAnyOrder(
                        "c:2: node_id must be greater than 0",
                        "c:3: unknown key node.listen_adr; did you mean node.listen_addr?",
                        "c:5: raft.heartbeat_interval_ms must be an integer, not \"fast\"",
                        "http.port, set as an override: http.port must be an integer, not"
                                + " \"zero\"");
    }

    @Test
    void takesTheHttpPortFromOnePlaceOnly() throws Exception {
        assertThat(parse("http.port = 8080").clientListen()).hasToString("127.0.0.1:8080");
        assertThat(parse("http.listen_addr = \"127.0.0.1:0\"").clientListen().port()).isZero();
        assertThatThrownBy(() -> parse("http.port = 1\nhttp.listen_addr = \"h:2\""))
                .hasMessage(
                        "config.toml:1: http.port is 1, but http.listen_addr is"
                                + " h:2: set only one of them");
    }

    @Test
    void requiresARoutableAdvertiseAddress() {
        var peers = "[[cluster.peers]]\nnode_id = 2\naddr = \"10.0.0.2:2380\"\n";
        for (var nowhere : new String[] {"0.0.0.0:2380", "[::]:2380", "10.0.0.1:0"}) {
            assertThatThrownBy(
                            () -> parse("node.listen_addr = \"%s\"\n%s".formatted(nowhere, peers)))
                    .hasMessageContaining("node.advertise_addr must be an address");
        }
    }

    @Test
    void reportsTheLineOfATomlSyntaxError() {
        assertThatThrownBy(() -> parse("[node]\nnode_id = = 1"))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("config.toml:2: invalid TOML: ");
        assertThatThrownBy(() -> parse("a = 1\na = 2"))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("config.toml:");
    }

    @Test
    void reportsWhichFileItCannotRead(@TempDir Path directory) {
        var missing = directory.resolve("none.toml");
        assertThatThrownBy(() -> ConfigReader.read(missing, Overrides.none()))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(missing + ": does not exist; create it")
                .hasMessageNotContaining("Exception");
        assertThatThrownBy(() -> ConfigReader.read(directory, Overrides.none()))
                .hasMessage(directory + ": cannot be read (Is a directory); specify another file");
    }

    @Test
    void reportsInvalidUtf8(@TempDir Path directory) throws Exception {
        var file = Files.write(directory.resolve("balsa.toml"), new byte[] {(byte) 0xFF, 0});

        assertThatThrownBy(() -> ConfigReader.read(file, Overrides.none()))
                .hasMessageStartingWith(file + ": not a TOML file: invalid UTF-8");
    }

    @Test
    void rejectsAMalformedPeerList() {
        assertThatThrownBy(() -> ConfigReader.withoutFile(Map.of("cluster.peers", "2:h:1")))
                .hasMessageContaining("as in 2=127.0.0.1:22380, not \"2:h:1\"");
    }

    private static ServerConfig parse(String text) throws ConfigException {
        return ConfigReader.read("config.toml", text, Overrides.none());
    }

    private static ServerConfig read(String name, String text, Map<String, String> overrides)
            throws ConfigException {
        return ConfigReader.read(name, text, Overrides.of(overrides));
    }
}
