package io.balsa.simulator.workload.users;

import io.balsa.client.users.AsyncUsers;
import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.access.AccessHistory;
import io.balsa.simulator.property.access.AdminTokenIsAccepted;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.AuthGrpc;

import java.time.Duration;
import java.util.function.Consumer;

/// Lists the users with the Java client, which has both a login and the admin token, whenever
/// authentication is enabled or disabled. A proxy may lose its first logins.
final class JavaAdministrator {
    /// Rarely, because the client waits 15 seconds for a login, which prolongs the run.
    private static final int LOSSY_ONCE_IN = 12;

    private static final long RETRY_MILLIS = 300;

    private final WorkloadContext context;
    private final AdminTokenIsAccepted adminTokenIsAccepted;
    private final SimulatedApiClient client;
    private final RequestProxy proxy;
    private final AsyncUsers users;
    private boolean isServed;

    JavaAdministrator(WorkloadContext context, AccessHistory history) {
        this.context = context;
        this.adminTokenIsAccepted =
                context.checking(new AdminTokenIsAccepted(context.world(), history));
        this.client = context.cluster().newClient("Java administrator");
        this.proxy = new RequestProxy(client);
        var options =
                context.javaOptions()
                        .withTimeout(Duration.ofMillis(600))
                        .withAttemptTimeout(Duration.ofMillis(100));
        this.users = proxy.client(options).asyncUsers();
        if (context.oneIn(LOSSY_ONCE_IN)) {
            context.world().count("users: logins are lost");
            proxy.hold(AuthGrpc.getAuthenticateMethod());
        }
    }

    void listUsers() {
        client.start(() -> listUsers(_ -> {}));
    }

    private void listUsers(Consumer<Boolean> onEnd) {
        var call = users.list();
        adminTokenIsAccepted.onCall(call);
        context.world()
                .whenDone(
                        call,
                        (_, failure) -> {
                            proxy.pass(AuthGrpc.getAuthenticateMethod());
                            onEnd.accept(failure == null);
                        });
    }

    /// Repeats its call until it is served.
    void finish() {
        client.start(() ->
                listUsers(hasSucceeded -> {
                    isServed = hasSucceeded;
                    if (!isServed) {
                        client.startAfter(context.drawNanos(RETRY_MILLIS), this::finish);
                    }
                }));
    }

    boolean isDone() {
        return isServed;
    }
}
