package io.balsa.server.startup;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.RequestValidation;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.RaftState;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.transport.TransportTiming;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.server.api.etcd.WatchResponses;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.config.ServerConfig.Engine;
import io.balsa.server.process.ProcessRuntime;
import io.balsa.server.service.backup.ScheduledBackups;
import io.balsa.server.service.compaction.AutomaticCompaction;
import io.balsa.server.service.health.DiskProbe;
import io.balsa.server.service.health.Readiness;
import io.balsa.server.service.lease.Leases;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.membership.ClusterAdmin;
import io.balsa.server.service.pipeline.MembershipRequests;
import io.balsa.server.service.pipeline.StoreRequests;
import io.balsa.server.service.request.NotAMember;
import io.balsa.server.service.request.RequestDeadlines;
import io.balsa.server.service.store.DeletionLimit;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.service.store.StoreQuota;
import io.balsa.server.service.store.WriteTracer;
import io.balsa.server.service.watch.WatchHub;
import io.balsa.server.startup.PeerPortOpener.PeerPort;
import io.balsa.server.telemetry.metrics.ServerMetrics;
import io.balsa.server.telemetry.tracing.Tracing;
import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/// Opens the parts of a member in order: storage, peer port, node, client port.
public final class StartupSequence {
    /// The request timeout is this plus two election timeouts, as in etcd.
    private static final long BASE_TIMEOUT_NANOS = SECONDS.toNanos(5);

    private final ServerConfig config;
    private final OpenResources parts;
    private final @Nullable Tracing tracing;
    private final OpenPorts ports;
    private final ProcessRuntime runtime = new ProcessRuntime();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    /// @param tracing null if writes are not traced
    public StartupSequence(
            ServerConfig config, OpenResources parts, @Nullable Tracing tracing, OpenPorts ports) {
        this.config = config;
        this.parts = parts;
        this.tracing = tracing;
        this.ports = ports;
    }

    /// Completes with the cause as soon as any component can no longer serve.
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    /// A member that is serving clients.
    ///
    /// @param transport connects it to its peers
    /// @param services its gRPC services for clients
    /// @param clientAddress its client address, with the bound port; 0 for none
    /// @param peerAddress its peer listen address; the port is 0 for none
    public record OpenedMember(
            RaftNode<LazyResult> node,
            SocketTransport transport,
            List<BindableService> services,
            Address clientAddress,
            Address peerAddress) {
        public OpenedMember {
            services = List.copyOf(services);
        }
    }

    public OpenedMember open() throws StartException {
        var loading = ClientPortOpener.loadLibraries();
        var disks = StorageOpener.open(config, parts);
        var metrics = parts.add(new ServerMetrics(config.node().id()));
        var transport = PeerPortOpener.open(config, parts, metrics, disks.cluster(), ports);
        var replica = StoreOpener.open(config, disks.engineDirectory(), parts);
        var leaseClock = replica.newLeaseClock(() -> NANOSECONDS.toMillis(System.nanoTime()));
        var node =
                new RaftNodeStarter(config, parts, observer(metrics))
                        .start(replica, disks, transport);
        var _ = node.failure().thenAccept(failure::complete);
        var _ = transport.failure().thenAccept(failure::complete);
        // Closes after the client port, so that no client waits for a retry that never runs.
        var clock = clock();
        var deadlines = deadlines(clock);
        var store = new ReplicatedStore(node, replica, deadlines, storeOptions(replica));
        metrics.bind(node, store, transport::statistics, config.limits().store().bytesMax());
        metrics.bindSnapshots(disks.snapshots()::chain);
        maintain(store, disks.cluster(), metrics, clock);
        var validation = new RequestValidation(config.limits().requests());
        var requests = new StoreRequests(store, validation, metrics.storeListener());
        var peerAddress = config.node().listen().withPort(transport.port());
        var peerPort = new PeerPort(disks.cluster(), advertised(peerAddress), transport);
        var services =
                new MemberServices(
                        PipelineComponents.open(
                                config, parts, store, clock, deadlines.timeoutNanos()),
                        requests,
                        membership(node, deadlines),
                        watches(node, replica, metrics),
                        Leases.start(requests, leaseClock, leaseLimits(), clock),
                        metrics,
                        new DiskProbe(config.node().dataDirectory()),
                        new Readiness(store),
                        tracing);
        loading.join();
        var clients = openForClients(services, peerPort, clock);
        return new OpenedMember(
                node, transport, clients.services(), clients.address(), peerAddress);
    }

