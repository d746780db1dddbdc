package io.balsa.raft.grpc;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.testkit.network.FaultProxy;
import io.balsa.raft.testkit.network.LoopbackNetwork;
import io.balsa.tls.Credentials;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Three members on loopback, with a proxy for each direction between two members.
final class GrpcNetwork implements AutoCloseable {
    static final TransportLimits LIMITS =
            new TransportLimits(64 << 10, 1 << 20, 4_096, 8 << 20, 64);

    /// Long enough for a busy machine, short enough for a test.
    static final TransportTiming TIMING = timing(250, 8);

    private static final long CLUSTER = 0xBA15A;

    private final TransportTiming timing;
    private final @Nullable TestCredentials credentials;
    private final LoopbackNetwork<SocketTransport> loopback;

    GrpcNetwork(TransportTiming timing) {
        this(timing, null);
    }

    /// Members that use mutual TLS, or plaintext if `credentials` is null.
    GrpcNetwork(TransportTiming timing, @Nullable TestCredentials credentials) {
        this.timing = timing;
        this.credentials = credentials;
        this.loopback = new LoopbackNetwork<>(this::open, SocketTransport::port);
    }

    static TransportTiming timing(long pingMillis, int pingsMissedMax) {
        return new TransportTiming(
                TimeUnit.SECONDS.toNanos(5),
                TimeUnit.MILLISECONDS.toNanos(pingMillis),
                pingsMissedMax,
                TimeUnit.MILLISECONDS.toNanos(5),
                TimeUnit.MILLISECONDS.toNanos(100));
    }

    static Identity identity(MemberId member) {
        return new Identity(CLUSTER, member);
    }

    LoopbackNetwork<SocketTransport> loopback() {
        return loopback;
    }

    SocketTransport open(MemberId member) {
        return loopback.open(member);
    }

    private SocketTransport open(
            MemberId member, boolean isUntrusted, Map<MemberId, String> addresses)
            throws IOException {
        var cluster = isUntrusted ? ~CLUSTER : CLUSTER;
        return listen(new Identity(cluster, member), parsed(addresses), usual(member));
    }

    SocketTransport open(Identity identity, Map<MemberId, PeerAddress> addresses) {
        return open(identity, addresses, usual(identity.member()));
    }

    SocketTransport open(
            Identity identity,
            Map<MemberId, PeerAddress> addresses,
            @Nullable Credentials credentials) {
        try {
            return loopback.keep(listen(identity, addresses, credentials));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SocketTransport listen(
            Identity identity,
            Map<MemberId, PeerAddress> addresses,
            @Nullable Credentials credentials)
            throws IOException {
        var here = PeerAddress.parse("127.0.0.1:0");
        var options = new TransportOptions(LIMITS, timing, credentials);
        return SocketTransport.open(new GrpcProtocol(), identity, here, addresses, options);
    }

    private @Nullable Credentials usual(MemberId member) {
        return credentials == null ? null : credentials.of("member " + member);
    }

    Map<MemberId, PeerAddress> addresses(MemberId from) {
        return parsed(loopback.addresses(from));
    }

    private static Map<MemberId, PeerAddress> parsed(Map<MemberId, String> addresses) {
        var parsed = new TreeMap<MemberId, PeerAddress>();
        addresses.forEach((member, address) -> parsed.put(member, PeerAddress.parse(address)));
        return parsed;
    }

    FaultProxy proxy(MemberId from, MemberId to) {
        return loopback.proxy(from, to);
    }

    @Override
    public void close() throws IOException {
        loopback.close();
        if (credentials != null) {
            credentials.close();
        }
    }
}
