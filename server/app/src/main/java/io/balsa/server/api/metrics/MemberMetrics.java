package io.balsa.server.api.metrics;

import static io.balsa.server.api.metrics.Exposition.doubling;

import io.balsa.base.Histogram;
import io.balsa.raft.RaftState;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.metrics.RaftGauge;
import io.balsa.server.api.binding.RoleNames;
import io.balsa.server.api.metrics.Exposition.Distribution;
import io.balsa.server.api.metrics.Exposition.Labels;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.runtime.memory.HeapPart;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.store.ReplicatedStore.StoreUsage;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Problem.Kind;
import io.balsa.wire.v1.ClusterHealth.Status;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The state of a member under Balsa's own names. To add a metric, add a line here.
record MemberMetrics(Kernel member, StoreUsage usage, SnapshotChain snapshot) {
    private static final List<String> ROLES =
            List.of("Leader", "Follower", "PreCandidate", "Candidate", "Learner", "Removed");

    void write(Exposition out) {
        var state = member.node().state();
        writeLibrary(out.with("member", state.member()), state);
        writeRaft(out, state);
        writeStore(out);
        writeFiles(out);
        writeMemory(out);
        writeWatches(out);
        writeHealth(out, member.health().verdict());
    }

    /// What the library's Micrometer binding exports, under the same names.
    private void writeLibrary(Exposition out, RaftState state) {
        var node = member.node();
        for (var gauge : RaftGauge.OF_MEMBER) {
            family(out, gauge).set(gauge.value().applyAsDouble(state));
        }
        for (var gauge : RaftGauge.OF_FOLLOWER) {
            var family = family(out, gauge);
            state.followers()
                    .forEach((id, status) ->
                            family.set(
                                    Labels.of("follower", id),
                                    gauge.value()
                                            .applyAsDouble(new RaftGauge.Follower(state, status))));
        }
        var counters = node.counters();
        for (var counter : RaftCounter.values()) {
            out.counter(
                            "raft_%s_total".formatted(counter.name().toLowerCase(Locale.ROOT)),
                            counter.what())
                    .set(counters.of(counter));
        }
        var rejections = out.counter("raft_rejections_total", "Requests rejected by a limit.");
        counters.rejections()
                .forEach((limit, count) -> rejections.set(Labels.of("limit", limit), count));
        var stages = new LinkedHashMap<Labels, Histogram>();
        node.stages().forEach((stage, times) -> stages.put(Labels.of("stage", stage), times));
        writeTimes(out, "raft_entry", "Latency of entries up to a stage.", stages);
        writeTimes(
                out,
                "raft_disk_write",
                "Latency of a batched write to the log.",
                Map.of(Labels.NONE, node.diskWrites()));
    }

    private static Exposition.Family family(Exposition out, RaftGauge<?> gauge) {
        var unit = gauge.unit() == null ? "" : "_" + gauge.unit();
        return out.gauge(gauge.name().replace('.', '_') + unit, gauge.what());
    }

    private static void writeTimes(
            Exposition out, String name, String help, Map<Labels, Histogram> series) {
        var summary = out.summary(name + "_seconds", help);
        series.forEach(
                (labels, times) -> summary.set(labels, times.count(), times.totalNanos() / 1e9));
        var percentiles = out.gauge(name + "_percentile_seconds", "The same since the start.");
        for (var rank : RaftGauge.PERCENTILES) {
            series.forEach((labels, times) ->
                    percentiles.set(
                            labels.and("percentile", rank), times.nanosAtPercentile(rank) / 1e9));
        }
    }

