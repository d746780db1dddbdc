package io.balsa.kv.store.model;

import java.util.function.Supplier;

/// The result of a command or query, or a computation that produces it.
///
/// The caller computes an expensive result off the apply thread. Members with no waiting caller
/// never compute it.
public sealed interface LazyResult permits KvResult, LazyResult.Deferred, LazyResult.Postponed {
    /// The result, computed now if necessary. May be called on any thread, unless it is
    /// [Postponed].
    KvResult result();

    /// A result that is expensive to compute. It reflects the store at the time of the request, and
    /// pins that state in memory.
    record Deferred(Supplier<KvResult> computation) implements LazyResult {
        @Override
        public KvResult result() {
            return computation.get();
        }
    }

    /// The response to a write, which is built from the history. It pins nothing while it waits for
    /// a worker: every view makes later writes copy a part of the index.
    ///
    /// @param view takes a view of the store, on the store's thread
    record Postponed(Supplier<LazyResult> view) implements LazyResult {
        @Override
        public KvResult result() {
            return view.get().result();
        }
    }
}
