package io.balsa.server.service.request;

import io.grpc.Context;

/// The memory that counts for the request of a call.
///
/// Usually that is the whole request, until it is answered. A service that answers after a long
/// time says so. Such calls stay open, perhaps for days. Together they may use only a part of the
/// memory for requests, so there is always some for short ones.
@FunctionalInterface
public interface RequestMemory {
    /// Where a service finds that of its call, while it is being called.
    Context.Key<RequestMemory> KEY = Context.keyWithDefault("balsa.request-memory", _ -> true);

    /// The call stays open, and its service now keeps only so many bytes of what the client has
    /// sent. May be called again when that changes.
    ///
    /// @return false if there is no room for that. The service must end the call then
    boolean stayOpen(long bytes);
}
