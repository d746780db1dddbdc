package io.balsa.server;

import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.RaftState;
import io.balsa.raft.node.metrics.RaftCounters;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.server.config.Listener.Purpose;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.net.grpc.CallErrorInterceptor;
import io.balsa.server.process.BuildInfo;
import io.balsa.server.service.debug.Diagnostics;
import io.balsa.server.service.join.MembershipWatchdog;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.membership.Address;
import io.balsa.server.startup.OpenPorts;
import io.balsa.server.startup.StartException;
import io.balsa.server.startup.StartupSequence;
import io.balsa.server.startup.StartupSequence.OpenedMember;
import io.balsa.server.startup.StartupWarnings;
import io.balsa.server.startup.directory.ObsoleteData;
import io.balsa.server.startup.restore.BackupRestore;
import io.balsa.server.telemetry.tracing.Tracing;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// A running member: its store, its peer connections and its client port.
public final class Server implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    private final OpenResources parts;
    private final StartupSequence startup;
    private final OpenResources clientPorts;
    private final Member member;
    private final RaftNode<LazyResult> node;
    private final SocketTransport transport;
    private final List<BindableService> services;
    private final Address clientAddress;
    private final Address peerAddress;
    private final CompletableFuture<Void> ready;
    private final @Nullable MembershipWatchdog watchdog;
    private final Path dataDirectory;

    private volatile boolean isRejoining;

    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final CompletableFuture<Throwable> failure;
    private final CompletableFuture<Void> termination = new CompletableFuture<>();

    private Server(
            OpenResources parts, StartupSequence startup, OpenedMember opened, Path dataDirectory) {
        this.startup = startup;
        this.failure = startup.failure();
        this.parts = parts;
        this.clientPorts = opened.clientPorts();
        this.member = opened.member();
        this.node = member.node();
        this.transport = opened.transport();
        this.services = opened.services();
        this.clientAddress = opened.clientAddress();
        this.peerAddress = opened.peerAddress();
        this.ready = opened.ready();
        this.watchdog = opened.watchdog();
        this.dataDirectory = dataDirectory;
    }

    /// Starts a member. On return it is listening, but may not know a leader yet. A member with
    /// join addresses and no data first waits until it can join or found a cluster.
    ///
    /// @throws StartException if it cannot start; everything it opened has been closed
    public static Server start(ServerConfig config) throws StartException {
        return start(config, OpenPorts.ALL);
    }

    /// Starts a member that opens only the given ports.
    ///
    /// @throws StartException if it cannot start; everything it opened has been closed
    public static Server start(ServerConfig config, OpenPorts ports) throws StartException {
        return start(config, ports, Diagnostics.NONE, new CompletableFuture<>());
    }

    /// Starts a member that owns its process.
    ///
    /// @param process what `balsa debug` gets in addition to the member's metrics
    /// @param failure is completed like [#failure()], which can happen before this returns
    /// @throws StartException if it cannot start; everything it opened has been closed
    public static Server start(
            ServerConfig configured,
            OpenPorts ports,
            Diagnostics process,
            CompletableFuture<Throwable> failure)
            throws StartException {
        var config = BackupRestore.resolveOrRestore(configured);
        var tracing =
                config.tracing().enabled()
                        ? Tracing.open(config.node().id(), config.tracing())
                        : null;
        var parts = new OpenResources();
        try {
            if (tracing != null) {
                parts.add(tracing);
            }
            var startup = new StartupSequence(config, parts, tracing, ports, process, failure);
            var server = new Server(parts, startup, startup.open(), config.node().dataDirectory());
            server.closeOnFailure();
            server.closeWhenRejoining();
            server.logStart(config, ports);
            StartupWarnings.logAll(config, server.node);
            server.member.onListening();
            return server;
        } catch (StartException | RuntimeException problem) {
            failure.complete(problem); // First, because a signal may end the process at any time.
            parts.close();
            throw problem;
        }
    }

    /// Completes when the member can serve a linearizable read for the first time, and the cluster
    /// has its name and URLs. It may complete on a thread that must not be blocked.
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /// Completes when the member learns that it was removed from its cluster. It keeps running, and
    /// tells its clients to use another member. It may complete on a thread that must not be
    /// blocked.
    public CompletableFuture<Void> removed() {
        return member.removed();
    }

    /// Applies the limits, the quota and the retention of `config` that can change while the member
    /// runs ([ServerConfig#RELOADABLE]), and ignores the rest. The log belongs to the process.
    public void reload(ServerConfig config) {
        startup.reload(config);
    }

    /// Starts an election now. A caller that knows that all members of a new cluster are up can use
    /// this to skip the election timeout.
    public void campaign() {
        node.trigger().elect(false);
    }

    private void logStart(ServerConfig config, OpenPorts ports) {
        var quota = member.store().initialQuota();
        var listeners =
                config.listeners().stream()
                        .filter(each -> isOpen(each.purpose(), ports))
                        .map(each -> each.url() + " (" + each.purpose() + ")")
                        .toList();
        LOG.info(
                "member {} of cluster \"{}\" is up: clients at {}, peers at {}, data in {}; Balsa"
                        + " {}, heap {} MiB, quota {} MiB, index quota {} MiB; listeners: {}",
                config.node().id(),
                config.cluster().name(),
                place(clientAddress),
                place(peerAddress),
                config.node().dataDirectory(),
                BuildInfo.VERSION,
                Runtime.getRuntime().maxMemory() >> 20,
                quota.bytes() >> 20,
                quota.indexBytes() >> 20,
                listeners.isEmpty() ? "none" : String.join(", ", listeners));
    }

    private static boolean isOpen(Purpose purpose, OpenPorts ports) {
        return switch (purpose) {
            case METRICS -> true;
            case PEERS -> ports != OpenPorts.NONE;
            case CLIENTS, HTTP_CLIENTS -> ports == OpenPorts.ALL;
        };
    }

    private static String place(Address address) {
        return address.port() == 0 ? "no port" : address.toString();
    }

    /// The gRPC services of the client port, for in-process clients. They do not block, and they
    /// stop with the member.
    public List<ServerServiceDefinition> services() {
        return services.stream().map(CallErrorInterceptor::around).toList();
    }

    /// The client address, with the bound port if an ephemeral one was requested. The port is 0 if
    /// the member does not listen for clients.
    public Address clientAddress() {
        return clientAddress;
    }

    /// The peer address.
    public Address peerAddress() {
        return peerAddress;
    }

    public RaftState state() {
        return node.state();
    }

    /// The Raft counters since startup.
    public RaftCounters counters() {
        return node.counters();
    }

    /// Drops all messages to and from exactly these members from now on. Simulates a network
    /// partition in tests.
    public void separateFrom(Set<MemberId> members) {
        transport.separateFrom(members);
    }

    /// Completes with the cause as soon as the member can no longer serve. The member then closes
    /// itself, and [#termination] follows unless shutdown hangs.
    public CompletableFuture<Throwable> failure() {
        return failure.copy();
    }

    /// Completes when the member has stopped: normally after [#close], or exceptionally with the
    /// cause of a failure.
    public CompletableFuture<Void> termination() {
        return termination.copy();
    }

    /// Shuts down gracefully: transfers leadership if this member is the leader, stops accepting
    /// requests and drains those in flight. Returns when everything is closed. An interrupt ends
    /// the waits for the transfer and for the requests.
    @Override
    public void close() {
        shutDown(true);
    }

    /// Like [#close], but without a leadership transfer. For shutting down the whole cluster.
    public void closeWithoutTransfer() {
        shutDown(false);
    }

    private void shutDown(boolean transfersLeadership) {
        if (isClosing.compareAndSet(false, true)) {
            LOG.info("member {} is shutting down", node.state().member());
            member.shutDown(
                    transfersLeadership, new BlockingShutdown(clientPorts, this::closeParts));
        }
    }

    private void closeParts() {
        parts.close();
        var _ = node.termination().whenComplete((_, problem) -> terminate(problem));
    }

    private void closeWhenRejoining() {
        if (watchdog != null) {
            Runnable close =
                    () -> {
                        isRejoining = !isClosing.get();
                        close();
                    };
            var _ =
                    watchdog.mustRejoin()
                            .thenRunAsync(close, Thread.ofPlatform().name("rejoin")::start);
        }
    }

    /// Whether the member has closed itself in order to join its cluster again, as one with join
    /// addresses does after its removal. If so, start it again after its [#termination].
    public boolean isRejoining() {
        return isRejoining;
    }

    private void terminate(@Nullable Throwable nodeFailure) {
        if (nodeFailure != null) {
            failure.complete(nodeFailure);
        }
        try {
            if (watchdog != null && watchdog.isDataObsolete()) {
                ObsoleteData.discard(dataDirectory);
            }
        } catch (IOException problem) {
            failure.complete(
                    new IOException(
                            "cannot delete the data in %s: %s".formatted(dataDirectory, problem),
                            problem));
        }
        LOG.info("member {} has stopped", node.state().member());
        if (failure.isDone()) {
            termination.completeExceptionally(failure.join());
        } else {
            termination.complete(null);
        }
    }

    /// A member that cannot serve shuts down completely, so that the others take over and it can be
    /// restarted.
    private void closeOnFailure() {
        var _ =
                failure.thenAccept(reason -> {
                    Thread.ofPlatform().name("end-of-member").start(this::close);
                    LOG.error(
                            "the member can no longer serve and is shutting down: {}",
                            reason.toString());
                });
    }
}
