package io.balsa.server.main.startup;

import static java.util.Objects.requireNonNull;

import io.balsa.base.thread.OpenResources;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.kv.store.KvStore;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.Identity;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.metrics.Observer.SnapshotMerge;
import io.balsa.raft.node.metrics.Observer.SnapshotSave;
import io.balsa.raft.node.metrics.Observer.TransferStep;
import io.balsa.raft.spi.Entry;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.features.debug.DebugRequests.Diagnostics;
import io.balsa.server.features.debug.MetricsDiagnostics;
import io.balsa.server.features.tracing.Tracing;
import io.balsa.server.kernel.backup.archive.Archive;
import io.balsa.server.kernel.member.Member;
import io.balsa.server.kernel.member.MemberEnvironment;
import io.balsa.server.kernel.member.MemberEnvironment.Tuning;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.pipeline.AuditSink;
import io.balsa.server.kernel.store.ReplicatedStore.WriteTracer;
import io.balsa.server.main.config.Listener.Purpose;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.process.BackupStores;
import io.balsa.server.main.process.ProbeFile;
import io.balsa.server.main.process.ProcessRuntime;
import io.balsa.server.main.process.ReloadingAdminToken;
import io.balsa.server.main.process.ReloadingAdminToken.TokenFile;
import io.balsa.server.port.ClientPort.Handlers;
import io.balsa.server.port.grpc.CallErrorInterceptor;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Opens the parts of a member in order: peer port, services, client port.
public final class StartupSequence {

    private final ServerConfig config;
    private final OpenResources parts;
    private final @Nullable Tracing tracing;
    private final OpenPorts ports;
    private final Diagnostics process;

    private final CompletableFuture<Throwable> failure;

    /// The parts that take over a changed configuration.
    private final List<Consumer<ServerConfig>> reloads = new CopyOnWriteArrayList<>();

    /// @param tracing null if writes are not traced
    /// @param failure is completed as soon as any component can no longer serve
    StartupSequence(
            ServerConfig config,
            OpenResources parts,
            @Nullable Tracing tracing,
            OpenPorts ports,
            Diagnostics process,
            CompletableFuture<Throwable> failure) {
        this.failure = failure;
        this.config = config;
        this.parts = parts;
        this.tracing = tracing;
        this.ports = ports;
        this.process = process;
    }

    /// Passes a changed configuration to the parts that have been opened.
    public void reload(ServerConfig changed) {
        reloads.forEach(part -> part.accept(changed));
        StartupWarnings.warnOfSmallHeap(changed.member().quota().indexBytes());
    }

    /// A member that is serving clients.
    ///
    /// @param transport connects it to its peers
    /// @param clientPorts its listeners for clients and metrics, and their APIs
    /// @param services its gRPC services for clients
    /// @param clientAddress its client address, with the bound port; 0 for none
    /// @param peerAddress its peer listen address; the port is 0 for none
    /// @param ready completes when it can serve requests, and lists its own name and URLs
    public record OpenedMember(
            Member member,
            SocketTransport transport,
            OpenResources clientPorts,
            List<ServerServiceDefinition> services,
            Address clientAddress,
            Address peerAddress,
            CompletableFuture<Void> ready) {
        public OpenedMember {
            services = List.copyOf(services);
        }
    }

    /// @param replica empty; the member restores it from its snapshot and its log
    /// @param claim gives up a new directory, until the member may have sent a message
    /// @param loading of the libraries, which [ClientPortOpener#loadLibraries] has begun
    OpenedMember open(
            Identity identity,
            MemberStores stores,
            KvStore replica,
            PeerPortOpener peerPort,
            Closeable claim,
            CompletableFuture<?> loading)
            throws StartException {
        var metrics =
                parts.add(
                        new ServerMetrics(
                                identity.member(), config.get(Settings.EXTENSIVE_METRICS)));
        var transport = peerPort.open(metrics, identity, config.cluster().peers(), ports);
        var member = startMember(identity.cluster(), stores, replica, transport, metrics);
        parts.release(claim);
        reloads.add(changed -> new MemberStarter(config).reload(member, changed));
        var _ = member.failure().thenAccept(failure::complete);
        var _ = transport.failure().thenAccept(failure::complete);
        metrics.bind(member, transport::statistics);
        member.health().watchCertificates(metrics::expiringCertificates);
        metrics.bindSnapshots(stores.snapshots()::chain);
        loading.join();
        return openForClients(member, transport, metrics);
    }

    private Member startMember(
            long cluster,
            MemberStores stores,
            KvStore replica,
            SocketTransport transport,
            ServerMetrics metrics)
            throws StartException {
        var raft =
                new RaftSetup.Environment(
                        transport.runtime(new ThreadRuntime("member-" + config.node().id())),
                        stores.log(),
                        stores.snapshots(),
                        transport,
                        new SplittableRandom(),
                        observer(metrics));
        var services = environment(cluster, transport, metrics);
        try {
            var member = parts.add(new MemberStarter(config).start(replica, raft, services));
            parts.release(stores);
            return member;
        } catch (UncheckedIOException problem) {
            throw StartExceptions.data(
                    config.node().dataDirectory(), requireNonNull(problem.getCause()));
        }
    }

