package io.balsa.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.StoreOptions;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.node.MergePolicy;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.SnapshotOptions;
import io.balsa.raft.node.SnapshotPolicy;
import io.balsa.raft.node.SnapshotTransferLimits;
import io.balsa.server.config.ServerConfig.Audit;
import io.balsa.server.config.ServerConfig.Format;
import io.balsa.server.config.ServerConfig.LeadershipTransfer;
import io.balsa.server.config.ServerConfig.Level;
import io.balsa.server.config.ServerConfig.LogKind;
import io.balsa.server.config.ServerConfig.LogRotation;
import io.balsa.server.config.ServerConfig.Logging;
import io.balsa.server.config.ServerConfig.Metrics;
import io.balsa.server.config.ServerConfig.PeerProtocol;
import io.balsa.server.config.ServerConfig.Raft;
import io.balsa.server.config.ServerConfig.Storage;
import io.balsa.server.service.backup.BackupLocation;
import io.balsa.server.service.backup.BackupSettings;
import io.balsa.server.service.backup.archive.RestoreTarget;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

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
                        max_payload_bytes = 2000
                        transport = "http"
                        priority = 7
                        lease_reads = true
                        clock_drift_max = 0.05
                        log_retention_entries = 0
                        log_retention_bytes = 9
                        log_segment_bytes = 1052672
                        promotion_lag_entries_max = 8
                        transfer_on_shutdown = false
                        transfer_timeout_ms = 10
                        [limits]
                        in_flight_messages_max = 1
                        """);

        assertThat(config.raft())
                .isEqualTo(
                        new Raft(
                                new Timing(500_000_000, 3_000_000_000L, 3_500_000_000L),
                                limits(300, 2000, 1),
                                new ProtocolOptions(
                                        7, 0.05, new ProtocolOptions.Retention(0, 9), 8),
                                1052672,
                                PeerProtocol.HTTP,
                                new LeadershipTransfer(false, 10_000_000),
                                true,
                                false));
    }

    @Test
    void readsTheCheckAndRepairSettings() throws Exception {
        var raft = parse("[raft]\nrepair_data = false\ncheck_contracts = true").raft();
        assertThat(raft.repairsData()).isFalse();
        assertThat(raft.checksContracts()).isTrue();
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
                        transfer_chunk_bytes = 10
                        transfer_window_bytes = 20
                        max_delta_chain = 7
                        max_delta_bytes_mb = 3
                        transfer_bytes_per_second_max = 30
                        transfer_chunk_timeout_ms = 2
                        transfer_attempts_max = 3
                        transfers_max = 4
                        """);

        assertThat(config.snapshots())
                .isEqualTo(
                        new SnapshotOptions(
                                new SnapshotPolicy(Long.MAX_VALUE, 5, 60_000_000_000L),
                                new MergePolicy(7, 3 << 20, 60_000_000_000L),
                                new SnapshotTransferLimits(10, 20, 30, 2_000_000, 3, 4)));
    }

    @Test
    void readsAndReportsUnusedStorageSettings() throws Exception {
        var config =
                parse(
                        """
                        [storage]
                        log = "rocksdb"
                        cache_bytes = 3
                        log_dir = "/fast"
                        file_bytes = 4
                        scrub_interval_secs = 5
                        enable_compression = false
                        flush_interval_ms = 2
                        """);

        assertThat(config.storage())
                .isEqualTo(
                        new Storage(
                                LogKind.ROCKSDB,
                                Path.of("/fast"),
                                StoreOptions.DEFAULT.withCacheBytes(3).withFileBytes(4),
                                5_000_000_000L,
                                List.of(
                                        "storage.enable_compression",
                                        "storage.flush_interval_ms")));
    }

    @Test
    void explainsRemovedSettings() {
        assertThatThrownBy(() -> parse("storage.engine = \"rocksdb\"\nhistory.heap_percent = 5"))
                .hasMessageContaining("storage.engine has been removed: there is one")
                .hasMessageContaining("history.heap_percent has been removed: history is on disk")
                .hasMessageNotContaining("unknown");
    }

    @Test
    void readsTheLimitOfReads() throws Exception {
        assertThat(parse("[limits]\nreads_max = 5").limits().member().readsMax()).isEqualTo(5);
    }

    /// The other limits depend on the heap.
    private static Limits limits(int entries, int bytes, int inFlight) {
        return new Limits(
                entries,
                bytes,
                inFlight,
                LimitConfigReader.queueBytes(Limits.DEFAULT.inFlightBytesMax()),
                Limits.DEFAULT.uncommittedEntriesMax(),
                LimitConfigReader.commandBytes(Limits.DEFAULT.uncommittedBytesMax()));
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

        assertThat(config.backups())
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
        assertThat(parse("").backups()).isNull();
    }

    @Test
    void readsTheLoggingAndMetricsSettings() throws Exception {
        var config =
                parse(
                        """
                        logging.level = "WARN"
                        logging.format = "json"
                        logging.audit = "changes"
                        logging.outputs = "stdout, balsa.log"
                        logging.file_bytes_max = 1
                        logging.retention_days = 2
                        logging.retention_files = 3
                        metrics.enabled = false
                        metrics.extensive = true
                        metrics.listen_addr = "0.0.0.0:9090"
                        """);

        assertThat(config.logging())
                .isEqualTo(
                        new Logging(
                                Level.WARN,
                                Format.JSON,
                                Audit.CHANGES,
                                List.of("stdout", "balsa.log"),
                                new LogRotation(1, 2, 3)));
        assertThat(config.metrics()).isEqualTo(new Metrics(false, true));
        assertThat(config.listenUrls(Listener.Purpose.METRICS)).isEmpty();
    }

    @Test
    void behavesByDefaultAsTheLibraryDoesAndTakesASnapshotEveryHour() throws Exception {
        var config = parse("");

        var second = 1_000_000_000L;
        assertThat(config.raft().limits()).isEqualTo(limits(4_096, 1 << 20, 128));
        assertThat(config.raft().options()).isEqualTo(ProtocolOptions.DEFAULT);
        assertThat(config.raft().segmentBytes()).isEqualTo(SegmentedLog.SEGMENT_BYTES);
        assertThat(config.raft().leadershipTransfer())
                .isEqualTo(new LeadershipTransfer(true, 2 * second));
        assertThat(config.raft().repairsData()).isTrue();
        assertThat(config.raft().checksContracts()).isFalse();
        assertThat(config.limits().member())
                .usingRecursiveComparison()
                .ignoringFields("inboxMessageBytesMax", "entryCacheBytesMax")
                .isEqualTo(NodeLimits.DEFAULT);
        assertThat(config.snapshots().transfer()).isEqualTo(SnapshotTransferLimits.DEFAULT);
        assertThat(config.snapshots().policy())
                .isEqualTo(new SnapshotPolicy(100_000, 256 << 20, 3_600 * second));
        assertThat(config.logging())
                .isEqualTo(
                        new Logging(
                                Level.INFO,
                                Format.TEXT,
                                Audit.OFF,
                                List.of("stderr"),
                                new LogRotation(0, 0, 0)));
        assertThat(config.metrics()).isEqualTo(new Metrics(true, false));
        assertThat(config.storage().log()).isEqualTo(LogKind.SEGMENTED);
        assertThat(config.storage().unusedKeys()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    raft.election_timeout_max_ms = 1000 | election_timeout_ms must be less than ele
                    raft.max_payload_entries = 0 | max_payload_entries must be greater than 0
                    raft.max_payload_bytes = 9000000 | raft.max_payload_bytes must be at most
                    raft.priority = 101 | raft.priority must be at most 100, not 101
                    raft.priority = -1 | priority must be from 0 to 100
                    raft.clock_drift_max = 1 | raft.clock_drift_max must be from 0 to less than 1
                    raft.clock_drift_max = "x" | raft.clock_drift_max must be a number, not "x"
                    raft.log_retention_entries = -1 | log_retention_entries cannot be negative
                    raft.log_segment_bytes = 1044480 | log_segment_bytes must be at least 1 MiB: sm
                    raft.log_segment_bytes = 1048577 | log_segment_bytes must be a multiple of 4096
                    raft.log_segment_bytes = 1073745920 | raft.log_segment_bytes must be at most
                    tracing.endpoint = "collector:4318" | tracing.endpoint must be the http
                    tracing.sample_ratio = 1.5 | tracing.sample_ratio must be from 0 to 1, not 1.5
                    tracing.service_name = "" | tracing.service_name cannot be empty
                    raft.transport = "udp" | raft.transport must be one of grpc, http, tcp, not
                    raft.transfer_timeout_ms = 0 | transfer_timeout_ms must be greater than 0
                    snapshot.checkpoint_interval_secs = -1 | checkpoint_interval_secs cannot be neg
                    snapshot.transfer_window_bytes = 9 | transfer_window_bytes must be at least tra
                    snapshot.transfer_attempts_max = 0 | transfer_attempts_max must be greater than
                    snapshot.max_delta_chain = 0 | max_delta_chain must be greater than 0
                    storage.flush_interval_ms = 0 | flush_interval_ms must be greater than 0
                    limits.reads_max = 0 | reads_max must be greater than 0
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
        return ConfigReader.parse("config.toml", text, Map.of());
    }
}
