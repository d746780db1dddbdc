package io.balsa.server.telemetry.metrics;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.Consistency;
import io.balsa.raft.log.snapshot.SnapshotChain;
import io.balsa.raft.micrometer.RaftMeters;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.metrics.EntryStage;
import io.balsa.raft.node.metrics.Histogram;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.transport.TransportStatistics;
import io.balsa.server.net.grpc.CallCounts;
import io.balsa.server.net.http.HttpRoutes;
import io.balsa.server.service.health.HealthMonitor;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.service.store.RequestListener;
import io.balsa.server.service.store.RequestListener.Access;
import io.balsa.server.service.store.StoreUsage;
import io.balsa.server.service.watch.WatchStatistics;
import io.balsa.server.telemetry.metrics.etcd.EtcdMetrics;
import io.balsa.server.telemetry.metrics.etcd.SnapshotMetrics;
import io.balsa.tls.Credentials;
import io.balsa.wire.v1.ClusterHealth;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// All meters of one member, with its `node_id`. Created first, then connected to the parts as they
/// start. Closed with the member.
public final class ServerMetrics implements AutoCloseable {

    private final PrometheusMeterRegistry registry;
    private final SnapshotMeters snapshotMeters;
    private final ProtocolMeters observer;
    private final StoreMeters storeMeters;
    private final HttpMeters httpMeters;
    private final HealthMeters healthMeters;
    private final MemberId member;
    private final boolean isExtensive;
    private final Map<String, Credentials> certificates = new ConcurrentHashMap<>();
    private final CallCounts calls = new CallCounts();
    private final SnapshotMetrics etcdSnapshots = new SnapshotMetrics();
    private final RecentMetrics recent = new RecentMetrics();
    private final AtomicReference<StoreUsage> usage = new AtomicReference<>(StoreUsage.EMPTY);
    private final AtomicReference<ReplicatedStore> store = new AtomicReference<>();

    private final AtomicReference<Supplier<WatchStatistics>> watchStatistics =
            new AtomicReference<>(() -> new WatchStatistics(0, 0, 0, 0));

    private final AtomicReference<RaftMeters> raftMeters = new AtomicReference<>();
    private final AtomicReference<EtcdMetrics> etcdMetrics = new AtomicReference<>();

    /// @param isExtensive see [EtcdMetrics.Sources]
    public ServerMetrics(MemberId member, boolean isExtensive) {
        this.member = member;
        this.isExtensive = isExtensive;
        registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        registry.config().commonTags("node_id", member.toString());
        // The library's histograms are counters with `le`. EtcdMetrics writes real ones.
        registry.config().meterFilter(MeterFilter.deny(id -> id.getName().endsWith(".histogram")));
        snapshotMeters = new SnapshotMeters(registry);
        observer = new ProtocolMeters(registry, member, snapshotMeters, etcdSnapshots);
        storeMeters = new StoreMeters(registry);
        httpMeters = new HttpMeters(registry);
        healthMeters = new HealthMeters(registry);
        FunctionCounter.builder("grpc_calls_cancelled", calls, CallCounts::cancelled)
                .description("gRPC calls cancelled by clients")
                .register(registry);
    }

    /// The member that is measured.
    public MemberId member() {
        return member;
    }

    /// Measures what the member does.
    public Observer observer() {
        return observer;
    }

    /// Measures requests to the store.
    public RequestListener storeListener() {
        return storeMeters;
    }

    /// Measures HTTP responses.
    public HttpRoutes.Listener http() {
        return httpMeters;
    }

    /// Measures gRPC calls.
    public CallCounts calls() {
        return calls;
    }

    /// Adds the meters of a running member.
    ///
    /// @param peers its peer traffic statistics
    public void bind(Member member, Supplier<TransportStatistics> peers) {
        var node = member.node();
        store.set(member.store());
        var meters = new RaftMeters(node, Tags.empty());
        meters.bindTo(registry);
        raftMeters.set(meters);
        MemberGauges.bind(registry, node, () -> usage.get().keys());
        new StorageMeters(registry).bind(member, usage::get);
        healthMeters.bind(member.health()::verdict);
        var sources =
                new EtcdMetrics.Sources(
                        peers, calls, httpMeters::responses, etcdSnapshots, isExtensive);
        etcdMetrics.set(new EtcdMetrics(member, sources));
        new MemoryMeters(registry, recent)
                .bind(
                        member.environment().runtime().memory(),
                        member.store()::stateHeapBytes,
                        () -> member.upkeep().statistics().cacheBytes());
        bindRecent(node);
        bindWatches(member.watches()::statistics);
        if (member.backups() != null) {
            bindBackups(member.health());
        }
        recent.start(member.health()::exchangeSamples, member.environment().runtime());
    }

    private void bindRecent(Node<LazyResult> node) {
        recent.rate(
                "writes_per_second",
                () -> storeMeters.successes(Access.WRITE) + storeMeters.successes(Access.DELETE));
        recent.rate("reads_per_second", () -> storeMeters.successes(Access.READ));
        recent.percentile("write_p99_ms", () -> stage(node, EntryStage.APPLIED));
        recent.percentile("disk_write_p99_ms", node::diskWrites);
        recent.value(
                "entries_behind", () -> node.state().commitIndex() - node.state().appliedIndex());
        recent.value("term", () -> node.state().term());
        recent.value("watches", () -> watches().watches());
        var runtime = Runtime.getRuntime();
        recent.value("heap_bytes", () -> runtime.totalMemory() - runtime.freeMemory());
    }