    private MemberEnvironment environment(
            long cluster, SocketTransport peers, ServerMetrics metrics) throws StartException {
        return new MemberEnvironment(
                cluster,
                ClusterId.nameHash(config),
                parts.add(new ProcessRuntime()),
                parts.add(new ProbeFile(config.node().dataDirectory())),
                backupDestination(),
                adminToken(),
                peers::applicationVersion,
                Tuning.forHeap(Runtime.getRuntime().maxMemory()),
                AuditSink.logger(),
                metrics.storeListener(),
                tracing == null ? WriteTracer.NOTHING : tracing.writes());
    }

    private @Nullable Archive backupDestination() throws StartException {
        var archive = openBackupDestination(config);
        return archive == null ? null : parts.add(archive);
    }

    /// Null if there is no continuous backup.
    static @Nullable Archive openBackupDestination(ServerConfig config) throws StartException {
        var backups = config.backups();
        try {
            return backups == null ? null : BackupStores.open(backups.location());
        } catch (IOException unusable) {
            throw new StartException("cannot use backup.url: " + unusable.getMessage(), unusable);
        }
    }

    private @Nullable Predicate<String> adminToken() throws StartException {
        var file = config.security().adminToken();
        try {
            return file == null ? null : parts.add(ReloadingAdminToken.open(file))::matches;
        } catch (TokenFile.UnusableException unusable) {
            throw new StartException(
                    "cannot load the admin token: " + unusable.getMessage(), unusable);
        }
    }

    private OpenedMember openForClients(
            Member member, SocketTransport transport, ServerMetrics metrics) throws StartException {
        var peerAddress = config.node().listen().withPort(transport.port());
        var listen = config.clientListen();
        var clientAddress =
                new AtomicReference<>(ports == OpenPorts.ALL ? listen : listen.withPort(0));
        var urls =
                new ClientUrls(
                        config,
                        advertised(peerAddress),
                        clientAddress::get,
                        peer -> transport.clientAddress(peer).map(Address::of));
        var clientPorts = parts.add(new OpenResources());
        var apis = clientPorts.add(new ClientApis(config, member, urls, tracing));
        var grpc = apis.grpc(new MetricsDiagnostics(metrics, process));
        var handlers = handlers(apis, grpc, metrics);
        CompletableFuture<?> accepts = member.readyForConnections();
        var clients = handlers.get(Purpose.CLIENTS);
        if (clients != null && !accepts.isDone() && config.get(Settings.WARM_UP)) {
            accepts = WarmUp.start(config.portLimits(), clients, member, accepts);
            member.readiness().awaitWarmUp(accepts);
        }
        var ledger = member.environment().runtime().memory();
        var opener = new ClientPortOpener(config, ledger, clientPorts, failure, accepts, reloads);
        var port = opener.open(handlers, member, metrics);
        clientAddress.set(listen.withPort(port));
        if (port != 0) {
            transport.advertiseToClients(config.clientAddress(port).peerAddress());
        }
        clientPorts.release(apis);
        clientPorts.add(apis); // Its streams must end before the port drains.
        var ready = whenReady(member, urls);
        return new OpenedMember(
                member,
                transport,
                clientPorts,
                grpc.stream().map(CallErrorInterceptor::around).toList(),
                clientAddress.get(),
                peerAddress,
                ready);
    }

    private static CompletableFuture<Void> whenReady(Member member, ClientUrls urls) {
        var published = member.publish(urls.attributes());
        return CompletableFuture.allOf(published, member.readiness().firstReady());
    }

    private Map<Purpose, Handlers> handlers(
            ClientApis apis, List<BindableService> grpc, ServerMetrics metrics) {
        var handlers = new EnumMap<Purpose, Handlers>(Purpose.class);
        handlers.put(Purpose.METRICS, new Handlers(List.of(), apis.monitoring(metrics)));
        if (ports == OpenPorts.ALL) {
            var http = apis.http(metrics);
            var httpOnly = config.listenUrls(Purpose.HTTP_CLIENTS);
            handlers.put(Purpose.HTTP_CLIENTS, new Handlers(List.of(), http));
            handlers.put(
                    Purpose.CLIENTS,
                    new Handlers(grpc, httpOnly.isEmpty() ? http : ClientApis.referTo(httpOnly)));
        }
        return handlers;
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

    /// Combines two observers.
    public record CompositeObserver(Observer one, Observer other) implements Observer {
        @Override
        public void onEvent(Event event) {
            one.onEvent(event);
            other.onEvent(event);
        }

        @Override
        public void onEffects(List<Effect> effects) {
            one.onEffects(effects);
            other.onEffects(effects);
        }

        @Override
        public void onWritten(List<Entry> entries, long nanos) {
            one.onWritten(entries, nanos);
            other.onWritten(entries, nanos);
        }

        @Override
        public void onApply(EntryId id) {
            one.onApply(id);
            other.onApply(id);
        }

        @Override
        public void onApplied(Entry command) {
            one.onApplied(command);
            other.onApplied(command);
        }

        @Override
        public void onSaved(SnapshotSave save) {
            one.onSaved(save);
            other.onSaved(save);
        }

        @Override
        public void onTransfer(MemberId peer, TransferStep step) {
            one.onTransfer(peer, step);
            other.onTransfer(peer, step);
        }

        @Override
        public void onMerge(SnapshotMerge merge) {
            one.onMerge(merge);
            other.onMerge(merge);
        }

        @Override
        public void onRestore(SnapshotMetadata snapshot) {
            one.onRestore(snapshot);
            other.onRestore(snapshot);
        }
    }
}
