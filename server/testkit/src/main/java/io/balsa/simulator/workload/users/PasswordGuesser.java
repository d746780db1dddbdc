package io.balsa.simulator.workload.users;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.access.AccessRules;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.grpc.Status;

import java.util.function.Consumer;

/// Fills the login queue of one member with wrong passwords, and then keeps guessing. Every other
/// guess is right, because a real attacker's luck would take too many requests.
final class PasswordGuesser {
    /// The length of the login queue in runs with a guesser.
    private static final int QUEUED_MAX = 2;

    private static final int LUCKY_GUESSES_MAX = 3;

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private boolean hasAttacked;
    private int luckyGuesses;

    PasswordGuesser(WorkloadContext context) {
        this.context = context;
        this.client = context.cluster().newClient("password guesser");
        context.cluster().tune(tuning -> tuning.withQueuedLoginsMax(QUEUED_MAX));
    }

    /// Does nothing the second time: the member pauses for seconds, which prolongs the run.
    void attack() {
        if (!hasAttacked) {
            hasAttacked = true;
            var address = context.anyAddress();
            // After a login, the member has the password in its cache.
            client.start(
                    () -> logIn(address, WorkloadContext.ROOT_PASSWORD, _ -> fillQueue(address)));
        }
    }

    /// One password is checked, and one more than the queue holds is dropped.
    private void fillQueue(String address) {
        for (var sent = 0; sent < QUEUED_MAX + 2; sent++) {
            logIn(
                    address,
                    "wrong",
                    status -> {
                        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                            guess(address);
                        }
                    });
        }
    }

    private void guess(String address) {
        if (luckyGuesses++ < LUCKY_GUESSES_MAX) {
            logIn(
                    address,
                    WorkloadContext.ROOT_PASSWORD,
                    _ -> logIn(address, "wrong", _ -> guess(address)));
        }
    }

    private void logIn(String address, String password, Consumer<Status> onEnd) {
        var login =
                AuthenticateRequest.newBuilder().setName(AccessRules.ROOT).setPassword(password);
        new Attempt<>(AuthGrpc.getAuthenticateMethod(), login.build())
                .send(client, address, null, onEnd);
    }
}
