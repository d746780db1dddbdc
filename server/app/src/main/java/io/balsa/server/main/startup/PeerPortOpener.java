package io.balsa.server.main.startup;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.grpc.GrpcProtocol;
import io.balsa.raft.http.HttpProtocol;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.InboundStreams;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.net.socket.SocketClient;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.net.tcp.TcpProtocol;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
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
import java.net.InetSocketAddress;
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
    private final Function<PeerAddress, List<PeerListener>> listenersAt;

    /// @param listenersAt see [TransportOptions#listenersAt]
    PeerPortOpener(
            ServerConfig config,
            OpenResources resources,
            Function<PeerAddress, List<PeerListener>> listenersAt)
            throws StartException {
        this.listenersAt = listenersAt;
        this.config = config;
        this.resources = resources;
        var files = config.security().peers();
        this.credentials =
                files == null ? null : CertificateLoader.open(resources, "the peer port", files);
    }

    SocketTransport open(
            ServerMetrics metrics, Identity identity, List<Peer> peers, OpenPorts ports)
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
                            SocketTransport.open(
                                    protocol(ports), identity, listeners(), others, options()));
            advertise(transport, ports);
            return transport;
        } catch (IOException failure) {
            throw cannotListen(failure);
        }
    }

    /// Opens the peer port of a process that is not a member yet, only to serve requests.
    SocketTransport openWithoutIdentity() throws StartException {
        var protocol = protocol(OpenPorts.ALL);
        try {
            return SocketTransport.open(protocol, Identity.NONE, listeners(), Map.of(), options());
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
        var own = listeners().getFirst();
        var client = resources.add(new SocketClient(protocol(OpenPorts.ALL), own, options()));
        return (name, request) ->
                client.callEach(name.peerAddress(), request.toByteString())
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
    static void serve(SocketTransport transport, Supervisor supervisor) {
        transport.serve((bytes, caller) ->
                parse(JoinRequest.parser(), bytes)
                        .thenCompose(request -> supervisor.serve(request, caller))
                        .thenApply(JoinResponse::toByteString));
    }

    private static <M> CompletableFuture<M> parse(Parser<M> parser, ByteString bytes) {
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

    private TransportOptions options() {
        return new TransportOptions(
                MessageSizeLimits.peerLimits(),
                TransportTiming.DEFAULT,
                credentials,
                config.security().secret(),
                listenersAt);
    }

    private void advertise(SocketTransport transport, OpenPorts ports) {
        var advertised = config.node().advertised();
        if (advertised.port() != 0) {
            transport.advertise(advertised.peerAddress());
        }
        var clients = config.clientListen();
        if (ports == OpenPorts.ALL && clients.port() != 0) {
            transport.advertiseToClients(config.clientAddress(clients.port()).peerAddress());
        }
    }

    private TransportProtocol protocol(OpenPorts ports) {
        if (ports == OpenPorts.NONE) {
            return new StandaloneProtocol();
        }
        return switch (config.get(Settings.TRANSPORT)) {
            case GRPC -> new GrpcProtocol();
            case HTTP -> new HttpProtocol();
            case TCP -> new TcpProtocol();
        };
    }

    /// The transport of a standalone member: it opens no sockets and reaches no peers.
    static final class StandaloneProtocol implements TransportProtocol {
        @Override
        public String name() {
            return "alone";
        }

        @Override
        public boolean sendsHelloWithEachFrame() {
            return false;
        }

        @Override
        public Acceptor listen(
                InetSocketAddress address, SocketSettings sockets, InboundStreams inboundStreams) {
            return new Acceptor() {
                @Override
                public int port() {
                    return 0;
                }

                @Override
                public void close() {
                    // Nothing is open.
                }
            };
        }

        @Override
        public OutboundStream dial(
                InetSocketAddress address, TrafficKind traffic, SocketSettings sockets) {
            return new OutboundStream() {
                @Override
                public void open(StreamListener listener) {
                    listener.onClosed(Disconnect.rejection("this member opens no connections"));
                }

                @Override
                public boolean isReady() {
                    return false;
                }

                @Override
                public void write(OutboundFrame frame) {
                    // Dropped, as on a broken connection.
                }

                @Override
                public void close(CloseReason closeReason, String why) {
                    // Nothing is open.
                }
            };
        }
    }
}
