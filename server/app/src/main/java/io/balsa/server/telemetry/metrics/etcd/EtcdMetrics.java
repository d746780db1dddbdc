package io.balsa.server.telemetry.metrics.etcd;

import io.balsa.raft.transport.TransportStatistics;
import io.balsa.server.api.etcd.EtcdMaintenance;
import io.balsa.server.net.grpc.CallCounts;
import io.balsa.server.service.health.CheckResults;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.store.StoreUsage;
import io.balsa.server.telemetry.metrics.etcd.Exposition.Labels;

import java.util.Locale;
import java.util.function.Supplier;

/// One member's metrics under etcd's names. Thread-safe.
///
/// There are no meters here. Almost everything is counted where it happens, for whichever name it
/// is exported under, and is only read during a scrape. So some 2,000 series cost an idle member no
/// memory, and a request no more than a few increments.
public final class EtcdMetrics implements AutoCloseable {
    private final Member member;
    private final Sources sources;
    private final ConsensusMetrics consensus;
    private final ApplyMetrics apply;

    /// What is measured outside the member's services.
    ///
    /// @param peers the peer traffic
    /// @param calls the gRPC calls of clients
    /// @param snapshots what has observed the member since its start
    /// @param isExtensive whether to export what etcd does with `--metrics=extensive`, and to time
    ///   every command
    public record Sources(
            Supplier<TransportStatistics> peers,
            CallCounts calls,
            HttpResponseCounts http,
            SnapshotMetrics snapshots,
            boolean isExtensive) {}

    /// Counts the responses to HTTP requests.
    @FunctionalInterface
    public interface HttpResponseCounts {
        /// The responses to `GET route` with this status.
        long of(String route, int status);
    }

    /// Starts to observe a running member.
    public EtcdMetrics(Member member, Sources sources) {
        this.member = member;
        this.sources = sources;
        this.consensus = new ConsensusMetrics(member.node(), member.store());
        this.apply = new ApplyMetrics(member.environment().runtime(), sources.isExtensive);
        member.store().listenToCommands(apply);
    }

    /// All metrics in Prometheus' text format.
    public String scrape(StoreUsage usage) {
        var out = new Exposition();
        var state = member.node().state();
        writeVersions(out);
        writeHealth(out);
        consensus.write(out, state);
        writeEntryLatencies(out);
        apply.write(out);
        new StoreMetrics(member, usage).write(out);
        new PeerMetrics(state, sources.peers.get()).write(out);
        sources.snapshots.write(out, state);
        new CallMetrics(sources.calls, sources.isExtensive).write(out);
        ProcessMetrics.write(out);
        return out.toString();
    }

    private static void writeVersions(Exposition out) {
        var version = EtcdMaintenance.VERSION;
        out.gauge("etcd_server_version", "The etcd version that this member reports.")
                .set(Labels.of("server_version", version), 1);
        out.gauge("etcd_cluster_version", "The etcd version, without its patch level.")
                .set(Labels.of("cluster_version", version.replaceFirst("[.][^.]*$", "")), 1);
    }

    /// Not one of etcd's, but Micrometer cannot export a histogram that is recorded elsewhere.
    private void writeEntryLatencies(Exposition out) {
        var latencies =
                out.histogram(
                        "raft_entry_duration_seconds",
                        Buckets.doubling("0.000016", 21),
                        "Latency of entries up to a stage.");
        member.node()
                .stages()
                .forEach((stage, times) ->
                        latencies.set(
                                Labels.of("stage", stage.name().toLowerCase(Locale.ROOT))
                                        .and("node_id", member.node().state().member()),
                                Distribution.seconds(times)));
    }

    private void writeHealth(Exposition out) {
        out.counter("etcd_server_health_success", "Requests for /health that got 200.")
                .set(sources.http.of("/health", 200));
        out.counter("etcd_server_health_failures", "Requests for /health that got 503.")
                .set(sources.http.of("/health", 503));
        var results = member.checkResults().all();
        var latest = out.gauge("etcd_server_healthcheck", "1 if the check passed when last run.");
        for (var result : results) {
            latest.set(labels(result), result.isPassing() ? 1 : 0);
        }
        var runs = out.counter("etcd_server_healthchecks_total", "Checks of /livez and /readyz.");
        for (var result : results) {
            runs.set(labels(result).and("status", "success"), result.passes());
            runs.set(labels(result).and("status", "error"), result.failures());
        }
    }

    private static Labels labels(CheckResults.Result result) {
        return Labels.of("name", result.check()).and("type", result.probe());
    }

    @Override
    public void close() {
        consensus.close();
    }
}