    private void writeRaft(Exposition out, RaftState state) {
        out.gauge("raft_current_term", "The current term.").set(state.term());
        out.gauge("raft_commit_index", "The commit index.").set(state.commitIndex());
        out.gauge("raft_applied_index", "The applied index.").set(state.appliedIndex());
        out.gauge("raft_log_length", "The last log index.").set(state.lastEntry().index());
        out.gauge("storage_log_entries", "Entries in the log.")
                .set(state.lastEntry().index() - state.log().purged().index());
        var roles = out.gauge("raft_state", "1 for the current role, 0 for the others.");
        ROLES.forEach(role ->
                roles.set(Labels.of("state", role), RoleNames.name(state).equals(role) ? 1 : 0));
        var latencies =
                out.histogram(
                        "raft_entry_duration_seconds",
                        doubling("0.000016", 21),
                        "Latency of entries up to a stage.");
        member.node()
                .stages()
                .forEach((stage, times) ->
                        latencies.set(Labels.of("stage", stage), Distribution.seconds(times)));

        var counters = member.node().counters();
        var votes = out.counter("raft_vote_requests_total", "Responses to vote requests.");
        votes.set(Labels.of("granted", true), counters.of(RaftCounter.VOTES_GRANTED));
        votes.set(Labels.of("granted", false), counters.of(RaftCounter.VOTES_REJECTED));
        out.counter("storage_snapshots_created_total", "Snapshots taken.")
                .set(counters.of(RaftCounter.SNAPSHOTS_BUILT));
        out.counter("storage_snapshots_restored_total", "Snapshots installed.")
                .set(counters.of(RaftCounter.SNAPSHOTS_INSTALLED));
        out.gauge("raft_snapshot_checkpoint_size_bytes", "Size of the latest snapshot's base.")
                .set(snapshot.baseBytes());
        out.gauge("raft_snapshot_delta_chain_length", "Deltas on top of it.")
                .set(snapshot.deltas());
        out.gauge("raft_snapshot_delta_cumulative_mb", "Their size, in MiB.")
                .set(snapshot.deltaBytes() / (double) (1 << 20));
    }

    private void writeStore(Exposition out) {
        var quota = member.store().effectiveQuota();
        var compactions = member.compactions().totals();
        out.gauge("storage_keys_total", "Keys.").set(usage.keys().keys());
        out.gauge("storage_size_bytes", "Size of keys and values.").set(usage.keys().bytes());
        out.gauge("storage_history_bytes", "Logical size of the history.")
                .set(usage.historyBytes());
        out.gauge("storage_index_bytes", "Heap used by the index.").set(usage.indexBytes());
        out.gauge("storage_index_quota_bytes", "Limit of the index.").set(quota.indexBytes());
        out.gauge("storage_quota_used_bytes", "Size of data and history.").set(usage.sizeBytes());
        out.gauge("storage_quota_bytes", "Limit of data and history.").set(quota.bytes());
        out.gauge("storage_nospace", "1 while puts are rejected.").set(member.store().isFull());
        out.counter("storage_compactions_total", "Compactions applied.").set(compactions.count());
        out.counter("storage_compacted_bytes_total", "History removed.").set(compactions.bytes());
    }

    private void writeFiles(Exposition out) {
        var files = member.upkeep().statistics();
        var progress = member.upkeep().progress();
        out.gauge("storage_files", "Revision files.").set(files.files());
        out.gauge("storage_files_bytes", "Size of the revision files.").set(files.bytes());
        out.gauge("storage_disk_free_bytes", "Free disk space.")
                .set(member.node().diskSpace().freeBytes());
        out.gauge("storage_pins", "Readers that keep compacted values readable.").set(files.pins());
        out.gauge("storage_pinned_bytes", "Deleted files that readers hold open.")
                .set(files.pinnedBytes());
        out.counter("storage_cache_misses_total", "Values read from disk.")
                .set(files.cacheMisses());
        out.gauge("storage_cleaning_pending_bytes", "Disk space that cleaning is going to free.")
                .set(files.deadBytes());
        out.counter("storage_cleaning_written_bytes_total", "Bytes rewritten by cleaning.")
                .set(files.cleanedBytes());
        out.counter("storage_scrubbed_bytes_total", "Bytes verified by scrubs.")
                .set(files.scrubbedBytes());
        out.counter("storage_scrubs_total", "Completed scrubs.").set(progress.scrubPasses());
        out.gauge("storage_scrub_progress_ratio", "Verified share of the latest scrub.")
                .set(progress.scrubbedShare());
        out.gauge("storage_damaged_files", "Revision files with a bad block.")
                .set(files.damaged().size());
        out.counter("storage_repaired_files_total", "Damaged files replaced.")
                .set(progress.repairedFiles());
    }

