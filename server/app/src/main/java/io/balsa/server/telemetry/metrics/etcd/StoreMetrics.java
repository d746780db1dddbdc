package io.balsa.server.telemetry.metrics.etcd;

import static io.balsa.server.telemetry.metrics.etcd.Distribution.seconds;

import io.balsa.kv.store.model.StoreCounters;
import io.balsa.kv.store.model.StoreCounters.Counter;
import io.balsa.server.api.etcd.EtcdMaintenance;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.store.StoreUsage;
import io.balsa.server.service.watch.WatchStatistics;

/// The size of the store, what it has executed, and its watches.
record StoreMetrics(Member member, StoreUsage usage) {
    void write(Exposition out) {
        writeContent(out);
        writeFiles(out);
        writeOperations(out, member.store().counters());
        writeWatches(out, member.watches().statistics());
    }

    /// etcd's alerts compare the size with the quota, so it is the size to which the quota applies.
    private void writeContent(Exposition out) {
        var store = member.store();
        var bytes = EtcdMaintenance.dbSize(usage.sizeBytes());
        out.gauge("etcd_mvcc_db_total_size_in_bytes", "Logical size of data and history.")
                .set(bytes);
        out.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Logical size of data and history.")
                .set(bytes);
        out.gauge("etcd_server_quota_backend_bytes", "The quota for data and history.")
                .set(store.effectiveQuota().bytes());
        out.gauge("etcd_debugging_mvcc_keys_total", "Keys at the latest revision.")
                .set(usage.keys().keys());
        out.gauge("etcd_debugging_mvcc_current_revision", "The latest revision.")
                .set(usage.revision());
        out.gauge("etcd_debugging_mvcc_compact_revision", "The compacted revision, or -1.")
                .set(usage.compactedRevision());
        out.gauge("etcd_debugging_auth_revision", "The revision of the users and roles.")
                .set(store.auth().revision());
    }

    private void writeFiles(Exposition out) {
        out.histogram(
                        "etcd_disk_backend_commit_duration_seconds",
                        Buckets.USUAL,
                        "Fsyncs of the revision files.")
                .set(seconds(member.upkeep().syncs()));
        out.gauge("etcd_disk_defrag_inflight", "Always 0: there is nothing to defragment.").set(0);
        out.gauge("etcd_mvcc_db_open_read_transactions", "Readers that pin compacted values.")
                .set(member.store().pins());
    }

    private static void writeOperations(Exposition out, StoreCounters counters) {
        out.counter("etcd_mvcc_put_total", "Puts applied.").set(counters.of(Counter.PUTS));
        out.counter("etcd_mvcc_delete_total", "Deletes applied.").set(counters.of(Counter.DELETES));
        out.counter("etcd_mvcc_range_total", "Ranges and compares executed.")
                .set(counters.of(Counter.RANGES));
        out.counter("etcd_mvcc_txn_total", "Transactions of several operations executed.")
                .set(counters.of(Counter.TRANSACTIONS));
        out.gauge("etcd_debugging_mvcc_total_put_size_in_bytes", "Keys and values of all puts.")
                .set(counters.of(Counter.PUT_BYTES));
        out.counter("etcd_debugging_mvcc_db_compaction_keys_total", "Versions of keys compacted.")
                .set(counters.of(Counter.VERSIONS_COMPACTED));
        out.counter("etcd_debugging_lease_granted_total", "Leases granted.")
                .set(counters.of(Counter.LEASES_GRANTED));
        out.counter("etcd_debugging_lease_revoked_total", "Leases revoked or expired.")
                .set(counters.of(Counter.LEASES_REVOKED));
    }

    private static void writeWatches(Exposition out, WatchStatistics watches) {
        out.gauge("etcd_debugging_mvcc_watch_stream_total", "Open watch streams.")
                .set(watches.streams());
        out.gauge("etcd_debugging_mvcc_watcher_total", "Active watchers.").set(watches.watches());
        out.gauge("etcd_debugging_mvcc_slow_watcher_total", "Watchers that are catching up.")
                .set(watches.behind());
        out.counter("etcd_debugging_mvcc_events_total", "Events sent to watchers.")
                .set(watches.events());
    }
}
