package io.balsa.server.telemetry.metrics;

import io.balsa.server.service.compaction.CompactionLog;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.service.store.StoreUsage;
import io.balsa.server.service.upkeep.UpkeepTask;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/// The meters of the quota, of compactions, and of the revision files.
final class StorageMeters {
    private final MeterRegistry registry;

    StorageMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    void bind(Member member, Supplier<StoreUsage> usage) {
        bindQuota(member.store(), usage);
        bindCompactions(member.compactions());
        bindFiles(member.upkeep());
        bindUpkeep(member.upkeep());
    }

    private void bindQuota(ReplicatedStore store, Supplier<StoreUsage> usage) {
        gauge(
                "storage_history_bytes",
                "logical size of the history",
                () -> usage.get().historyBytes());
        gauge("storage_index_bytes", "heap used by the index", () -> usage.get().indexBytes());
        gauge(
                "storage_index_quota_bytes",
                "limit of the index",
                () -> store.effectiveQuota().indexBytes());
        gauge(
                "storage_quota_used_bytes",
                "size of data and history",
                () -> usage.get().sizeBytes());
        gauge(
                "storage_quota_bytes",
                "limit of data and history",
                () -> store.effectiveQuota().bytes());
        gauge("storage_nospace", "1 while puts are rejected", () -> store.isFull() ? 1 : 0);
    }

    private void bindCompactions(CompactionLog log) {
        counter("storage_compactions", "compactions applied", () -> log.totals().count());
        counter("storage_compacted_bytes", "history removed", () -> log.totals().bytes());
    }

    private void bindFiles(UpkeepTask upkeep) {
        gauge("storage_files", "revision files", () -> upkeep.statistics().files());
        gauge(
                "storage_files_bytes",
                "size of the revision files",
                () -> upkeep.statistics().bytes());
        gauge("storage_disk_free_bytes", "free disk space", () -> upkeep.space().freeBytes());
        gauge(
                "storage_pins",
                "readers that keep compacted values readable",
                () -> upkeep.statistics().pins());
        gauge(
                "storage_pinned_bytes",
                "deleted files that readers hold open",
                () -> upkeep.statistics().pinnedBytes());
        counter(
                "storage_cache_misses",
                "values read from disk",
                () -> upkeep.statistics().cacheMisses());
    }

    private void bindUpkeep(UpkeepTask upkeep) {
        gauge(
                "storage_cleaning_pending_bytes",
                "disk space that cleaning is going to free",
                () -> upkeep.statistics().deadBytes());
        counter(
                "storage_cleaning_written_bytes",
                "bytes rewritten by cleaning",
                () -> upkeep.statistics().cleanedBytes());
        counter(
                "storage_scrubbed_bytes",
                "bytes verified by scrubs",
                () -> upkeep.statistics().scrubbedBytes());
        counter("storage_scrubs", "completed scrubs", () -> upkeep.progress().scrubPasses());
        gauge(
                "storage_scrub_progress_ratio",
                "verified share of the latest scrub",
                () -> upkeep.progress().scrubbedShare());
        gauge(
                "storage_damaged_files",
                "revision files with a bad block",
                () -> upkeep.statistics().damaged().size());
        counter(
                "storage_repaired_files",
                "damaged files replaced",
                () -> upkeep.progress().repairedFiles());
    }

    private void gauge(String name, String what, Supplier<Number> value) {
        Gauge.builder(name, value).description(what).strongReference(true).register(registry);
    }

    private void counter(String name, String what, DoubleSupplier value) {
        // A counter holds its object weakly, but its function strongly.
        FunctionCounter.builder(name, registry, _ -> value.getAsDouble())
                .description(what)
                .register(registry);
    }
}