    private void writeMemory(Exposition out) {
        var ledger = member.runtime().memory();
        var limits = out.gauge("balsa_memory_limit_bytes", "Size of a part of the heap.");
        for (var part : HeapPart.values()) {
            limits.set(Labels.of("part", part), part.bytes(Runtime.getRuntime().maxMemory()));
        }
        var used = out.gauge("balsa_memory_bytes", "Memory in use of a part of the heap.");
        used.set(Labels.of("part", HeapPart.STATE), member.store().stateHeapBytes());
        used.set(Labels.of("part", HeapPart.CACHE), member.upkeep().statistics().cacheBytes());
        used.set(Labels.of("part", HeapPart.CONNECTIONS), ledger.connectionBytes());
        used.set(Labels.of("part", HeapPart.CLIENTS), clientBytes(member));
        var held =
                out.gauge("balsa_client_memory_bytes", "Memory that clients make the member hold.");
        Stream.of(Account.values())
                .forEach(account -> held.set(Labels.of("account", account), ledger.used(account)));
        var shortages =
                out.counter(
                        "balsa_client_memory_shortages_total",
                        "Times that a client could not get memory at once.");
        Stream.of(Account.values())
                .forEach(account ->
                        shortages.set(Labels.of("account", account), ledger.shortages(account)));
    }

    static long clientBytes(Kernel member) {
        return Stream.of(Account.values()).mapToLong(member.runtime().memory()::used).sum();
    }

    private void writeWatches(Exposition out) {
        var watches = member.watches().statistics();
        out.gauge("watch_streams", "Open watch streams.").set(watches.streams());
        out.gauge("watch_watchers", "Active watchers.").set(watches.watches());
        out.gauge("watch_watchers_behind", "Watchers that are catching up.").set(watches.behind());
        out.counter("watch_events_total", "Events sent to watchers.").set(watches.events());
    }

    /// A label has neither the figures of its problem, which change, nor characters to escape.
    private static void writeSlowMembers(Exposition out, ClusterHealth verdict) {
        var slow = out.gauge("balsa_health_member_slow", "1 for each slow member, with the cause.");
        slow.set(Labels.of("problem", ""), 0);
        for (var problem : verdict.getProblemsList()) {
            if (problem.getKind() == Kind.MEMBER_SLOW) {
                var text = problem.getDescription().replaceAll(": [^:]*$|\\.$|[\"\\\\\n]", "");
                slow.set(Labels.of("problem", text), 1);
            }
        }
    }

    private void writeHealth(Exposition out, ClusterHealth verdict) {
        var statuses =
                out.gauge("balsa_health_status", "1 for the cluster's health, 0 for the others.");
        for (var status : List.of(Status.HEALTHY, Status.DEGRADED, Status.UNAVAILABLE)) {
            statuses.set(Labels.of("status", status), verdict.getStatus() == status ? 1 : 0);
        }
        var problems = out.gauge("balsa_health_problems", "Current problems of the cluster.");
        for (var kind :
                EnumSet.complementOf(EnumSet.of(Kind.KIND_UNSPECIFIED, Kind.UNRECOGNIZED))) {
            problems.set(
                    Labels.of("kind", kind),
                    verdict.getProblemsList().stream()
                            .filter(each -> each.getKind() == kind)
                            .count());
        }
        writeSlowMembers(out, verdict);
        out.gauge(
                        "balsa_health_failures_tolerated",
                        "Voters that can fail without a loss of quorum.")
                .set(verdict.getFailuresTolerated());
        out.gauge("balsa_health_from_leader", "1 if the leader has computed the verdict.")
                .set(verdict.getLeader() == verdict.getComputedBy());
    }
}
