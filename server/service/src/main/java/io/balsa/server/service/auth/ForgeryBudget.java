package io.balsa.server.service.auth;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Limits how many invalid signatures a member verifies per second, from each network and in total.
/// Beyond that, a token that the member has not seen yet is rejected unverified. Thread-safe.
final class ForgeryBudget {
    static final int PER_NETWORK_MAX = 10;
    static final int TOTAL_MAX = 100;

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
    synchronized boolean permits(Object network, String token) {
        var now = clock.millis() / 1_000;
        if (now != second) {
            second = now;
            byNetwork.clear();
            forged.clear();
        }
        return forged.size() < TOTAL_MAX
                && byNetwork.getOrDefault(network, 0) < PER_NETWORK_MAX
                && !forged.contains(token);
    }

    /// The token's signature was invalid.
    synchronized void charge(Object network, String token) {
        byNetwork.merge(network, 1, Integer::sum);
        forged.add(token);
    }
}
