package io.balsa.server;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.server.features.Feature;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.startup.OpenPorts;
import io.balsa.server.main.startup.ProcessPlatform;
import io.balsa.server.main.startup.StartException;
import io.grpc.ServerServiceDefinition;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/// A running member: its store, its peer connections and its client port.
///
/// A member that joins its cluster again, as one with join addresses does after its removal, stays
/// the same object with another id.
public final class Server implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    private final ProcessPlatform platform;
    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final CompletableFuture<Throwable> failure;
    private final CompletableFuture<Void> termination = new CompletableFuture<>();

    private Server(ProcessPlatform platform, CompletableFuture<Throwable> failure) {
        this.platform = platform;
        this.failure = failure;
    }

    /// Starts a member. On return it is listening, but may not know a leader yet. A member whose
    /// data is missing or damaged may first have to wait for other members.
    ///
    /// @throws StartException if it cannot start; everything it opened has been closed
    public static Server start(ServerConfig config) throws StartException {
        return start(config, OpenPorts.ALL);
    }

    /// Starts a member that opens only the given ports.
    ///
    /// @throws StartException if it cannot start; everything it opened has been closed
    public static Server start(ServerConfig config, OpenPorts ports) throws StartException {
        return start(config, ports, FeatureList.all(), new CompletableFuture<>());
    }

    /// Starts a member that owns its process.
    ///
    /// @param features as [FeatureList#all] returns them
    /// @param failure is completed like [#failure()], which can happen before this returns
    /// @throws StartException if it cannot start; everything it opened has been closed
    public static Server start(
            ServerConfig config,
            OpenPorts ports,
            List<Feature> features,
            CompletableFuture<Throwable> failure)
            throws StartException {
        var platform = new ProcessPlatform(config, ports, features, failure);
        platform.supervise();
        var server = new Server(platform, failure);
        server.closeOnFailure();
        return server;
    }

    /// Completes when the member can serve a linearizable read for the first time, and the cluster
    /// has its name and URLs. It may complete on a thread that must not be blocked.
    public CompletableFuture<Void> ready() {
        return platform.ready();
    }

    /// Completes when the member learns that it was removed from its cluster. It keeps running, and
    /// tells its clients to use another member. It may complete on a thread that must not be
    /// blocked.
    public CompletableFuture<Void> removed() {
        return platform.removed();
    }

    /// Applies the limits, the quota and the retention of `config` that can change while the member
    /// runs, and ignores the rest. The log belongs to the process.
    public void reload(ServerConfig config) {
        platform.reload(config);
    }

    /// Starts an election now. A caller that knows that all members of a new cluster are up can use
    /// this to skip the election timeout.
    public void campaign() {
        platform.opened().kernel().node().trigger().elect(false);
    }

    /// The gRPC services of the client port, for in-process clients. They do not block, and they
    /// stop with the member. After it has joined again, there are new ones.
    public List<ServerServiceDefinition> services() {
        return platform.opened().services();
    }

    /// The client address, with the bound port if an ephemeral one was requested. The port is 0 if
    /// the member does not listen for clients.
    public Address clientAddress() {
        return platform.opened().clientAddress();
    }

    /// The peer address.
    public Address peerAddress() {
        return platform.opened().peerAddress();
    }

    public RaftState state() {
        return platform.opened().kernel().node().state();
    }

    /// A member's view of the leadership.
    public enum Leadership {
        UNKNOWN,
        FOLLOWS,
        /// Some voters cannot take part in the election of the next leader yet.
        LEADS,
        LEADS_ALL_VOTERS
    }

    /// For callers that cannot use [#state], because `balsa-embedded` relocates the Raft library.
    public Leadership leadership() {
        var state = state();
        if (state.isLeader()) {
            return state.allVotersProven() ? Leadership.LEADS_ALL_VOTERS : Leadership.LEADS;
        }
        return state.leader() == null ? Leadership.UNKNOWN : Leadership.FOLLOWS;
    }

    /// Drops all messages to and from exactly these members from now on. Simulates a network
    /// partition in tests.
    public void separateFrom(Set<Integer> members) {
        var ids = members.stream().map(MemberId::of).collect(Collectors.toSet());
        platform.opened().transport().separateFrom(ids);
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
            var _ = platform.close(transfersLeadership).thenRun(this::terminate);
        }
    }

    private void terminate() {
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
