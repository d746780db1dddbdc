package io.balsa.server.service.store;

import io.balsa.kv.store.codec.TraceContext;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Executor;

/// Traces writes through the cluster.
@FunctionalInterface
public interface WriteTracer {
    /// Traces nothing, at no cost.
    WriteTracer NOTHING = () -> null;

    /// A write is about to be proposed. Returns null if it is not traced.
    @Nullable Write begin();

    /// An executor whose tasks belong to the trace of the request that this thread is serving.
    default Executor inCurrentTrace(Executor executor) {
        return executor;
    }

    /// A traced write.
    interface Write {
        /// The trace context that its command carries.
        TraceContext context();

        /// The write has completed.
        ///
        /// @param failure null if the command was applied
        void end(@Nullable Throwable failure);
    }
}
