package io.balsa.raft.managed;

import com.google.protobuf.ByteString;

import io.balsa.raft.net.socket.SocketClient;
import io.balsa.raft.peer.PeerAddress;

import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// Sends requests to the [PeerPort.Handler] of other processes. The caller need not know its id or
/// its cluster yet. Thread-safe.
public final class PeerClient implements AutoCloseable {
    private final SocketClient client;

    PeerClient(SocketClient client) {
        this.client = client;
    }

    /// Sends a request to each process behind a host name, on a connection of its own. Certificates
    /// must be valid for the name. Never blocks.
    ///
    /// A call fails within a few seconds, with an [java.io.IOException] that says why. The request
    /// may have been executed even then.
    ///
    /// @return the completed calls, by IP address and port; one failure if the name cannot be
    ///   resolved
    public CompletableFuture<SortedMap<String, CompletableFuture<ByteBuffer>>> callEach(
            PeerAddress name, ByteBuffer request) {
        return client.callEach(name, ByteString.copyFrom(request.duplicate()))
                .thenApply(calls -> {
                    var responses = new TreeMap<String, CompletableFuture<ByteBuffer>>();
                    calls.forEach((address, call) ->
                            responses.put(
                                    address, call.thenApply(ByteString::asReadOnlyByteBuffer)));
                    return responses;
                });
    }

    /// Calls in flight may never complete.
    @Override
    public void close() {
        client.close();
    }
}
