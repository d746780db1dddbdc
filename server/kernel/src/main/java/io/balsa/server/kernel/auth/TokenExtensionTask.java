package io.balsa.server.kernel.auth;

import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;

/// Replicates the extensions of the [SimpleTokens] that are used at this member.
final class TokenExtensionTask {
    private static final int USES_OF_HELD_TOKENS_PER_TTL = 8;

    private final SimpleTokens tokens;
    private final ReplicatedStore store;

    private TokenExtensionTask(SimpleTokens tokens, ReplicatedStore store) {
        this.tokens = tokens;
        this.store = store;
    }

    /// Runs until `tasks` shuts down.
    static void start(SimpleTokens tokens, ReplicatedStore store, Scheduler tasks) {
        var task = new TokenExtensionTask(tokens, store);
        tasks.repeat(task::poll, tokens.resolution().toNanos());
        tasks.repeat(
                () -> tokens.useHeld(store.auth()),
                tokens.ttl().dividedBy(USES_OF_HELD_TOKENS_PER_TTL).toNanos());
    }

    /// Extensions stay due until they are applied, so one lost proposal delays them by one poll,
    /// not by its timeout.
    private void poll() {
        var due = tokens.dueExtensions(store.auth());
        if (due != null) {
            var _ = store.executeAsCluster(due);
        }
    }
}
