package io.balsa.client.recipes;

import io.balsa.client.Listenable;

import java.time.Duration;

/// A local copy of something in the cluster, which a watch keeps up to date. Thread-safe.
///
/// While no member is reachable, it keeps its last state, and says that it is not current.
///
/// @param <T> what its listeners receive
public interface LiveView<T> extends Listenable<T>, AutoCloseable {
    /// How far a view that is current may lag behind the cluster. A failover takes less.
    Duration LAG_MAX = Duration.ofSeconds(5);

    /// Whether it is known to have every write that was acknowledged more than [#LAG_MAX] ago, by
    /// the client's own clock. False once it is closed.
    boolean isCurrent();

    /// Reports [#isCurrent].
    Listenable<Boolean> freshness();

    /// Stops updating it.
    @Override
    void close();
}
