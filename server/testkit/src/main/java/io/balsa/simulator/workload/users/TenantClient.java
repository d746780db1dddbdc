package io.balsa.simulator.workload.users;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.access.AccessHistory;
import io.balsa.simulator.property.access.Rights;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.StatusRequest;
import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// A tenant's application. It logs in whenever its token has become invalid, leaves the streams of
/// its old tokens open, and attempts both what it may and what it may not do.
final class TenantClient {
    private static final long PAUSE_MILLIS = 250;
    private static final long RETRY_MILLIS = 60;

    private final WorkloadContext context;
    private final AccessHistory history;
    private final Attempts attempts;
    private final Tenant tenant;
    private final SimulatedApiClient client;
    private final List<String> tokens = new ArrayList<>();
    private final List<Runnable> renewals = new ArrayList<>();
    private boolean isFinishing;
    private boolean mustLogIn;
    private boolean isServed;

    TenantClient(WorkloadContext context, AccessHistory history, Attempts attempts, Tenant tenant) {
        this.context = context;
        this.history = history;
        this.attempts = attempts;
        this.tenant = tenant;
        this.client = context.cluster().newClient(tenant.name());
    }

    void start() {
        nextAfter(RETRY_MILLIS);
    }

    /// Makes a last request that it is permitted to make, until it is served.
    void finish() {
        isFinishing = true;
    }

    /// A change that timed out may be applied after the administrator has finished, and keep it
    /// from logging in.
    boolean isDone() {
        var rules = history.latest();
        return isServed || !rules.isEnabled() || !rules.users().containsKey(tenant.name());
    }

    Tenant tenant() {
        return tenant;
    }

    /// All that it ever got, oldest first.
    List<String> tokens() {
        return tokens;
    }

    /// Renews the lease on its keep-alive streams, however old their tokens are.
    void renewLease() {
        client.start(() -> renewals.forEach(Runnable::run));
    }

    private void nextAfter(long meanMillis) {
        client.startAfter(context.drawNanos(meanMillis), this::next);
    }

    private void next() {
        var rules = history.latest();
        var account = rules.users().get(tenant.name());
        var token = tokens.isEmpty() ? null : tokens.getLast();
        var rights = rules.rightsOf(history.credential(token));
        if (account == null || !rules.isEnabled()) {
            nextAfter(RETRY_MILLIS);
        } else if (mustLogIn || !rights.isUser()) {
            logIn(account.password());
        } else if (isFinishing) {
            sendLast(rights, token);
        } else {
            var candidates =
                    context.oneIn(3)
                            ? Attempts.smuggling(tenant)
                            : attempts.harmless(context.any(Tenant.ALL));
            context.any(candidates).send(client, context.anyAddress(), token, _ -> {});
            nextAfter(PAUSE_MILLIS);
        }
    }

    private void logIn(String password) {
        var request = AuthenticateRequest.newBuilder().setName(tenant.name()).setPassword(password);
        new UnaryCall(client, context.anyAddress(), new Metadata(), UnaryCall.TIMEOUT_NANOS)
                .send(
                        AuthGrpc.getAuthenticateMethod(),
                        request.build(),
                        (response, _) -> {
                            if (response != null) {
                                mustLogIn = false;
                                tokens.add(response.getToken());
                                openStream(response.getToken());
                            }
                            nextAfter(RETRY_MILLIS);
                        });
    }

    private void openStream(String token) {
        if (isFinishing) {
            return;
        }
        var address = context.anyAddress();
        switch (context.random().nextInt(4)) {
            case 0 -> renewals.add(attempts.keepAlive().open(client, address, token));
            case 1 -> Attempts.observe(tenant).open(client, address, token);
            default -> attempts.watch(tenant).open(client, address, token);
        }
    }

    private void sendLast(Rights rights, @Nullable String token) {
        var read = new Attempt<>(KVGrpc.getRangeMethod(), Attempts.range(tenant).build());
        var status =
                new Attempt<>(
                        MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
        Attempt<?, ?> last = read.isPermitted(rights, context.ledger()) ? read : status;
        last.send(
                client,
                context.anyAddress(),
                token,
                end -> {
                    isServed = end.isOk();
                    if (!isServed) {
                        // A member with a wrong clock, or one that was rotating the key, issued the
                        // token.
                        mustLogIn = end.getCode() == Status.Code.UNAUTHENTICATED;
                        nextAfter(RETRY_MILLIS);
                    }
                });
    }
}
