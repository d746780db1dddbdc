package io.balsa.client.recipes;

import io.balsa.client.Listenable;

/// A local copy of something in the cluster, which a watch keeps up to date. Thread-safe.
///
/// While no member is reachable, it keeps its last state, and says that it is not current.
///
/// @param <T> what its listeners receive
public interface LiveView<T> extends Listenable<T>, AutoCloseable {
    /// Whether it has every change but those of the last few seconds, by the client's own clock:
    /// see [io.balsa.client.KeyFollower#isCurrent]. False once it is closed.
    boolean isCurrent();

    /// Reports [#isCurrent].
    Listenable<Boolean> freshness();

    /// Stops updating it.
    @Override
    void close();
}
