package io.balsa.client;

import io.balsa.client.admin.Admin;
import io.balsa.client.admin.AsyncAdmin;
import io.balsa.client.admin.AsyncMaintenance;
import io.balsa.client.admin.Maintenance;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.ClientRuntime;
import io.balsa.client.call.ExactlyOnceWriter;
import io.balsa.client.call.ProcessRuntime;
import io.balsa.client.recipes.Recipes;
import io.balsa.client.users.AsyncUsers;
import io.balsa.client.users.Users;

/// A client of one group of Balsa, or of etcd. Thread-safe; one is enough for a process.
///
/// It connects at the first call. Closing it fails all calls in progress.
public final class BalsaClient implements AutoCloseable {
    private final CallContext callContext;
    private final ExactlyOnceWriter writer;
    private final LeaseRenewals renewals;
    private final Recipes recipes;

    private BalsaClient(CallContext callContext) {
        this.callContext = callContext;
        this.writer = new ExactlyOnceWriter(callContext);
        this.renewals = new LeaseRenewals(callContext);
        this.recipes = new Recipes(asyncKeys(), asyncLeases(), callContext.runtime());
    }

    /// A client with default options, for the group to which `endpoints` belong.
    ///
    /// @param endpoints such as `127.0.0.1:2379`
    /// @throws IllegalArgumentException if an endpoint is invalid; the message says why
    public static BalsaClient of(String... endpoints) {
        return of(ClientOptions.of(endpoints));
    }

    /// A client with these options.
    public static BalsaClient of(ClientOptions options) {
        return of(options, new ProcessRuntime());
    }

    /// A client with a clock and threads of its own, for tests in simulated time.
    static BalsaClient of(ClientOptions options, ClientRuntime runtime) {
        return new BalsaClient(CallContext.of(options, runtime));
    }

    /// Reads and writes keys, and waits for answers.
    public Keys keys() {
        return new Keys(asyncKeys());
    }

    /// Reads, writes and watches keys.
    public AsyncKeys asyncKeys() {
        return new AsyncKeys(callContext, writer, callContext.options().timeout());
    }

    /// Grants, renews and revokes leases, and waits for answers.
    public Leases leases() {
        return new Leases(asyncLeases());
    }

    /// Grants, renews and revokes leases.
    public AsyncLeases asyncLeases() {
        return new AsyncLeases(callContext, renewals, callContext.options().timeout());
    }

    /// Locks, elections, services, settings.
    public Recipes recipes() {
        return recipes;
    }

    /// Manages users and their roles, and waits for answers.
    public Users users() {
        return new Users(asyncUsers());
    }

    /// Manages users and their roles.
    public AsyncUsers asyncUsers() {
        return new AsyncUsers(callContext, callContext.options().timeout());
    }

    /// Asks members of Balsa or of etcd for their status and their group, and waits for answers.
    public Maintenance maintenance() {
        return new Maintenance(asyncMaintenance());
    }

    /// Asks members of Balsa or of etcd for their status and their group.
    public AsyncMaintenance asyncMaintenance() {
        return new AsyncMaintenance(callContext, callContext.options().timeout());
    }

    /// Manages the group, and waits for answers.
    public Admin admin() {
        return new Admin(asyncAdmin());
    }

    /// Manages the group.
    public AsyncAdmin asyncAdmin() {
        return new AsyncAdmin(callContext, callContext.options().timeout());
    }

    /// Shared by all calls of this client.
    CallContext callContext() {
        return callContext;
    }

    @Override
    public void close() {
        renewals.finish();
        renewals.close();
        callContext.connections().close();
    }
}
