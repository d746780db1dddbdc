package io.balsa.client;

import io.balsa.client.admin.Admin;
import io.balsa.client.admin.AsyncAdmin;
import io.balsa.client.admin.AsyncMaintenance;
import io.balsa.client.admin.Maintenance;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.Clients;
import io.balsa.client.call.DefaultClientRuntime;
import io.balsa.client.call.ExactlyOnceWriter;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.recipes.Recipes;
import io.balsa.client.users.AsyncUsers;
import io.balsa.client.users.Users;
import io.balsa.client.watch.WatchMultiplexer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// A client for one Balsa or etcd cluster. Thread-safe; one instance per process is enough.
///
/// It connects lazily, on the first call. Closing it releases all that it holds.
public final class BalsaClient implements AutoCloseable {
    private final CallContext callContext;
    private final ExactlyOnceWriter writer;
    private final LeaseRenewals renewals;
    private final WatchMultiplexer watches;

    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /// Whether a client reaches its cluster. It says nothing about a lock or a lease, which have
    /// their own [LeaseState].
    public enum ConnectionState {
        /// No member has responded yet.
        CONNECTING,
        /// A member that has a leader responds.
        CONNECTED,
        /// That member has failed, fallen silent or lost its leader. The client tries the others.
        SUSPENDED,
        /// No member has responded for the client's timeout. The client keeps trying.
        LOST,
        /// Connected again, after [#SUSPENDED] or [#LOST].
        RECONNECTED,
        /// The client was closed.
        CLOSED;

        public boolean isConnected() {
            return this == CONNECTED || this == RECONNECTED;
        }
    }

    static final class Access implements Clients.Access {
        @Override
        public BalsaClient create(CallContext context) {
            return new BalsaClient(context);
        }

        @Override
        public CallContext contextOf(BalsaClient client) {
            return client.callContext;
        }
    }

    private BalsaClient(CallContext callContext) {
        this.callContext = callContext;
        this.writer = new ExactlyOnceWriter(callContext);
        this.renewals = new LeaseRenewals(callContext);
        this.watches = new WatchMultiplexer(callContext);
    }

    /// Creates a client with default options.
    ///
    /// @param endpoints client addresses of the members, such as `127.0.0.1:2379`
    /// @throws IllegalArgumentException if an endpoint is invalid; the message says why
    public static BalsaClient of(String... endpoints) {
        return of(ClientOptions.of(endpoints));
    }

    /// Creates a client with these options.
    ///
    /// @throws IllegalArgumentException if a TLS file cannot be used; the message says why
    public static BalsaClient of(ClientOptions options) {
        return of(options, new DefaultClientRuntime());
    }

    static BalsaClient of(ClientOptions options, ClientRuntime runtime) {
        return new BalsaClient(CallContext.of(options, runtime, null));
    }

    /// Blocking key-value operations.
    public Keys keys() {
        return new Keys(asyncKeys());
    }

    /// Asynchronous key-value operations and watches.
    public AsyncKeys asyncKeys() {
        return new AsyncKeys(callContext, writer, watches, callContext.options().timeout());
    }

    /// Blocking lease operations.
    public Leases leases() {
        return new Leases(asyncLeases());
    }

    /// Asynchronous lease operations.
    public AsyncLeases asyncLeases() {
        return new AsyncLeases(callContext, renewals, callContext.options().timeout());
    }

    /// Locks, elections, service discovery and dynamic configuration.
    public Recipes recipes() {
        return Recipes.of(this);
    }

    /// Blocking user and role management.
    public Users users() {
        return new Users(asyncUsers());
    }

    /// Asynchronous user and role management.
    public AsyncUsers asyncUsers() {
        return AsyncUsers.of(this);
    }

    /// Blocking member status and member list. Works with Balsa and etcd.
    public Maintenance maintenance() {
        return new Maintenance(asyncMaintenance());
    }

    /// Asynchronous member status and member list. Works with Balsa and etcd.
    public AsyncMaintenance asyncMaintenance() {
        return AsyncMaintenance.of(this);
    }

    /// Blocking cluster administration. Balsa only.
    public Admin admin() {
        return new Admin(asyncAdmin());
    }

    /// Asynchronous cluster administration. Balsa only.
    public AsyncAdmin asyncAdmin() {
        return AsyncAdmin.of(this);
    }

    /// The state of the connection. While it has listeners, the client stays connected, and checks
    /// its member every second.
    public Listenable<ConnectionState> connection() {
        return watches.connection();
    }

    /// Shared by all calls of this client.
    CallContext callContext() {
        return callContext;
    }

    /// Releases the client's locks, leaderships, registrations and leases, fails its calls and
    /// watches with [FailureReason#CLOSED], and ends its threads. Holders are signalled before they
    /// are released, and a leader's task returns first. If that or the cluster takes more than 2 s,
    /// the leases are left to expire.
    @Override
    public void close() {
        release().join();
        disconnect();
    }

    /// The non-blocking form of [#close]. Cancelling the future does not stop it.
    public CompletableFuture<Void> closeAsync() {
        return release().thenRunAsync(this::disconnect, callContext.runtime()::start).copy();
    }

    /// A second caller waits for the revocations of the first.
    private CompletableFuture<Void> release() {
        if (!isClosing.getAndSet(true)) {
            var ended = callContext.runtime().enter(() -> renewals.close(this::revoke));
            Results.ignore(ended.whenComplete((done, thrown) -> released.complete(null)));
        }
        return released;
    }

    private void revoke(long lease) {
        var task =
                callContext
                        .leaderTasks()
                        .getOrDefault(lease, CompletableFuture.completedFuture(null));
        renewals.finishBeforeClosing(
                lease, task.thenCompose(returned -> asyncLeases().revoke(lease)));
    }

    private void disconnect() {
        callContext.connections().close();
        watches.close();
        callContext.runtime().close();
    }
}
