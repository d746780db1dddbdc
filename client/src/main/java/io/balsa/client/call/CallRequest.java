package io.balsa.client.call;

import io.balsa.client.Endpoint;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/// One gRPC call and its retry policy.
///
/// @param method the gRPC method
/// @param message gives the request of each attempt
/// @param once the session and serial number with which Balsa deduplicates a write; null for none
public record CallRequest<Q, A>(
        MethodDescriptor<Q, A> method,
        Supplier<Q> message,
        Target target,
        RetryPolicy retryPolicy,
        @Nullable IdempotencyKey once) {
    /// A request without a session, which is the same for every attempt.
    public CallRequest(
            MethodDescriptor<Q, A> method, Q message, Target target, RetryPolicy retryPolicy) {
        this(method, () -> message, target, retryPolicy, null);
    }

    /// A request that any member can serve.
    public static <Q, A> CallRequest<Q, A> anyMember(
            MethodDescriptor<Q, A> method, Q message, RetryPolicy retryPolicy) {
        return new CallRequest<>(method, message, new Target.AnyMember(), retryPolicy);
    }

    /// Which member a call is for.
    public sealed interface Target {
        /// Any member: the preferred one, or the next one if that fails.
        record AnyMember() implements Target {}

        /// The members round-robin, except the known leader.
        record Followers() implements Target {}

        /// The leader.
        record Leader() implements Target {}

        /// This member and no other.
        record One(Endpoint endpoint) implements Target {}
    }

    /// When a call may be retried.
    public enum RetryPolicy {
        /// Always: it is read-only.
        READ,
        /// Always: the cluster deduplicates it.
        ONCE,
        /// Always, because it is idempotent, but with a longer attempt timeout.
        IDEMPOTENT,
        /// Always, and without an attempt timeout: the member responds when an event occurs.
        LONG_POLL,
        /// Only if the last attempt was definitely not applied.
        IF_NOT_APPLIED,
        /// Never.
        NEVER;

        /// Whether an attempt without a response may have been applied.
        boolean changes() {
            return this != READ && this != NEVER;
        }
    }
}
