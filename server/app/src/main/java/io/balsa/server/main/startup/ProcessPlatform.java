package io.balsa.server.main.startup;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.base.disk.FileDisk;
import io.balsa.base.thread.OpenResources;
import io.balsa.kv.store.KvStore;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.raft.peer.PeerPort;
import io.balsa.server.api.BuildInfo;
import io.balsa.server.features.Backups;
import io.balsa.server.features.Feature;
import io.balsa.server.kernel.lifecycle.Intent;
import io.balsa.server.kernel.lifecycle.PeerNetwork;
import io.balsa.server.kernel.lifecycle.Platform;
import io.balsa.server.kernel.lifecycle.Platform.Storage;
import io.balsa.server.kernel.lifecycle.Supervisor;
import io.balsa.server.kernel.member.GracefulShutdown.ShutdownSteps;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.PeerUrls;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.Listener.Purpose;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.process.ProcessRuntime;
import io.balsa.server.main.startup.directory.LogLocation.Subdirectories;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.random.RandomGenerator;

/// The real directory, sockets and threads on which a [Supervisor] runs a member.
public final class ProcessPlatform implements Platform {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessPlatform.class);

    private final ServerConfig configured;
    private final Path path;
    private final OpenPorts ports;
    private final List<Feature> features;
    private final CompletableFuture<Throwable> failure;
    private final CompletableFuture<?> loading = ClientPortOpener.loadLibraries();
    private final ProcessRuntime runtime = new ProcessRuntime("supervisor");
    private final Supervisor supervisor = new Supervisor(this, runtime);

    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> removed = new CompletableFuture<>();

    /// Of the member that runs, or ran last.
    private volatile @Nullable ServingMember opened;

    // Guarded by this.
    private @Nullable ServerConfig reloaded;

    // These last until the member stops. Confined to the supervisor's steps, and then to `close`.
    private final OpenResources parts = new OpenResources();
    private final OpenResources explanation = new OpenResources();
    private volatile @Nullable IntentReader reader;
    private @Nullable DataDirectory directory;
    private @Nullable KvStore store;
    private @Nullable PeerPortOpener peerPort;
    private @Nullable PeerNetwork network;
    private @Nullable PeerPort listener;
    private @Nullable ServingMember running;

    /// @param failure is completed as soon as the member cannot start, or can no longer serve
    public ProcessPlatform(
            ServerConfig configured,
            OpenPorts ports,
            List<Feature> features,
            CompletableFuture<Throwable> failure) {
        this.configured = configured;
        this.path = configured.node().dataDirectory();
        this.ports = ports;
        this.features = features;
        this.failure = failure;
    }

    /// Starts the supervisor, and returns once it has started the member.
    ///
    /// @throws StartException if it cannot start; everything it opened has been closed
    public void supervise() throws StartException {
        var end = supervisor.end().thenApply(this::explained);
        var _ = end.thenAccept(failure::complete);
        supervisor.start();
        CompletableFuture.anyOf(end, started).join();
        if (!started.isDone()) {
            var _ = close(false);
            if (end.join() instanceof StartException known) {
                throw known;
            }
            throw end.join() instanceof RuntimeException bug
                    ? bug
                    : new IllegalStateException(end.join());
        }
    }

    private Exception explained(Exception cause) {
        return cause instanceof IOException ofData ? StartExceptions.data(path, ofData) : cause;
    }

    public ServingMember opened() {
        return requireNonNull(opened);
    }

    /// Completes when a member is ready for the first time.
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /// Completes when a member learns of its removal for the first time.
    public CompletableFuture<Void> removed() {
        return removed.copy();
    }

    /// Applies a changed configuration to this member and to every later one.
    public synchronized void reload(ServerConfig changed) {
        reloaded = changed;
        opened().reload().accept(changed);
    }

    /// Ends the supervisor, and shuts the member down. Completes when it has stopped.
    public CompletableFuture<?> close(boolean transfersLeadership) {
        supervisor.close();
        try (runtime) {
            return shutDown(transfersLeadership);
        }
    }

    // ---- The directory ----

    @Override
    public @Nullable Identity owner() throws IOException {
        if (configured.restore() != null) {
            DataDirectory.deleteUnfinished(path);
        }
        if (DataDirectory.isDiscarded(path)) {
            discard(); // A crash may have interrupted it.
        }
        return DataDirectory.ownerOf(path)
                .map(owner -> new Identity(owner.cluster(), owner.member()))
                .orElse(null);
    }

    @Override
    public Intent intent(@Nullable Identity owner) {
        reader = new IntentReader(configured, owner);
        return reader.intent(runtime.random());
    }

    @Override
    public Storage open(Identity owner) throws StartException, IOException {
        stopListening();
        var locked = Preflight.check(configured, owner, parts);
        directory = locked;
        var revisions = FileDisk.open(locked.subdirectory(Subdirectories.REVISIONS));
        store = parts.add(new KvStore(revisions, configured.storeOptions()));
        return new Storage(
                LogDirectories.configured(locked, configured)
                        .migratedTo(configured.get(Settings.LOG_KIND)),
                locked.disk(Subdirectories.SNAPSHOTS),
                revisions,
                locked.disk(Subdirectories.RECOVERY));
    }

    @Override
    public void moveTo(long cluster) throws IOException {
        requireNonNull(directory).moveToCluster(cluster);
    }

    @Override
    public void raiseVersion(int version) throws IOException {
        if (directory != null) {
            directory.raiseVersion(version);
        }
    }

    @Override
    public void restore(Identity owner) throws StartException {
        ClusterRestore.restoreConfigured(configured, owner);
    }

    @Override
    public void discard() throws IOException {
        DataDirectory.discard(path, Subdirectories.ALL);
    }

    @Override
    public List<String> backupTimelines() throws StartException, IOException {
        var backups = FeatureList.backups().orElse(null);
        try {
            return backups == null ? List.of() : backups.timelineNames(configured);
        } catch (Backups.UnusableException unusable) {
            throw new StartException(String.valueOf(unusable.getMessage()), unusable);
        }
    }

    @Override
    public RandomGenerator random() {
        return runtime.random();
    }

    // ---- The peer port ----

    private PeerPortOpener peerPort() throws StartException {
        if (peerPort == null) {
            if (directory == null) {
                Preflight.checkBeforeJoining(configured);
            }
            peerPort = new PeerPortOpener(configured, parts, this::listenersAt);
        }
        return peerPort;
    }

    private List<PeerListener> listenersAt(PeerAddress peer) {
        var address = Address.of(peer);
        var urls = supervisor.peerUrlsAt(address, requireNonNull(reader).peerUrlsAt(address));
        return urls.isEmpty() ? List.of() : new PeerUrls(urls).listeners(address);
    }

    @Override
    public PeerNetwork network() throws StartException {
        if (network == null) {
            network = peerPort().openClient();
        }
        return network;
    }

    @Override
    public void listen() throws StartException {
        if (ports != OpenPorts.NONE) {
            listener = peerPort().openWithoutIdentity();
            PeerPortOpener.serve(listener, supervisor);
        }
    }

    @Override
    public void explainWaiting() throws StartException {
        if (ports == OpenPorts.ALL) {
            loading.join();
            new ClientPortOpener(
                            configured,
                            runtime.memory(),
                            explanation,
                            failure,
                            completedFuture(true),
                            List.of())
                    .openToExplain(supervisor::reasonForWaiting);
        }
    }

    private void stopListening() {
        try (explanation;
                var _ = listener) {
            listener = null;
        }
    }

    // ---- The member ----

    @Override
    public Kernel start(
            Identity identity, SortedMap<MemberId, Address> initialMembers, OpenData stores)
            throws StartException {
        parts.add(stores);
        stopListening();
        var config = requireNonNull(reader).configOf(identity, initialMembers);
        var claim = requireNonNull(directory).claim();
        var member =
                new MemberPorts(config, features, ports, parts, failure)
                        .open(
                                identity,
                                stores,
                                requireNonNull(store),
                                peerPort(),
                                directory,
                                claim,
                                loading);
        running = member;
        synchronized (this) {
            opened = member;
            if (reloaded != null) {
                member.reload().accept(reloaded);
            }
        }
        PeerPortOpener.serve(member.transport(), supervisor);
        var _ = member.ready().thenAccept(ready::complete);
        var _ = member.kernel().removed().thenAccept(removed::complete);
        logStart(config, member);
        StartupWarnings.logAll(config, member.kernel().node());
        member.kernel().probes().readiness().startPolling();
        started.complete(true);
        return member.kernel();
    }

    private void logStart(ServerConfig config, ServingMember member) {
        var quota = member.kernel().store().initialQuota();
        var listeners =
                config.listeners().stream()
                        .filter(each -> isOpen(each.purpose()))
                        .map(each -> each.url() + " (" + each.purpose() + ")")
                        .toList();
        LOG.info(
                "member {} of cluster \"{}\" is up: clients at {}, peers at {}, data in {}; Balsa"
                        + " {}, heap {} MiB, quota {} MiB, index quota {} MiB; listeners: {}",
                config.node().id(),
                config.cluster().name(),
                place(member.clientAddress()),
                place(member.peerAddress()),
                path,
                BuildInfo.VERSION,
                Runtime.getRuntime().maxMemory() >> 20,
                quota.bytes() >> 20,
                quota.indexBytes() >> 20,
                listeners.isEmpty() ? "none" : String.join(", ", listeners));
    }

    private boolean isOpen(Purpose purpose) {
        return switch (purpose) {
            case METRICS -> true;
            case PEERS -> ports != OpenPorts.NONE;
            case CLIENTS, HTTP_CLIENTS -> ports == OpenPorts.ALL;
        };
    }

    private static String place(Address address) {
        return address.port() == 0 ? "no port" : address.toString();
    }

    @Override
    public CompletableFuture<?> stop() {
        return shutDown(true);
    }

    private CompletableFuture<?> shutDown(boolean transfersLeadership) {
        var stopping = running;
        running = null;
        directory = null;
        peerPort = null;
        network = null;
        stopListening();
        if (stopping == null) {
            parts.close();
            return completedFuture(true);
        }
        var node = stopping.kernel().node();
        LOG.info("member {} is shutting down", node.state().member());
        stopping.kernel()
                .shutdown()
                .start(
                        transfersLeadership,
                        new BlockingShutdown(stopping.clientPorts(), parts::close));
        return node.termination()
                .handle((_, problem) -> {
                    if (problem != null) {
                        failure.complete(problem);
                    }
                    LOG.info("member {} has stopped", node.state().member());
                    return true;
                });
    }

    /// Runs a whole shutdown on the calling thread.
    ///
    /// @param release closes everything but the client ports and the member
    record BlockingShutdown(OpenResources clientPorts, Runnable release) implements ShutdownSteps {
        private static final Logger LOG = LoggerFactory.getLogger(BlockingShutdown.class);

        @Override
        public void await(CompletableFuture<?> step, Runnable next) {
            try {
                step.get();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException unexpected) {
                LOG.warn("a step of the shutdown failed", unexpected);
            }
            next.run();
        }

        @Override
        public void closePorts(Runnable next) {
            clientPorts.close();
            next.run();
        }

        @Override
        public void releaseResources() {
            release.run();
        }
    }
}
