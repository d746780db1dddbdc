package io.balsa.server.startup;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.grpc.GrpcProtocol;
import io.balsa.raft.http.HttpProtocol;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.PeerListener;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.raft.transport.TransportTiming;
import io.balsa.raft.transport.protocol.TransportProtocol;
import io.balsa.raft.transport.socket.PeerClient;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.raft.transport.tcp.TcpProtocol;
import io.balsa.server.config.Listener.Purpose;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.telemetry.metrics.ServerMetrics;
import io.balsa.tls.Credentials;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Opens the peer port.
public final class PeerPortOpener {
    private PeerPortOpener() {}

    public static SocketTransport open(
            ServerConfig config,
            OpenResources resources,
            ServerMetrics metrics,
            long cluster,
            OpenPorts ports)
            throws StartException {
        var others = new HashMap<MemberId, PeerAddress>();
        config.cluster().peers().stream()
                .filter(peer -> !peer.address().equals(config.node().advertised()))
                .forEach(peer -> others.put(peer.id(), peer.address().peerAddress()));
        var identity = new Identity(cluster, config.node().id());
        var credentials = credentials(config, resources);
        if (credentials != null) {
            metrics.bindExpiry("peer", credentials);
        }
        var options = options(config, credentials);
        try {
            var transport =
                    resources.add(
                            SocketTransport.open(
                                    protocol(config, ports),
                                    identity,
                                    listeners(config),
                                    others,
                                    options));
            advertise(transport, config, ports);
            return transport;
        } catch (IOException failure) {
            throw cannotListen(failure);
        }
    }

    /// Opens the peer port of a process that is not a member yet, only to serve requests.
    static SocketTransport openWithoutIdentity(ServerConfig config, OpenResources resources)
            throws StartException {
        var options = options(config, credentials(config, resources));
        var protocol = protocol(config, OpenPorts.ALL);
        try {
            return resources.add(
                    SocketTransport.open(
                            protocol, Identity.NONE, listeners(config), Map.of(), options));
        } catch (IOException failure) {
            throw cannotListen(failure);
        }
    }

    private static StartException cannotListen(IOException failure) {
        var hint = " See node.listen_addr and node.listen_urls.";
        return new StartException(failure.getMessage() + hint, failure);
    }

    /// Opens a client of the other members' peer ports.
    static PeerClient openClient(ServerConfig config, OpenResources resources)
            throws StartException {
        var options = options(config, credentials(config, resources));
        var own = listeners(config).getFirst();
        return resources.add(new PeerClient(protocol(config, OpenPorts.ALL), own, options));
    }

    private static List<PeerListener> listeners(ServerConfig config) {
        return config.listenUrls(Purpose.PEERS).stream()
                .map(url ->
                        new PeerListener(url.address().peerAddress(), url.isUnix(), url.isTls()))
                .toList();
    }

    private static TransportOptions options(
            ServerConfig config, @Nullable Credentials credentials) {
        return new TransportOptions(
                MessageSizeLimits.peerLimits(config),
                TransportTiming.DEFAULT,
                credentials,
                config.security().secret(),
                KvStore.VERSION);
    }

    private static void advertise(SocketTransport transport, ServerConfig config, OpenPorts ports) {
        var advertised = config.node().advertised();
        if (advertised.port() != 0) {
            transport.advertise(advertised.peerAddress());
        }
        var clients = config.http().listen();
        if (ports == OpenPorts.ALL && clients.port() != 0) {
            transport.advertiseToClients(config.clientAddress(clients.port()).peerAddress());
        }
    }

    private static TransportProtocol protocol(ServerConfig config, OpenPorts ports) {
        if (ports == OpenPorts.NONE) {
            return new StandaloneProtocol();
        }
        return switch (config.raft().peerProtocol()) {
            case GRPC -> new GrpcProtocol();
            case HTTP -> new HttpProtocol();
            case TCP -> new TcpProtocol();
        };
    }

    private static @Nullable Credentials credentials(ServerConfig config, OpenResources resources)
            throws StartException {
        var files = config.security().peers();
        return files == null ? null : CertificateLoader.open(resources, "the peer port", files);
    }
}
