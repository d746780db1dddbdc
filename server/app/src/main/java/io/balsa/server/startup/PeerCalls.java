package io.balsa.server.startup;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.socket.PeerClient;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.process.ProcessRuntime;
import io.balsa.server.service.join.Applicant;
import io.balsa.server.service.join.ClusterDiscovery;
import io.balsa.server.service.join.ClusterJoin;
import io.balsa.server.service.join.JoinFailure;
import io.balsa.server.service.join.JoinRequests;
import io.balsa.server.service.join.OlderCopyCheck;
import io.balsa.server.service.join.PeerNetwork;
import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Carries the requests of joining members over the peer port.
///
/// @param filter applied to each response
record PeerCalls(PeerClient client, UnaryOperator<JoinResponse> filter) implements PeerNetwork {
    PeerCalls(PeerClient client) {
        this(client, UnaryOperator.identity());
    }

    @Override
    public CompletableFuture<JoinResponse> call(Address peer, JoinRequest request) {
        return response(client.call(peer.peerAddress(), request.toByteString()));
    }

    @Override
    public CompletableFuture<SortedMap<String, CompletableFuture<JoinResponse>>> callEach(
            Address name, JoinRequest request) {
        return client.callEach(name.peerAddress(), request.toByteString())
                .thenApply(calls -> {
                    var responses = new TreeMap<String, CompletableFuture<JoinResponse>>();
                    calls.forEach((address, call) -> responses.put(address, response(call)));
                    return responses;
                });
    }

    private CompletableFuture<JoinResponse> response(CompletableFuture<ByteString> call) {
        return call.thenCompose(bytes -> parse(JoinResponse.parser(), bytes)).thenApply(filter);
    }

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
            var network = new PeerCalls(new PeerPortOpener(config, parts).openClient());
            return await(step.apply(new ClusterJoin(clock, network, peers)));
        }
    }

    /// Joins or founds a cluster. A possible initial member listens on its peer port meanwhile.
    static ClusterDiscovery.Result discover(ServerConfig config, Applicant self)
            throws StartException {
        try (var parts = new OpenResources()) {
            var peerPort = new PeerPortOpener(config, parts);
            var discovery =
                    new ClusterDiscovery(
                            parts.add(new ProcessRuntime()),
                            new PeerCalls(peerPort.openClient(), each -> checkName(config, each)),
                            self,
                            config.raft().options().priority(),
                            ClusterId.unique(ClusterId.of(config)));
            if (self.expectedVoters() > 0) {
                peerPort.openWithoutIdentity()
                        .serve((bytes, _) ->
                                parse(JoinRequest.parser(), bytes)
                                        .thenApply(discovery::serve)
                                        .thenApply(JoinResponse::toByteString));
            }
            return await(discovery.start());
        }
    }

    /// Whether a member with join addresses is about to elect itself with an older copy of its
    /// data.
    static boolean findsOlderCopy(ServerConfig config, long cluster, MemberStores stores)
            throws StartException {
        var self = config.applicant("");
        var check = OlderCopyCheck.of(new Identity(cluster, config.node().id()), stores);
        if (self == null || check.isEmpty()) {
            return false;
        }
        try (var parts = new OpenResources()) {
            var network = new PeerCalls(new PeerPortOpener(config, parts).openClient());
            return await(check.get().isOlder(network, self));
        }
    }

    /// Fails if a member with join addresses has the data of one that is running at another
    /// address, as on a cloned machine. The two would keep displacing each other's connections.
    /// Call it before the peer port is opened, since both addresses may lead to this process.
    static void rejectClone(ServerConfig config, long cluster, MemberStores stores)
            throws StartException {
        var id = config.node().id();
        var here = config.node().advertised().toString();
        var there =
                stores.membership()
                        .map(latest -> latest.membership().addresses().getOrDefault(id, here))
                        .orElse(here);
        if (config.applicant("") == null || there.equals(here)) {
            return;
        }
        try (var parts = new OpenResources()) {
            var network = new PeerCalls(new PeerPortOpener(config, parts).openClient());
            var other =
                    network.call(Address.parse(there), JoinRequest.getDefaultInstance())
                            .exceptionally(_ -> JoinResponse.getDefaultInstance())
                            .join();
            if (other.getCluster() == cluster && other.getMemberId() == id.value()) {
                throw new StartException(
                        ("%s is a copy of the data of member %s, which is running at %s. To add a"
                                        + " member, start it with an empty data directory")
                                .formatted(config.node().dataDirectory(), id, there),
                        null);
            }
        }
    }

    /// Replaces the response of a cluster with another name by an error. A process that was given
    /// no name joins any cluster.
    static JoinResponse checkName(ServerConfig config, JoinResponse response) {
        var name = config.cluster().name();
        if (response.getCluster() == 0
                || name.equals(ServerConfig.Cluster.DEFAULT_NAME)
                || ClusterId.haveSameName(response.getCluster(), ClusterId.of(config))) {
            return response;
        }
        return JoinResponse.newBuilder()
                .setError(
                        "its cluster is not named \"%s\": check cluster.name and the join addresses"
                                .formatted(name))
                .setIsRetryable(true)
                .build();
    }

    private static <T> T await(CompletableFuture<T> result) throws StartException {
        try {
            return result.join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof JoinFailure known) {
                throw new StartException("cannot join the cluster: " + known.getMessage(), known);
            }
            throw failure;
        }
    }

    private static <M> CompletableFuture<M> parse(Parser<M> parser, ByteString bytes) {
        try {
            return completedFuture(parser.parseFrom(bytes));
        } catch (InvalidProtocolBufferException malformed) {
            return failedFuture(malformed);
        }
    }
}
