package io.balsa.server.config;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.kv.store.model.KvLimits;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.model.WorkLimits;
import io.balsa.raft.node.NodeLimits;
import io.balsa.server.config.ServerConfig.Limits;
import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.net.limit.ClientPortLimits;
import io.balsa.server.net.limit.ClientPortLimits.KeepAlive;
import io.balsa.server.net.limit.ClientPortLimits.Timeouts;
import io.balsa.server.service.memory.HeapPart;
import io.balsa.server.service.watch.WatchLimits;

/// Reads the `limits` section.
final class LimitConfigReader {
    static final long BYTES_MAX = 1L << 40;
    private static final long MILLIS_MAX = 86_400_000;
    private static final int COUNT_MAX = 64 << 20;

    /// The cached entries, and those in flight to each of two followers, take half of
    /// [HeapPart#REPLICATION]. The other half is for commands that other members forward.
    private static final int QUEUES = 6;

    private final Settings settings;

    LimitConfigReader(Settings settings) {
        this.settings = settings;
    }

    /// @param hasTls whether clients may connect with TLS
    Limits limits(boolean hasTls) {
        var defaults = KvLimits.DEFAULT;
        var request = count("request_bytes_max", defaults.requestBytesMax());
        var requests =
                new KvLimits(
                        request,
                        count("key_bytes_max", request),
                        count("value_bytes_max", request),
                        count("txn_operations_max", defaults.operationsMax()),
                        new WorkLimits(
                                count("txn_keys_max", (int) defaults.work().transactionKeysMax())));
        return new Limits(requests, port(hasTls), watches(), quota(), member());
    }

    private ClientPortLimits port(boolean hasTls) {
        var defaults = ClientPortLimits.defaults();
        var timeouts = defaults.timeouts();
        return new ClientPortLimits(
                count("connections_max", ClientPortLimits.affordableConnections(hasTls)),
                count("calls_per_connection_max", defaults.callsPerConnectionMax()),
                count("http_head_bytes_max", defaults.httpHeadBytesMax()),
                defaults.httpBodyBytesMax(),
                defaults.grpcMessageBytesMax(),
                new Timeouts(
                        millis("handshake_timeout_ms", timeouts.handshakeTimeoutNanos()),
                        millis("request_timeout_ms", timeouts.requestTimeoutNanos()),
                        millis("response_timeout_ms", timeouts.responseTimeoutNanos()),
                        timeouts.drainTimeoutNanos()),
                keepAlive(defaults.keepAlive()));
    }

    private KeepAlive keepAlive(KeepAlive defaults) {
        return new KeepAlive(
                millis("keepalive_interval_ms", defaults.intervalNanos()),
                millis("keepalive_timeout_ms", defaults.timeoutNanos()));
    }

    private WatchLimits watches() {
        return new WatchLimits(
                count("watches_per_connection_max", WatchLimits.CONNECTION_WATCHES_MAX),
                millis("watch_progress_interval_ms", WatchLimits.PROGRESS_INTERVAL_NANOS));
    }

    private Quota quota() {
        var bytes = bytesOrZero("store_bytes_max");
        var index = bytesOrZero("index_bytes_max");
        return new Quota(bytes, index > 0 ? index : heapBytes(HeapPart.STATE));
    }

    /// 0 selects the default, which depends on the machine.
    private long bytesOrZero(String key) {
        var bounds = new Bounds(0, BYTES_MAX, key + " cannot be negative");
        return settings.number("limits." + key, 0, bounds);
    }

    private long millis(String key, long defaultValue) {
        return MILLISECONDS.toNanos(limit(key, NANOSECONDS.toMillis(defaultValue), MILLIS_MAX));
    }

    private NodeLimits member() {
        var defaults = NodeLimits.DEFAULT;
        return new NodeLimits(
                defaults.commandBytesMax(),
                defaults.inboxRequestsMax(),
                defaults.inboxRequestBytesMax(), // Their clients are charged for them.
                defaults.inboxMessagesMax(),
                commandBytes(defaults.inboxMessageBytesMax()),
                count("reads_max", defaults.readsMax()),
                queueBytes(defaults.entryCacheBytesMax()),
                defaults.unappliedBytesMax(), // They are read from the log.
                defaults.requestTimeoutNanos());
    }

    int count(String key, int defaultValue) {
        return (int) limit(key, defaultValue, COUNT_MAX);
    }

    /// The size of a queue of log entries: the library's default, or less in a small heap. An empty
    /// queue takes an entry of any size.
    static long queueBytes(long defaultBytes) {
        return Math.min(heapBytes(HeapPart.REPLICATION) / QUEUES, defaultBytes);
    }

    /// The size of a queue that rejects commands when it is full, those of all clients alike. The
    /// commands are charged to their clients, on the members that they called, and this is more
    /// than the ledgers of three such members admit.
    static long commandBytes(long defaultBytes) {
        return Math.min(heapBytes(HeapPart.CLIENTS), defaultBytes);
    }

    static long heapBytes(HeapPart part) {
        return part.bytes(Runtime.getRuntime().maxMemory());
    }

    private long limit(String key, long defaultValue, long max) {
        var bounds = new Bounds(1, max, key + " must be greater than 0");
        return settings.number("limits." + key, defaultValue, bounds);
    }
}
