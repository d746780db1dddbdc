package io.balsa.server.config;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.ProtocolOptions.Retention;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.server.config.ServerConfig.LeadershipTransfer;
import io.balsa.server.config.ServerConfig.PeerProtocol;
import io.balsa.server.config.ServerConfig.Raft;
import io.balsa.server.config.Settings.Bounds;

/// Reads the `raft` section, and the leader's limits from `limits`.
final class RaftConfigReader {
    private static final String HEARTBEAT = "raft.heartbeat_interval_ms";
    private static final String ELECTION = "raft.election_timeout_ms";
    private static final String ELECTION_MAX = "raft.election_timeout_max_ms";
    private static final long HEARTBEAT_MILLIS = 100;
    private static final long ELECTION_MILLIS = 1_000;
    private static final long TIMEOUT_MILLIS_MAX = 600_000;

    /// Bounds how long a shutdown can take.
    private static final long TRANSFER_MILLIS_MAX = 20_000;

    private static final int PAYLOAD_ENTRIES_MAX = 1_000_000;

    /// A message must fit into a frame, with its headers.
    private static final int PAYLOAD_BYTES_MAX = 8 << 20;

    private static final int SEGMENT_BYTES_MIN = 1 << 20;

    /// Ordinary clocks drift by less than a tenth of this.
    private static final double DRIFT = 0.01;

    private final Settings settings;
    private final LimitConfigReader sizes;

    RaftConfigReader(Settings settings) {
        this.settings = settings;
        this.sizes = new LimitConfigReader(settings);
    }

    Raft raft() {
        var timing = timing();
        return new Raft(
                timing,
                limits(),
                options(),
                segmentBytes(),
                settings.choice("raft.transport", PeerProtocol.TCP),
                leadershipTransfer(timing),
                settings.flag("raft.repair_data", true),
                settings.flag("raft.check_contracts", false));
    }

    private Timing timing() {
        var heartbeat = millis(HEARTBEAT, HEARTBEAT_MILLIS);
        var election = millis(ELECTION, ELECTION_MILLIS);
        var latest = millis(ELECTION_MAX, 2 * election, 2 * TIMEOUT_MILLIS_MAX);
        if (heartbeat >= election) {
            settings.addError(
                    settings.layer(HEARTBEAT).compareTo(settings.layer(ELECTION)) >= 0
                                    && settings.has(HEARTBEAT)
                            ? HEARTBEAT
                            : ELECTION,
                    "heartbeat_interval_ms must be less than election_timeout_ms");
            return new Timing(1, 2, 3);
        }
        if (latest <= election) {
            settings.addError(
                    settings.has(ELECTION_MAX) ? ELECTION_MAX : ELECTION,
                    "election_timeout_ms must be less than election_timeout_max_ms:"
                            + " without randomized timeouts, elections end in split votes");
            return new Timing(1, 2, 3);
        }
        return new Timing(
                MILLISECONDS.toNanos(heartbeat),
                MILLISECONDS.toNanos(election),
                MILLISECONDS.toNanos(latest));
    }

    private Limits limits() {
        var defaults = Limits.DEFAULT;
        return new Limits(
                (int)
                        settings.number(
                                "raft.max_payload_entries",
                                defaults.messageEntriesMax(),
                                positive("max_payload_entries", PAYLOAD_ENTRIES_MAX)),
                (int)
                        settings.number(
                                "raft.max_payload_bytes",
                                defaults.messageBytesMax(),
                                positive("max_payload_bytes", PAYLOAD_BYTES_MAX)),
                sizes.count("in_flight_messages_max", defaults.inFlightMessagesMax()),
                LimitConfigReader.queueBytes(defaults.inFlightBytesMax()),
                defaults.uncommittedEntriesMax(),
                LimitConfigReader.commandBytes(defaults.uncommittedBytesMax()));
    }

    private ProtocolOptions options() {
        var defaults = ProtocolOptions.DEFAULT;
        var priority =
                settings.number(
                        "raft.priority",
                        defaults.priority(),
                        new Bounds(0, 100, "priority must be from 0 to 100"));
        var hasLease = settings.flag("raft.lease_reads", false);
        var drift = settings.fraction("raft.clock_drift_max", DRIFT);
        var retention =
                new Retention(
                        natural("log_retention_entries", defaults.retention().entriesMax()),
                        natural("log_retention_bytes", defaults.retention().bytesMax()));
        return new ProtocolOptions(
                (int) priority,
                hasLease ? drift : ProtocolOptions.NO_LEASE,
                retention,
                natural("promotion_lag_entries_max", defaults.promotionLagEntriesMax()));
    }

    private int segmentBytes() {
        var key = "raft.log_segment_bytes";
        var bounds =
                new Bounds(
                        SEGMENT_BYTES_MIN,
                        SegmentedLog.SEGMENT_BYTES_MAX,
                        "log_segment_bytes must be at least 1 MiB: smaller segments roll"
                                + " over too often");
        var bytes = (int) settings.number(key, SegmentedLog.SEGMENT_BYTES, bounds);
        if (bytes % SegmentedLog.PAGE_BYTES != 0) {
            settings.addError(
                    key, "log_segment_bytes must be a multiple of 4096, not %d".formatted(bytes));
        }
        return bytes;
    }

    /// A transfer takes a few round trips, and the core gives up after an election timeout.
    private LeadershipTransfer leadershipTransfer(Timing timing) {
        var defaults = NANOSECONDS.toMillis(timing.electionMaxNanos());
        var defaultValue = Math.clamp(defaults, 1, TRANSFER_MILLIS_MAX);
        var timeoutMillis = millis("raft.transfer_timeout_ms", defaultValue, TRANSFER_MILLIS_MAX);
        return new LeadershipTransfer(
                settings.flag("raft.transfer_on_shutdown", true),
                MILLISECONDS.toNanos(timeoutMillis));
    }

    private long natural(String key, long defaultValue) {
        var bounds = new Bounds(0, LimitConfigReader.BYTES_MAX, key + " cannot be negative");
        return settings.number("raft." + key, defaultValue, bounds);
    }

    private long millis(String key, long defaultValue) {
        return millis(key, defaultValue, TIMEOUT_MILLIS_MAX);
    }

    private long millis(String key, long defaultValue, long max) {
        return settings.number(key, defaultValue, positive(key.replaceFirst("raft\\.", ""), max));
    }

    private static Bounds positive(String name, long max) {
        return new Bounds(1, max, name + " must be greater than 0");
    }
}
