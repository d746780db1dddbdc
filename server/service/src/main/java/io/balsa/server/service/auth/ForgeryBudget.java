package io.balsa.server.service.auth;

import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.RequestFailure;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Limits how many invalid signatures a member verifies per second from each network. There is no
/// limit in total, with which some networks could lock the others out. Thread-safe.
final class ForgeryBudget {
    static final int PER_NETWORK_MAX = 10;

    private final InstantSource clock;

    // Guarded by this, and cleared every second.
    private final Map<Object, Integer> byNetwork = new HashMap<>();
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
            byNetwork.clear();
            forged.clear();
        }
        if (forged.contains(token)) {
            return false;
        }
        if (byNetwork.getOrDefault(network, 0) >= PER_NETWORK_MAX) {
            throw exhausted();
        }
        return true;
    }

    private static RequestFailure exhausted() {
        return RequestFailure.rejected(
                FailureCategory.OVERLOADED, "too many invalid tokens from this network");
    }

    /// The token's signature was invalid.
    synchronized void charge(Object network, String token) {
        byNetwork.merge(network, 1, Integer::sum);
        forged.add(token);
    }
}
