package io.balsa.raft.managed;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.SecretProofs;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.protocol.NoSockets;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.net.socket.SocketClient;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.net.tcp.TcpProtocol;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.raft.peer.PeerPort;
import io.balsa.raft.peer.SharedSecret;
import io.balsa.raft.spi.Transport;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The settings of a process's peer port, from which it opens that port, and clients of the ports
/// of other processes. Close it after them. Not thread-safe.
///
///     try (var ports = new PeerPorts(List.of(listener)).secret(secret);
///             var port = ports.open(identity, others)) { … }
public final class PeerPorts implements AutoCloseable {
    /// The default of [#connectionsMax].
    public static final int CONNECTIONS_MAX = TransportLimits.DEFAULT.connectionsMax();

    /// The longest that a member waits before it dials an unreachable one again.
    public static final Duration RECONNECT_DELAY_MAX =
            Duration.ofNanos(TransportTiming.DEFAULT.backoffMaxNanos());

    private final List<PeerListener> listeners;
    private final OpenResources resources = new OpenResources();
    private TransportProtocol protocol = new TcpProtocol();
    private @Nullable Credentials credentials;
    private @Nullable SecretProofs secret;
    private int frameBytesMax = TransportLimits.DEFAULT.frameBytesMax();
    private int connectionsMax = CONNECTIONS_MAX;
    private Function<PeerAddress, List<PeerListener>> listenersAt = address -> List.of();

    /// @param listeners at least one. The first also decides how this process connects to others:
    ///   with or without TLS, and through TCP or Unix sockets
    public PeerPorts(List<PeerListener> listeners) {
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException("a peer port needs a listener");
        }
        this.listeners = List.copyOf(listeners);
    }

    /// Uses gRPC or HTTP instead of plain frames. Use the same everywhere.
    public PeerPorts protocol(Transport.Protocol protocol) {
        if (!(protocol instanceof TransportProtocol known)) {
            throw new IllegalArgumentException("expected a protocol of balsa-raft-transports");
        }
        this.protocol = known;
        return this;
    }

    /// Enables mutual TLS, like [io.balsa.raft.HostBuilder#tls].
    ///
    /// @throws IOException if a file cannot be used
    public PeerPorts tls(Path certificate, Path key, Path authority) throws IOException {
        var files = new TlsFiles(new TlsFiles.CertificateAndKey(certificate, key), authority);
        try {
            return tls(resources.add(Credentials.open("peer", files)));
        } catch (TlsException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    /// Enables TLS with credentials of `balsa-tls`, which stay yours. This needs
    /// `balsa-raft-unshaded`.
    @SuppressWarnings("exports") // Only those who call it need that module.
    public PeerPorts tls(Credentials credentials) {
        this.credentials = credentials;
        return this;
    }

    /// Admits only processes that know this secret.
    public PeerPorts secret(SharedSecret shared) {
        secret = new SecretProofs(shared);
        return this;
    }

    /// Makes room for commands of this size, if that is more than 8 MiB. The most is 256 MiB.
    public PeerPorts commandBytesMax(int bytes) {
        frameBytesMax =
                Math.clamp(2L * bytes, TransportLimits.DEFAULT.frameBytesMax(), Integer.MAX_VALUE);
        return this;
    }

    /// The maximum number of inbound connections.
    public PeerPorts connectionsMax(int count) {
        connectionsMax = count;
        return this;
    }

    /// Tells where else the process at an address listens, or how. These are tried if it cannot be
    /// reached like this one. One without TLS is dialled in plaintext, even if this process has
    /// TLS.
    ///
    /// @param listeners must not block
    public PeerPorts listenersAt(Function<PeerAddress, List<PeerListener>> listeners) {
        listenersAt = listeners;
        return this;
    }

    /// Opens the port of a member.
    ///
    /// @param self members with another cluster id are rejected. With [Identity#NONE], the port
    ///   only serves requests
    /// @param others where to find members until the log has their addresses
    /// @throws IOException if it cannot listen; the message says what to do
    public PeerPort open(Identity self, Map<MemberId, PeerAddress> others) throws IOException {
        return SocketTransport.open(protocol, self, listeners, others, options());
    }

    /// Opens a port without sockets, for a member that stays alone.
    public PeerPort openWithoutSockets(Identity self) throws IOException {
        return SocketTransport.open(new NoSockets(), self, listeners, Map.of(), options());
    }

    /// Opens a client of the ports of other processes.
    public PeerClient openClient() {
        return new PeerClient(new SocketClient(protocol, listeners.getFirst(), options()));
    }

    private TransportOptions options() {
        var usual = TransportLimits.DEFAULT;
        var limits =
                new TransportLimits(
                        usual.frameBytesTarget(),
                        frameBytesMax,
                        usual.queuedMessagesMax(),
                        usual.queuedBytesMax(),
                        connectionsMax);
        return new TransportOptions(
                limits, TransportTiming.DEFAULT, credentials, secret, listenersAt);
    }

    /// Stops reloading the TLS files.
    @Override
    public void close() {
        resources.close();
    }
}
