package io.balsa.raft.http;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.testkit.network.LoopbackNetwork;
import io.balsa.tls.Credentials;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/// Members that use HTTP on loopback, with a proxy for each direction between two members.
final class HttpNetwork implements AutoCloseable {
    static final TransportLimits LIMITS =
            new TransportLimits(32 << 10, 512 << 10, 4_096, 8 << 20, 32);

    static final long CLUSTER = 0xC0FFEE;

    private final TransportTiming timing;
    private final @Nullable Credentials credentials;
    private final LoopbackNetwork<SocketTransport> loopback;

    HttpNetwork(TransportTiming timing) {
        this(timing, null);
    }

    /// Members that use mutual TLS, or plaintext if `credentials` is null.
    HttpNetwork(TransportTiming timing, @Nullable Credentials credentials) {
        this.timing = timing;
        this.credentials = credentials;
        this.loopback = new LoopbackNetwork<>(this::open, SocketTransport::port);
    }

    static TransportTiming timing(long pingMillis, int pingsMissedMax) {
        return new TransportTiming(
                MILLISECONDS.toNanos(5_000),
                MILLISECONDS.toNanos(pingMillis),
                pingsMissedMax,
                MILLISECONDS.toNanos(5),
                MILLISECONDS.toNanos(100));
    }

    LoopbackNetwork<SocketTransport> loopback() {
        return loopback;
    }

    private SocketTransport open(
            MemberId member, boolean isUntrusted, Map<MemberId, String> addresses)
            throws IOException {
        var others = new TreeMap<MemberId, PeerAddress>();
        addresses.forEach((other, address) -> others.put(other, PeerAddress.parse(address)));
        var identity = new Identity(isUntrusted ? CLUSTER + 1 : CLUSTER, member);
        var here = PeerAddress.parse("127.0.0.1:0");
        var options = new TransportOptions(LIMITS, timing, credentials);
        return SocketTransport.open(new HttpProtocol(), identity, here, others, options);
    }

    @Override
    public void close() throws IOException {
        loopback.close();
    }
}