    private static Histogram stage(Node<LazyResult> node, EntryStage stage) {
        return Objects.requireNonNull(node.stages().get(stage), "every stage is measured");
    }

    private WatchStatistics watches() {
        return watchStatistics.get().get();
    }

    /// The metrics of the last day.
    public RecentMetrics recent() {
        return recent;
    }

    /// Adds the metrics of watches: `watch_streams`, `watch_watchers`, `watch_watchers_behind` and
    /// `watch_events_total`.
    private void bindWatches(Supplier<WatchStatistics> statistics) {
        watches("watch_streams", "open watch streams", () -> statistics.get().streams());
        watches("watch_watchers", "active watchers", () -> statistics.get().watches());
        watches(
                "watch_watchers_behind",
                "watchers that have not caught up with the store",
                () -> statistics.get().behind());
        FunctionCounter.builder("watch_events", statistics, all -> all.get().events())
                .description("events sent to watchers")
                .register(registry);
        watchStatistics.set(statistics);
    }

    private void watches(String name, String what, Supplier<Number> value) {
        Gauge.builder(name, value).description(what).strongReference(true).register(registry);
    }

    /// The current composition of the latest snapshot.
    public SnapshotState snapshots() {
        return snapshotMeters.state();
    }

    /// Adds the metrics of the latest snapshot.
    public void bindSnapshots(Supplier<SnapshotChain> chain) {
        snapshotMeters.bind(chain);
    }

    /// Adds what the verdict says about the backup; NaN while that is unknown.
    private void bindBackups(HealthMonitor health) {
        bindBackup(
                "backup_age_seconds",
                "How far the backup is behind",
                health,
                ClusterHealth::getBackupAgeSeconds);
        bindBackup(
                "backup_oldest_timestamp_seconds",
                "Unix time of the oldest state that can be restored",
                health,
                ClusterHealth::getBackupOldestUnixSeconds);
        bindBackup(
                "backup_revision",
                "The latest revision that was verified to be restorable",
                health,
                ClusterHealth::getBackupRevision);
        bindBackup(
                "backup_checked_timestamp_seconds",
                "Unix time since which all that this revision needs has been read back",
                health,
                ClusterHealth::getBackupCheckedUnixSeconds);
    }

    private void bindBackup(
            String name,
            String description,
            HealthMonitor health,
            ToLongFunction<ClusterHealth> field) {
        Supplier<Number> value =
                () -> {
                    var verdict = health.verdict();
                    return verdict.hasBackupRevision()
                            ? (double) field.applyAsLong(verdict)
                            : Double.NaN;
                };
        Gauge.builder(name, value)
                .description(description)
                .strongReference(true)
                .register(registry);
    }

    /// Adds `tls_certificate_expiry_seconds` and `tls_authority_expiry_seconds`: the Unix times at
    /// which a port's certificate, and the earliest of its trusted CAs, expire.
    ///
    /// @param port `client` or `peer`
    public void bindExpiry(String port, Credentials credentials) {
        certificates.put(port, credentials);
        bindExpiry(
                "tls_certificate_expiry_seconds",
                "Unix time at which the current certificate expires",
                port,
                credentials::expiry);
        bindExpiry(
                "tls_authority_expiry_seconds",
                "Unix time at which the earliest trusted CA expires",
                port,
                credentials::authorityExpiry);
    }

    private void bindExpiry(
            String name, String what, String port, Supplier<Optional<Instant>> expiry) {
        Gauge.builder(name, () -> seconds(expiry.get()))
                .description(what)
                .tag("port", port)
                .strongReference(true)
                .register(registry);
    }

    /// When the certificates and CAs of the ports expire, if that is soon.
    public Map<String, Instant> expiringCertificates() {
        var expiring = new TreeMap<String, Instant>();
        certificates.forEach((port, credentials) -> {
            credentials
                    .imminentExpiry()
                    .ifPresent(at -> expiring.put("certificate of the " + port + " port", at));
            credentials
                    .imminentAuthorityExpiry()
                    .ifPresent(at -> expiring.put("trusted CA of the " + port + " port", at));
        });
        return expiring;
    }

    private static double seconds(Optional<Instant> time) {
        return time.map(instant -> (double) instant.getEpochSecond()).orElse(Double.NaN);
    }

    /// Refreshes the values that only the apply thread can read. Never completes exceptionally.
    public CompletableFuture<Boolean> refresh() {
        var replicated = store.get();
        return replicated == null
                ? completedFuture(false)
                : replicated
                        .queryAsCluster(StoreUsage::of, Consistency.LOCAL)
                        .thenAccept(usage::set)
                        .handle((_, failure) -> failure == null);
    }

    /// All metrics in Prometheus' format. Takes milliseconds. Call [#refresh] first.
    public String scrape() {
        healthMeters.refresh();
        var own = ReservedMeterNames.restored(registry.scrape());
        var etcd = etcdMetrics.get();
        return etcd == null ? own : own + etcd.scrape(usage.get());
    }

    @Override
    public void close() {
        var meters = raftMeters.get();
        if (meters != null) {
            meters.close();
        }
        var etcd = etcdMetrics.get();
        if (etcd != null) {
            etcd.close();
        }
        registry.close();
    }
}
