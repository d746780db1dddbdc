package io.balsa.server.startup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.process.ProcessRuntime;
import io.balsa.server.service.join.ClusterJoin;
import io.balsa.server.service.join.JoinFailure;
import io.balsa.server.service.join.JoinRequests;
import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/// Carries the requests of joining members over the peer port.
final class PeerCalls {
    private PeerCalls() {}

    static void serve(SocketTransport transport, JoinRequests requests) {
        transport.serve((bytes, caller) ->
                parse(JoinRequest.parser(), bytes)
                        .thenCompose(request -> requests.serve(request, caller))
                        .thenApply(JoinResponse::toByteString));
    }

    /// Runs one step of a join, with this member's peer credentials, and waits for its result.
    static <T> T await(
            ServerConfig config,
            List<Address> peers,
            Function<ClusterJoin, CompletableFuture<T>> step)
            throws StartException {
        try (var parts = new OpenResources()) {
            var clock = parts.add(new ProcessRuntime());
            var client = PeerPortOpener.openClient(config, parts);
            ClusterJoin.Network network =
                    (peer, request) ->
                            client.call(peer.peerAddress(), request.toByteString())
                                    .thenCompose(bytes -> parse(JoinResponse.parser(), bytes));
            return step.apply(new ClusterJoin(clock, network, peers)).join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof JoinFailure known) {
                throw new StartException("cannot join the cluster: " + known.getMessage(), known);
            }
            throw failure;
        }
    }

    private static <M> CompletableFuture<M> parse(Parser<M> parser, ByteString bytes) {
        try {
            return CompletableFuture.completedFuture(parser.parseFrom(bytes));
        } catch (InvalidProtocolBufferException malformed) {
            return CompletableFuture.failedFuture(malformed);
        }
    }
}
