package io.balsa.simulator.cluster;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.world.Fingerprint;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// The settings of the members of one run. Members differ in whatever they may differ in.
///
/// @param size the number of initial members
/// @param lastId the highest id that a member may get
/// @param hasLeaseReads whether leaders serve reads from a lease, which needs equal timeouts and
///   good clocks
/// @param overrides settings that workloads need on all members. They add them before the start
public record ClusterSettings(
        long seed, int size, int lastId, boolean hasLeaseReads, Map<String, String> overrides) {
    /// The shortest and the longest election timeout that any member may have.
    public static final long ELECTION_MILLIS_MIN = 200;

    public static final long ELECTION_MILLIS_MAX = 600;

    /// The settings of a member.
    ///
    /// @param generation 0 at first; another number gives other settings, as after an upgrade
    public Map<String, String> of(long id, int generation) {
        var random = new SplittableRandom(Fingerprint.mix(Fingerprint.mix(seed, id), generation));
        var timing = hasLeaseReads ? new SplittableRandom(seed) : random;
        var election = timing.nextLong(ELECTION_MILLIS_MIN, ELECTION_MILLIS_MAX / 2);
        var drawn = new TreeMap<String, Object>();
        drawn.put("node.name", "m%d.%d".formatted(id, generation));
        drawn.put("raft.heartbeat_interval_ms", timing.nextLong(50, 70));
        drawn.put("raft.election_timeout_ms", election);
        drawn.put("raft.election_timeout_max_ms", 2 * election);
        drawn.put("raft.lease_reads", hasLeaseReads);
        drawn.put("internal.transfer_on_shutdown", random.nextInt(4) > 0);
        drawn.put("limits.store_bytes_max", 1 << 30);
        drawn.put("limits.index_bytes_max", 1 << 30); // The default depends on the heap.
        drawn.put("limits.watch_progress_interval_ms", random.nextLong(100, 2_000));
        if (random.nextBoolean()) {
            drawn.put("raft.max_payload_entries", random.nextInt(1, 20));
        }
        // A follower whose disk is slow sends receipts by its own window, for the leader's.
        var shared = new SplittableRandom(~seed).split();
        if (shared.nextBoolean()) {
            drawn.put("internal.in_flight_messages_max", shared.nextInt(1, 8));
        }
        if (random.nextInt(3) > 0) {
            drawn.put("snapshot.entries_max", random.nextInt(10, 100));
            drawn.put("snapshot.max_delta_chain", random.nextInt(1, 5));
            drawn.put("internal.transfer_chunk_bytes", random.nextInt(200, 4_000));
            drawn.put("internal.transfer_chunk_timeout_ms", ELECTION_MILLIS_MAX);
            drawn.put("internal.log_retention_entries", random.nextInt(0, 20));
        }
        if (random.nextInt(5) == 0) {
            drawn.put("history.retention_revisions", random.nextInt(5, 50));
        }
        drawStorage(drawn, random);
        var settings = SimulatedCluster.settings(id, size);
        drawn.forEach((key, value) -> settings.put(key, value.toString()));
        settings.putAll(overrides);
        var quotaFactor = random.nextDouble(1, 1.25);
        settings.computeIfPresent(
                "limits.store_bytes_max",
                (_, bytes) -> Long.toString((long) (quotaFactor * Long.parseLong(bytes))));
        return settings;
    }

    /// A run writes only a few KB. With these sizes, most reads still go to the disk, and files are
    /// finished, cleaned and scrubbed.
    private static void drawStorage(Map<String, Object> drawn, SplittableRandom random) {
        if (random.nextInt(8) > 0) {
            drawn.put("internal.cache_bytes", random.nextBoolean() ? 0 : random.nextInt(2_000));
        }
        drawn.put("internal.file_bytes", random.nextInt(400, random.nextBoolean() ? 800 : 4_000));
        drawn.put("internal.scrub_interval_secs", random.nextInt(1, 4));
    }

    /// How many recent changes a member keeps in memory, which no setting decides.
    public int recentChangesMax(MemberId member) {
        var random = new SplittableRandom(Fingerprint.mix(~seed, member.value()));
        return random.nextInt(1, random.nextInt(4) > 0 ? 8 : 1_000);
    }
}
