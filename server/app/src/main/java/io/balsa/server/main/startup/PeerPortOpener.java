package io.balsa.server.main.startup;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.grpc.GrpcProtocol;
import io.balsa.raft.http.HttpProtocol;
import io.balsa.raft.managed.PeerPorts;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.raft.peer.PeerPort;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.kernel.lifecycle.PeerNetwork;
import io.balsa.server.kernel.lifecycle.Supervisor;
import io.balsa.server.main.config.Listener.Purpose;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.ServerConfig.Peer;
import io.balsa.server.main.config.Settings;
import io.balsa.tls.Credentials;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Opens the peer port, and clients of other members' peer ports, which share its certificates.
final class PeerPortOpener {
    private final ServerConfig config;
    private final OpenResources resources;
    private final @Nullable Credentials credentials;
    private final PeerPorts peerPorts;

    /// @param listenersAt see [PeerPorts#listenersAt]
    PeerPortOpener(
            ServerConfig config,
            OpenResources resources,
            Function<PeerAddress, List<PeerListener>> listenersAt)
            throws StartException {
        this.config = config;
        this.resources = resources;
        var files = config.security().peers();
        credentials =
                files == null ? null : CertificateLoader.open(resources, "the peer port", files);
        // A frame must fit the largest entry.
        peerPorts =
                resources
                        .add(new PeerPorts(listeners()))
                        .commandBytesMax(MessageSizeLimits.entryBytesMax())
                        .connectionsMax(
                                FileDescriptors.ofProcess().peers(PeerPorts.CONNECTIONS_MAX))
                        .listenersAt(listenersAt);
        if (credentials != null) {
            peerPorts.tls(credentials);
        }
        var secret = config.security().secret();
        if (secret != null) {
            peerPorts.secret(secret);
        }
        switch (config.get(Settings.TRANSPORT)) {
            case GRPC -> peerPorts.protocol(new GrpcProtocol());
            case HTTP -> peerPorts.protocol(new HttpProtocol());
            case TCP -> {} // The default.
        }
    }

    PeerPort open(ServerMetrics metrics, Identity identity, List<Peer> peers, OpenPorts ports)
            throws StartException {
        var others = new HashMap<MemberId, PeerAddress>();
        peers.stream()
                .filter(peer -> !peer.address().equals(config.node().advertised()))
                .forEach(peer -> others.put(peer.id(), peer.address().peerAddress()));
        if (credentials != null) {
            metrics.bindExpiry("peer", credentials);
        }
        try {
            var transport =
                    resources.add(
                            ports == OpenPorts.NONE
                                    ? peerPorts.openWithoutSockets(identity)
                                    : peerPorts.open(identity, others));
            advertise(transport, ports);
            return transport;
        } catch (IOException failure) {
            throw cannotListen(failure);
        }
    }

    /// Opens the peer port of a process that is not a member yet, only to serve requests.
    PeerPort openWithoutIdentity() throws StartException {
        try {
            return peerPorts.open(Identity.NONE, Map.of());
        } catch (IOException failure) {
            throw cannotListen(failure);
        }
    }

    private static StartException cannotListen(IOException failure) {
        var hint = " See node.listen_addr.";
        return new StartException(failure.getMessage() + hint, failure);
    }

    /// Opens a client of the other members' peer ports.
    PeerNetwork openClient() {
        var client = resources.add(peerPorts.openClient());
        return (name, request) ->
                client.callEach(name.peerAddress(), ByteBuffer.wrap(request.toByteArray()))
                        .thenApply(calls -> {
                            var responses = new TreeMap<String, CompletableFuture<JoinResponse>>();
                            calls.forEach((address, call) ->
                                    responses.put(
                                            address,
                                            call.thenCompose(
                                                    bytes -> parse(JoinResponse.parser(), bytes))));
                            return responses;
                        });
    }

    /// Passes the requests that arrive on a peer port to the supervisor.
    static void serve(PeerPort transport, Supervisor supervisor) {
        transport.serve((bytes, caller) ->
                parse(JoinRequest.parser(), bytes)
                        .thenCompose(request -> supervisor.serve(request, caller))
                        .thenApply(response -> ByteBuffer.wrap(response.toByteArray())));
    }

    private static <M> CompletableFuture<M> parse(Parser<M> parser, ByteBuffer bytes) {
        try {
            return completedFuture(parser.parseFrom(bytes));
        } catch (InvalidProtocolBufferException malformed) {
            return failedFuture(malformed);
        }
    }

    private List<PeerListener> listeners() {
        return config.listenUrls(Purpose.PEERS).stream()
                .map(url ->
                        new PeerListener(url.address().peerAddress(), url.isUnix(), url.isTls()))
                .toList();
    }

    private void advertise(PeerPort transport, OpenPorts ports) {
        var advertised = config.node().advertised();
        if (advertised.port() != 0) {
            transport.advertise(advertised.peerAddress());
        }
        var clients = config.clientListen();
        if (ports == OpenPorts.ALL && clients.port() != 0) {
            transport.advertiseToClients(config.clientAddress(clients.port()).peerAddress());
        }
    }
}
