package io.balsa.server.service.auth;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.service.admission.Pacer;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;

/// Limits how many invalid signatures a member verifies per second from each network. There is no
/// limit in total, with which some networks could lock the others out. Thread-safe.
final class ForgeryBudget {
    static final int PER_NETWORK_MAX = 10;

    private static final long COST_NANOS = SECONDS.toNanos(1) / PER_NETWORK_MAX;

    private final InstantSource clock;

    private final Pacer networks = new Pacer(PER_NETWORK_MAX * COST_NANOS);

    // Guarded by this, and cleared every second.
    private final Set<String> forged = new HashSet<>();
    private long second;

    ForgeryBudget(InstantSource clock) {
        this.clock = clock;
    }

    /// Whether to verify the token. One that has just failed is not verified again, so a single
    /// client with an obsolete key does not exhaust the budget of its network.
    ///
    /// @throws RequestFailure if the budget is exhausted; the token may well be valid
    synchronized boolean permits(Object network, String token) throws RequestFailure {
        var now = clock.millis() / 1_000;
        if (now != second) {
            second = now;
            forged.clear();
        }
        if (forged.contains(token)) {
            return false;
        }
        if (networks.pauseNanos(network, MILLISECONDS.toNanos(clock.millis())) + COST_NANOS > 0) {
            throw RequestFailure.rejected(
                    Reason.OVERLOADED, "too many invalid tokens from this network");
        }
        return true;
    }

    /// The token's signature was invalid.
    synchronized void charge(Object network, String token) {
        networks.charge(network, COST_NANOS, MILLISECONDS.toNanos(clock.millis()));
        forged.add(token);
    }
}
