package io.balsa.server.main.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.managed.ConfiguredRaft;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.MergePolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.features.backup.BackupFeature;
import io.balsa.server.features.backup.ContinuousBackup.BackupSettings;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.port.limit.ClientPortLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

class EveryFieldTest {
    @Test
    void readsTheRaftSettings() throws Exception {
        var config =
                parse(
"""
[raft]
heartbeat_interval_ms = 500
election_timeout_ms = 3000
election_timeout_max_ms = 3500
max_payload_entries = 300
priority = 7
lease_reads = true
[internal]
clock_drift_max = 0.05
log_retention_entries = 0
log_retention_bytes = 9
""");

        assertThat(ConfiguredRaft.of(config).timing())
                .isEqualTo(new Timing(500_000_000, 3_000_000_000L, 3_500_000_000L));
        assertThat(ConfiguredRaft.of(config).replicationLimits().messageEntriesMax())
                .isEqualTo(300);
        assertThat(ConfiguredRaft.of(config).protocolOptions())
                .isEqualTo(
                        new ProtocolOptions(7, 0.05, new ProtocolOptions.Retention(0, 9), 1_000));
    }

    @Test
    void readsTheSnapshotSettings() throws Exception {
        var config =
                parse(
                        """
                        [snapshot]
                        checkpoint_interval_secs = 60
                        entries_max = 0
                        bytes_max = 5
                        max_delta_chain = 7
                        max_delta_bytes_mb = 3
                        transfer_bytes_per_second_max = 30
                        """);

        assertThat(ConfiguredRaft.of(config).snapshots())
                .isEqualTo(
                        new SnapshotOptions(
                                new SnapshotPolicy(Long.MAX_VALUE, 5, 60_000_000_000L),
                                new MergePolicy(7, 3 << 20, 60_000_000_000L),
                                SnapshotTransferLimits.DEFAULT.withBytesPerSecondMax(30)));
    }

    @Test
    void readsTheBackupSettings() throws Exception {
        var config =
                parse(
                        """
                        [backup]
                        url = "saved"
                        interval_secs = 60
                        retention_secs = 3600
                        key_file = "key"
                        [restore]
                        from = "s3://old"
                        to = "2026-12-20T18:00:00Z"
                        key_file = "old-key"
                        [cluster]
                        join_addrs = "127.0.0.1:2380"
                        """);

        assertThat(BackupFeature.configured(config))
                .isEqualTo(
                        new BackupSettings(
                                new BackupLocation("saved", Path.of("key")),
                                Duration.ofMinutes(1),
                                Duration.ofHours(1)));
        assertThat(config.restore())
                .isEqualTo(
                        new ServerConfig.Restore(
                                new BackupLocation("s3://old", Path.of("old-key")),
                                new RestoreTarget.Time(Instant.parse("2026-12-20T18:00:00Z"))));
        assertThat(BackupFeature.configured(parse(""))).isNull();
    }

    @Test
    void behavesByDefaultAsTheLibraryDoesAndTakesASnapshotEveryHour() throws Exception {
        var config = parse("");

        assertThat(ConfiguredRaft.of(config).replicationLimits())
                .usingRecursiveComparison()
                .ignoringFields("inFlightBytesMax", "uncommittedBytesMax")
                .isEqualTo(Limits.DEFAULT);
        assertThat(ConfiguredRaft.of(config).nodeLimits())
                .usingRecursiveComparison()
                .ignoringFields("commandBytesMax", "inboxMessageBytesMax", "entryCacheBytesMax")
                .isEqualTo(NodeLimits.DEFAULT);
        assertThat(ConfiguredRaft.of(config).protocolOptions()).isEqualTo(ProtocolOptions.DEFAULT);
        assertThat(config.portLimits()).isEqualTo(ClientPortLimits.defaults());
        assertThat(config.member().transferNanos()).isEqualTo(2_000_000_000L);
        assertThat(ConfiguredRaft.of(config).snapshots().transfer())
                .isEqualTo(SnapshotTransferLimits.DEFAULT);
        assertThat(ConfiguredRaft.of(config).snapshots().merges()).isEqualTo(MergePolicy.DEFAULT);
        assertThat(ConfiguredRaft.of(config).snapshots().policy())
                .isEqualTo(new SnapshotPolicy(100_000, 256 << 20, 3_600_000_000_000L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    raft.election_timeout_max_ms = 1000 | election_timeout_ms must be less than ele
                    raft.priority = 101 | raft.priority must be at most 100, not 101
                    raft.priority = -1 | raft.priority cannot be negative
                    internal.clock_drift_max = 1 | internal.clock_drift_max must be less than 1
                    internal.clock_drift_max = "x" | internal.clock_drift_max must be a number
                    internal.log_segment_bytes = 1048577 | internal.log_segment_bytes must be a mul
                    tracing.endpoint = "collector:4318" | tracing.endpoint must be the http
                    tracing.sample_ratio = 1.5 | tracing.sample_ratio must be from 0 to 1, not 1.5
                    raft.transport = "udp" | raft.transport must be one of grpc, http, tcp, not
                    logging.level = "loud" | logging.level must be one of trace, debug, info, warn,
                    logging.format = "xml" | logging.format must be one of text, json, not "xml"
                    http.listen_addr = "127.0.0.1:2380" | http.listen_addr must differ from node.li
                    cluster.join = true | cluster.join requires members of the cluster
                    storage.compression = 1 | unknown key storage.compression
                    """)
    void reportsWhatIsWrongAndWhere(String line, String message) {
        assertThatThrownBy(() -> parse("\n\n" + line))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("config.toml:3: " + message)
                .message()
                .doesNotContain("\n");
    }

    @Test
    void acceptsOnlyAHexClusterIdAndOnlyForJoining() {
        reportsWhatIsWrongAndWhere(
                "cluster.id = \"blue\"", "cluster.id must be 1 to 16 hexadecimal digits");
        reportsWhatIsWrongAndWhere(
                "cluster.id = \"b965b44c741dbcd8\"", "cluster.id applies only to a joining member");
    }

    @Test
    void countsOnlyTheInitialMembersForOneThatJoins() throws Exception {
        var text =
                """
                [cluster]
                join = true
                expected_voters = %d
                [[cluster.peers]]
                node_id = 2
                addr = "127.0.0.1:1"
                """;

        assertThat(parse(text.formatted(1)).cluster().isJoining()).isTrue();
        assertThatThrownBy(() -> parse(text.formatted(2)))
                .hasMessage(
                        "config.toml:3: cluster.expected_voters mismatch: expected=2, actual=1"
                                + " (peers)");
        assertThatThrownBy(() -> parse(text.formatted(1).replace("join", "bootstrap = true\njoin")))
                .hasMessageContaining("mutually exclusive");
    }

    private static ServerConfig parse(String text) throws ConfigException {
        return ConfigReader.read("config.toml", text, Overrides.none());
    }
}