    private ClientPortOpener.Opened openForClients(
            MemberServices services, PeerPort peerPort, ScheduledExecutorService clock)
            throws StartException {
        var clients =
                new ClientPortOpener(config, parts, peerPort, ports, failure).open(services, clock);
        if (ports == OpenPorts.ALL) {
            var address = config.clientAddress(clients.address().port());
            peerPort.transport().advertiseToClients(address.peerAddress());
        }
        new MetricsPortOpener(config, parts).open(services);
        return clients;
    }

    /// Starts the periodic background tasks.
    private void maintain(
            ReplicatedStore store,
            long cluster,
            ServerMetrics metrics,
            ScheduledExecutorService clock) {
        metrics.startRecording(clock);
        AutomaticCompaction.start(store, config.history(), clock);
        StoreQuota.start(store, config.limits().store().bytesMax(), clock);
        if (config.backups() != null) {
            var sorting = StoreOpener.sortSpace(config);
            metrics.bindBackups(
                    ScheduledBackups.start(config.backups(), store, cluster, sorting, clock));
        }
    }

    private RequestDeadlines deadlines(ScheduledExecutorService clock) {
        var timeout = BASE_TIMEOUT_NANOS + 2 * config.timing().electionMinNanos();
        return new RequestDeadlines(clock, timeout);
    }

    private ReplicatedStore.Options storeOptions(KvStore replica) {
        return new ReplicatedStore.Options(
                config.limits().requests().work(),
                config.storage().engine() == Engine.MEMORY
                        ? DeletionLimit.NONE
                        : new DeletionLimit(
                                config.history().bytes(), replica::largestKeyValueOnDisk),
                config.raft().options().hasLease() ? Consistency.LEASE : Consistency.LINEARIZABLE,
                tracing == null ? WriteTracer.NOTHING : tracing.writes());
    }

    /// If only administrators may bootstrap a cluster, they are trusted to know that none exists.
    private MembershipRequests membership(RaftNode<?> node, RequestDeadlines deadlines) {
        var admin = config.security().admin();
        var hasListened = new CompletableFuture<Boolean>();
        if (admin.token() != null || admin.admitsCertificates()) {
            hasListened.complete(true);
        } else {
            var nanos =
                    TransportTiming.DEFAULT.backoffMaxNanos() + config.timing().electionMinNanos();
            deadlines.later(() -> hasListened.complete(true), nanos);
        }
        return new MembershipRequests(
                new ClusterAdmin(node, deadlines), config.cluster().isJoining(), hasListened);
    }

    private Leases.Limits leaseLimits() {
        return Leases.Limits.of(
                config.timing().electionMinNanos(), config.limits().store().leasesMax());
    }

    /// A removed member receives no more changes, so clients must watch at another member.
    private static void closeIfRemoved(WatchHub watches, RaftState state) {
        if (NotAMember.isRemoved(state)) {
            watches.close();
        }
    }

    private WatchHub watches(RaftNode<?> node, KvStore store, ServerMetrics metrics) {
        var limits = config.limits().watches();
        var watches = parts.add(WatchHub.start(store.changes(), WatchResponses::encode, limits));
        var _ = watches.failure().thenAccept(failure::complete);
        metrics.bindWatches(watches::statistics);
        parts.add(node.watchGroup(state -> closeIfRemoved(watches, state)));
        return watches;
    }

    private Observer observer(ServerMetrics metrics) {
        return tracing == null
                ? metrics.observer()
                : new CompositeObserver(metrics.observer(), tracing.entries());
    }

    /// The advertised peer address.
    private Address advertised(Address listening) {
        var advertised = config.node().advertised();
        return advertised.port() == 0 ? advertised.withPort(listening.port()) : advertised;
    }

    private ScheduledExecutorService clock() {
        var clock =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("requests-clock").factory());
        parts.add(clock::shutdownNow);
        parts.add(runtime);
        return clock;
    }
}
