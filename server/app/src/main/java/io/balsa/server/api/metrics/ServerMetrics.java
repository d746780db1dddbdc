package io.balsa.server.api.metrics;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.Consistency;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.metrics.EntryStage;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.TransportStatistics;
import io.balsa.server.api.metrics.Exposition.Labels;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.runtime.memory.HeapPart;
import io.balsa.server.kernel.store.ReplicatedStore.RequestListener;
import io.balsa.server.kernel.store.ReplicatedStore.RequestListener.Access;
import io.balsa.server.kernel.store.ReplicatedStore.StoreUsage;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.http.HttpRoutes;
import io.balsa.tls.Credentials;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// All metrics of one member. Created first, then connected to the parts as they start. Closed with
/// the member. Thread-safe.
///
/// There are no meters. Everything is counted where it happens, once for all names under which it
/// is exported, and is only read during a scrape. So some 2,000 series cost an idle member no
/// memory, and a request no more than a few increments.
public final class ServerMetrics implements AutoCloseable {
    private final MemberId id;
    private final boolean isExtensive;
    private final SnapshotMetrics snapshots = new SnapshotMetrics();
    private final ProtocolMetrics protocol;
    private final RequestMetrics requests = new RequestMetrics();
    private final CallCounts calls = new CallCounts();
    private final RecentMetrics recent = new RecentMetrics();
    private final Map<String, Credentials> certificates = new ConcurrentHashMap<>();
    private final List<Consumer<Exposition>> writers = new CopyOnWriteArrayList<>();
    private volatile StoreUsage usage = StoreUsage.EMPTY;
    private volatile @Nullable Running running;

    private record Running(
            Kernel member,
            Supplier<TransportStatistics> peers,
            EtcdMetrics etcd,
            ApplyMetrics apply) {}

    /// @param isExtensive whether to export what etcd does with `--metrics=extensive`, and to time
    ///   every command
    public ServerMetrics(MemberId id, boolean isExtensive) {
        this.id = id;
        this.isExtensive = isExtensive;
        protocol = new ProtocolMetrics(snapshots);
    }

    /// The member that is measured.
    public MemberId member() {
        return id;
    }

    /// Measures what the member does.
    public MemberObserver observer() {
        return protocol;
    }

    /// Measures requests to the store.
    public RequestListener storeListener() {
        return requests;
    }

    /// Measures HTTP responses.
    public HttpRoutes.Listener http() {
        return requests;
    }

    /// Measures gRPC calls.
    public CallCounts calls() {
        return calls;
    }

    /// The metrics of the last day.
    public RecentMetrics recent() {
        return recent;
    }

    /// Starts to measure a running member.
    ///
    /// @param peers its peer traffic statistics
    public void bind(Kernel member, Supplier<TransportStatistics> peers) {
        var runtime = member.runtime();
        var apply = new ApplyMetrics(runtime, isExtensive);
        member.store().listenToCommands(apply);
        member.node().switches().stages(true);
        running = new Running(member, peers, new EtcdMetrics(member), apply);
        bindRecent(member);
        recent.start(member.health()::exchangeSamples, runtime);
    }

    private void bindRecent(Kernel member) {
        var node = member.node();
        var jvm = Runtime.getRuntime();
        recent.value(
                "state_memory_percent",
                () ->
                        100.0
                                * member.store().stateHeapBytes()
                                / HeapPart.STATE.bytes(jvm.maxMemory()));
        recent.value(
                "clients_memory_percent",
                () ->
                        100.0
                                * MemberMetrics.clientBytes(member)
                                / HeapPart.CLIENTS.bytes(jvm.maxMemory()));
        recent.rate(
                "writes_per_second",
                () -> requests.count(Access.WRITE, true) + requests.count(Access.DELETE, true));
        recent.rate("reads_per_second", () -> requests.count(Access.READ, true));
        recent.percentile(
                "write_p99_ms",
                () -> Objects.requireNonNull(node.stages().get(EntryStage.APPLIED)));
        recent.percentile("disk_write_p99_ms", node::diskWrites);
        recent.value(
                "entries_behind", () -> node.state().commitIndex() - node.state().appliedIndex());
        recent.value("term", () -> node.state().term());
        recent.value("watches", () -> member.watches().statistics().watches());
        recent.value("heap_bytes", () -> jvm.totalMemory() - jvm.freeMemory());
    }

    /// Calls `writer` during each scrape.
    public void add(Consumer<Exposition> writer) {
        writers.add(writer);
    }

    /// What the latest snapshot consists of.
    public SnapshotChain snapshot() {
        var now = running;
        return now == null ? SnapshotChain.NONE : now.member.node().snapshotChain();
    }

    /// The attempts to merge its deltas that have succeeded, or failed, since the start.
    public long merges(boolean succeeded) {
        return snapshots.merges(succeeded);
    }

    /// Starts to watch when a port's certificate and its trusted CAs expire.
    ///
    /// @param port `client` or `peer`
    public void bindExpiry(String port, Credentials credentials) {
        certificates.put(port, credentials);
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
        var now = running;
        return now == null
                ? completedFuture(false)
                : now.member
                        .store()
                        .queryAsCluster(StoreUsage::of, Consistency.LOCAL)
                        .thenAccept(latest -> usage = latest)
                        .handle((_, failure) -> failure == null);
    }

    /// All metrics in Prometheus' format. Takes milliseconds. Call [#refresh] first.
    public String scrape() {
        var out = new Exposition(new StringBuilder(), Labels.NONE);
        var own = out.with("node_id", id);
        protocol.write(own);
        requests.write(own);
        snapshots.writeMerges(own);
        own.counter("grpc_calls_cancelled_total", "Calls cancelled by clients.")
                .set(calls.cancelled());
        var expiry =
                own.gauge(
                        "tls_certificate_expiry_seconds",
                        "Unix time at which the certificate expires.");
        certificates.forEach(
                (port, tls) -> expiry.set(Labels.of("port", port), seconds(tls.expiry())));
        var authorities =
                own.gauge(
                        "tls_authority_expiry_seconds",
                        "Unix time at which the earliest trusted CA expires.");
        certificates.forEach((port, tls) ->
                authorities.set(Labels.of("port", port), seconds(tls.authorityExpiry())));
        var now = running;
        if (now != null) {
            new MemberMetrics(now.member, usage, snapshot()).write(own);
            writers.forEach(writer -> writer.accept(own));
            now.etcd.write(out, usage, now.peers.get(), requests);
            now.apply.write(out);
            snapshots.write(out, now.member.node().state());
        }
        new CallMetrics(calls, isExtensive).write(out);
        ProcessMetrics.write(out);
        return out.text().toString();
    }

    @Override
    public void close() {
        var now = running;
        if (now != null) {
            now.etcd.close();
        }
    }
}
