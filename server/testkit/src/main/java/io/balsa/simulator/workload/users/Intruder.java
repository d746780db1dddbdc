package io.balsa.simulator.workload.users;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.access.AccessHistory;
import io.balsa.simulator.property.access.AccessRules;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/// Attacks without a token, with forged ones, and with those that tenants have or once had. It aims
/// at members that lag or have just started, and at permissions that were just revoked.
final class Intruder {
    private static final long PAUSE_MILLIS = 300;

    /// About how long a member takes to hear from its leader and replay its log.
    private static final long REPLAY_MILLIS = 30;

    private final WorkloadContext context;
    private final AccessHistory history;
    private final Attempts attempts;
    private final List<TenantClient> victims;
    private final SimulatedApiClient client;
    private boolean isFinished;

    Intruder(
            WorkloadContext context,
            AccessHistory history,
            Attempts attempts,
            List<TenantClient> victims) {
        this.context = context;
        this.history = history;
        this.attempts = attempts;
        this.victims = victims;
        this.client = context.cluster().newClient("intruder");
    }

    void start() {
        context.cluster().onStart(member -> later(0, () -> attackAfterStart(member.address())));
        later(PAUSE_MILLIS, this::openWatch);
        later(PAUSE_MILLIS, this::next);
    }

    void finish() {
        // Members that were down start just before this, and are still attacked.
        client.startAfter(MILLISECONDS.toNanos(REPLAY_MILLIS), () -> isFinished = true);
    }

    private void later(long meanMillis, Runnable attack) {
        client.startAfter(
                meanMillis == 0 ? 0 : context.drawNanos(meanMillis),
                () -> {
                    if (!isFinished) {
                        attack.run();
                    }
                });
    }

    /// Often succeeds, because authentication is not enabled yet.
    private void openWatch() {
        attempts.watch(Tenant.ALICE).open(client, context.anyAddress(), null);
    }

    private void next() {
        if (history.latest().isEnabled()) {
            var candidates =
                    context.oneIn(4)
                            ? Attempts.destructive()
                            : attempts.harmless(context.any(Tenant.ALL));
            var token =
                    context.oneIn(3)
                            ? null
                            : Forgeries.draw(context, history.latest(), stolenToken());
            send(
                    context.any(candidates),
                    context.oneIn(2) ? laggingAddress() : context.anyAddress(),
                    token);
        }
        later(PAUSE_MILLIS, this::next);
    }

    /// The member passes through obsolete rules while it replays its log.
    private void attackAfterStart(String address) {
        if (history.latest().revision() == 1) {
            return;
        }
        send(localRead(), address, null);
        send(context.any(Attempts.destructive()), address, null);
        send(Attempts.backup(), address, context.oneIn(4) ? null : WorkloadContext.ADMIN_TOKEN);
        later(REPLAY_MILLIS, () -> send(localRead(), address, null));
        later(
                REPLAY_MILLIS,
                () ->
                        send(
                                context.oneIn(2) ? Attempts.removal() : localRead(),
                                address,
                                stolenToken()));
    }

    /// Attempts what a change has just forbidden, at the member that is furthest behind.
    void attackAfterChange(AccessRules before, AccessRules after) {
        later(
                0,
                () -> {
                    attemptRevoked(null, before, after);
                    for (var victim : victims) {
                        if (!victim.tokens().isEmpty()) {
                            attemptRevoked(victim.tokens().getLast(), before, after);
                        }
                        attemptOldPassword(victim.tenant().name(), before, after);
                    }
                });
    }

    private void attemptRevoked(@Nullable String token, AccessRules before, AccessRules after) {
        var had = before.rightsOf(history.credential(token));
        var has = after.rightsOf(history.credential(token));
        if (had.equals(has)) {
            return;
        }
        var revoked =
                attempts.harmless(context.any(Tenant.ALL)).stream()
                        .filter(each ->
                                each.isPermitted(had, context.ledger())
                                        && !each.isPermitted(has, context.ledger()))
                        .toList();
        if (!revoked.isEmpty()) {
            context.world().count("users: a permission is revoked");
            send(context.any(revoked), laggingAddress(), token);
            send(
                    had.isAdministrator() ? Attempts.removal() : context.any(revoked),
                    laggingAddress(),
                    token);
        }
    }

    /// Rarely, because the member then pauses for seconds, which prolongs the run.
    private void attemptOldPassword(String name, AccessRules before, AccessRules after) {
        var old = before.users().get(name);
        var now = after.users().get(name);
        if (old != null
                && (now == null || !now.password().equals(old.password()))
                && context.oneIn(3)) {
            var login = AuthenticateRequest.newBuilder().setName(name).setPassword(old.password());
            send(
                    new Attempt<>(AuthGrpc.getAuthenticateMethod(), login.build()),
                    laggingAddress(),
                    null);
        }
    }

    private Attempt<?, ?> localRead() {
        return context.any(attempts.localReads(context.any(Tenant.ALL)));
    }

    /// Null if its victim has never logged in.
    private @Nullable String stolenToken() {
        var tokens = context.any(victims).tokens();
        return tokens.isEmpty() ? null : context.any(tokens);
    }

    private String laggingAddress() {
        return context.cluster().members().stream()
                .filter(SimulatedServer::isUp)
                .min(Comparator.comparingLong(member -> member.state().appliedIndex()))
                .map(SimulatedServer::address)
                .orElseGet(context::anyAddress);
    }

    private void send(Attempt<?, ?> attempt, String address, @Nullable String token) {
        attempt.send(client, address, token, _ -> {});
    }
}
