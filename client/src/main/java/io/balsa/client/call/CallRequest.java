package io.balsa.client.call;

import io.balsa.client.Endpoint;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

/// One gRPC call, and how it may be repeated.
///
/// @param method the gRPC method
/// @param message the request, sent with every attempt
/// @param once numbers a write, so that a group of Balsa applies it once; null for none
public record CallRequest<Q, A>(
        MethodDescriptor<Q, A> method,
        Q message,
        Target target,
        Repeat repeat,
        @Nullable IdempotencyKey once) {
    /// A request without a number.
    public CallRequest(MethodDescriptor<Q, A> method, Q message, Target target, Repeat repeat) {
        this(method, message, target, repeat, null);
    }

    /// A request that any member can answer.
    public static <Q, A> CallRequest<Q, A> anyone(
            MethodDescriptor<Q, A> method, Q message, Repeat repeat) {
        return new CallRequest<>(method, message, new Target.Anyone(), repeat);
    }

    /// Which member a call is for.
    public sealed interface Target {
        /// Any member: the one that answered last, or the next one if it does not answer.
        record Anyone() implements Target {}

        /// The members in turn, except the known leader.
        record Followers() implements Target {}

        /// The leader.
        record Leader() implements Target {}

        /// This member and no other.
        record One(Endpoint endpoint) implements Target {}
    }

    /// When a call may be repeated.
    public enum Repeat {
        /// Always: it changes nothing.
        READ,
        /// Always: the group applies it once.
        ONCE,
        /// Always, but members may take longer: it is no error to ask for a state that already
        /// exists.
        PATIENTLY,
        /// Always, and a member may take as long as it wants: it answers when something has
        /// happened.
        ENDLESSLY,
        /// Only if the last attempt was certainly not carried out.
        IF_NOT_DONE,
        /// Never.
        NEVER;

        /// May an attempt without an answer have been carried out?
        boolean changes() {
            return this != READ && this != NEVER;
        }
    }
}
