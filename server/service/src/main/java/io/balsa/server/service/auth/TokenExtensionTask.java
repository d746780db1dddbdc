package io.balsa.server.service.auth;

import io.balsa.server.service.runtime.Scheduler;
import io.balsa.server.service.store.ReplicatedStore;

/// Replicates the extensions of the [SimpleTokens] that are used at this member.
final class TokenExtensionTask {
    private static final int USES_OF_HELD_TOKENS_PER_TTL = 8;

    private final SimpleTokens tokens;
    private final ReplicatedStore store;
    private final Scheduler tasks;

    /// Confined to the scheduler thread.
    private boolean isProposing;

    private TokenExtensionTask(SimpleTokens tokens, ReplicatedStore store, Scheduler tasks) {
        this.tokens = tokens;
        this.store = store;
        this.tasks = tasks;
    }

    /// Runs until `tasks` shuts down.
    static void start(SimpleTokens tokens, ReplicatedStore store, Scheduler tasks) {
        var task = new TokenExtensionTask(tokens, store, tasks);
        tasks.repeat(task::poll, tokens.resolution().toNanos());
        tasks.repeat(
                () -> tokens.useHeld(store.auth()),
                tokens.ttl().dividedBy(USES_OF_HELD_TOKENS_PER_TTL).toNanos());
    }

    /// If a proposal fails, its extensions are still due at the next poll.
    private void poll() {
        var due = isProposing ? null : tokens.dueExtensions(store.auth());
        if (due != null) {
            isProposing = true;
            var _ =
                    store.executeAsCluster(due)
                            .whenCompleteAsync((_, _) -> isProposing = false, tasks);
        }
    }
}
