package io.balsa.server.kernel.request;

import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;

import org.jspecify.annotations.Nullable;

/// The memory that is accounted to the request of a call.
///
/// By default the whole request counts until its response is sent. A service reports a long-lived
/// call, which may stay open for days. Together such calls may use only a part of the request
/// memory, so that some always remains for short ones.
@FunctionalInterface
public interface RequestMemory {

    /// Marks the call as long-lived, retaining only `bytes` of what the client has sent. May be
    /// called again when that changes.
    ///
    /// @return false if there is no capacity for that. The service must then end the call
    boolean stayOpen(long bytes);

    /// About what a response takes in the call's encoding, given its size as protobuf.
    default long encodedBytes(long bytes) {
        return bytes;
    }

    /// The call's budget in an account, or null if it is not charged. That for responses is always
    /// the same one, and is settled when the call ends.
    default @Nullable MemoryBudget budget(Account account) {
        return null;
    }

    /// Decides whose budgets a call or HTTP request uses. It grants no permission.
    @FunctionalInterface
    interface CallClassifier {
        /// Called once, on an event loop, when the headers have arrived. It must be cheap.
        ///
        /// @param endpoint the full name of a gRPC method, or an HTTP method and the actual path,
        ///   such as `GET /kv/a`
        Classification classify(String endpoint, CallerCredentials credentials);

        /// Whether a member that has stepped aside refuses calls of this endpoint.
        default boolean needsStore(String endpoint) {
            return true;
        }
    }
}
