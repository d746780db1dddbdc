package io.balsa.server.main.config;

import io.balsa.raft.managed.ManagedMemberBuilder;
import io.balsa.server.kernel.runtime.memory.HeapPart;
import io.balsa.server.kernel.store.LargestEntry;

import java.time.Duration;

/// Passes a configuration on to the Raft library, with limits that fit the heap.
public final class RaftSettings {
    /// The cached entries, and those in flight to each of two followers, take half of
    /// [HeapPart#REPLICATION]. The other half is for commands that other members forward. A
    /// follower needs neither, and buffers its log and its revisions there while its disk is slow.
    private static final int REPLICATION_QUEUES = 6;

    private static final long QUEUE_BYTES_MAX = 16 << 20;
    private static final long PENDING_BYTES_MAX = 64 << 20;

    private RaftSettings() {}

    /// Returns `raft`, with the settings of `config`.
    public static <R> ManagedMemberBuilder<R> applied(
            ServerConfig config, ManagedMemberBuilder<R> raft) {
        var interval = config.get(Settings.SNAPSHOT_INTERVAL);
        raft.id(config.node().id().value())
                .timing(
                        config.get(Settings.HEARTBEAT),
                        config.get(Settings.ELECTION_TIMEOUT),
                        config.get(Settings.ELECTION_TIMEOUT_MAX))
                .priority(config.get(Settings.PRIORITY))
                .promotionDelay(Duration.ofNanos(config.automation().promotionDelayNanos()))
                .commandBytesMax(LargestEntry.bytes(Runtime.getRuntime().maxMemory()))
                .messageEntriesMax(config.get(Settings.MESSAGE_ENTRIES_MAX))
                .inFlightMax(config.get(Settings.IN_FLIGHT_MESSAGES_MAX), queueBytes())
                .entryCacheBytesMax(queueBytes())
                .pendingBytesMax(pendingBytes())
                .pendingReadsMax(config.get(Settings.READS_MAX))
                .snapshotAfter(
                        config.get(Settings.SNAPSHOT_ENTRIES),
                        config.get(Settings.SNAPSHOT_BYTES),
                        interval)
                .retainLog(
                        config.get(Settings.LOG_RETENTION_ENTRIES),
                        config.get(Settings.LOG_RETENTION_BYTES))
                .mergeDeltasAfter(
                        config.get(Settings.DELTAS_MAX),
                        config.get(Settings.DELTA_MEBIBYTES_MAX) << 20,
                        interval)
                .transferBytesPerSecondMax(config.get(Settings.TRANSFER_RATE))
                .transferChunks(
                        config.get(Settings.CHUNK_BYTES), config.get(Settings.CHUNK_TIMEOUT));
        if (config.get(Settings.LEASE_READS)) {
            raft.leaseReads(config.get(Settings.CLOCK_DRIFT_MAX));
        }
        return config.get(Settings.CHECK_CONTRACTS) ? raft.checkContracts() : raft;
    }

    /// The size of a queue of log entries, which is less in a small heap. An empty queue takes an
    /// entry of any size.
    public static long queueBytes() {
        return Math.min(
                ServerConfig.heapBytes(HeapPart.REPLICATION) / REPLICATION_QUEUES, QUEUE_BYTES_MAX);
    }

    /// The size of a queue that rejects commands when it is full, those of all clients alike. The
    /// commands are charged to their clients, on the members that they called, and this is more
    /// than the ledgers of three such members admit.
    private static long pendingBytes() {
        return Math.min(ServerConfig.heapBytes(HeapPart.CLIENTS), PENDING_BYTES_MAX);
    }
}
