package io.balsa.simulator.network;

import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;

/// Sees one gRPC call from outside. Messages are the protobuf objects of the client.
public interface CallObserver {
    /// The client has sent a request.
    default void onRequest(Object request) {}

    /// The member has sent a response, which may never arrive.
    default void onSent(Object response) {}

    /// The client has read a response.
    default void onReceived(Object response) {}

    /// The call has ended for the client.
    default void onClose(Status status) {}

    /// A call that a client starts.
    ///
    /// @param client the client's name
    /// @param ip the client's IP address
    /// @param address the client address of the member
    /// @param method the full name of the gRPC method
    record Start(String client, InetAddress ip, String address, String method, Metadata headers) {}

    /// Chooses the calls to observe.
    @FunctionalInterface
    interface Factory {
        /// Null to ignore the call.
        @Nullable CallObserver observe(Start call);
    }
}
