package io.balsa.client.call;

import io.balsa.client.Endpoint;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

/// One gRPC call and its retry policy.
///
/// @param method the gRPC method
/// @param message the request, sent with every attempt
/// @param once the session and serial number with which Balsa deduplicates a write; null for none
public record CallRequest<Q, A>(
        MethodDescriptor<Q, A> method,
        Q message,
        Target target,
        Repeat repeat,
        @Nullable IdempotencyKey once) {
    /// A request without a session.
    public CallRequest(MethodDescriptor<Q, A> method, Q message, Target target, Repeat repeat) {
        this(method, message, target, repeat, null);
    }

    /// A request that any member can serve.
    public static <Q, A> CallRequest<Q, A> anyone(
            MethodDescriptor<Q, A> method, Q message, Repeat repeat) {
        return new CallRequest<>(method, message, new Target.Anyone(), repeat);
    }

    /// Which member a call is for.
    public sealed interface Target {
        /// Any member: the one that responded last, or the next one if that fails.
        record Anyone() implements Target {}

        /// The members round-robin, except the known leader.
        record Followers() implements Target {}

        /// The leader.
        record Leader() implements Target {}

        /// This member and no other.
        record One(Endpoint endpoint) implements Target {}
    }

    /// When a call may be retried.
    public enum Repeat {
        /// Always: it is read-only.
        READ,
        /// Always: the cluster deduplicates it.
        ONCE,
        /// Always, because it is idempotent, but with a longer attempt timeout.
        PATIENTLY,
        /// Always, and without an attempt timeout: the member responds when an event occurs.
        ENDLESSLY,
        /// Only if the last attempt was definitely not applied.
        IF_NOT_DONE,
        /// Never.
        NEVER;

        /// Whether an attempt without a response may have been applied.
        boolean changes() {
            return this != READ && this != NEVER;
        }
    }
}
