package io.balsa.server.net;

import io.balsa.server.net.limit.ConnectionLimit;
import io.balsa.server.net.limit.MemoryBudget;
import io.balsa.server.net.limit.ReadThrottle;
import io.balsa.server.service.request.CallClassifier;
import io.balsa.server.service.request.CallClassifier.Classification;
import io.balsa.server.service.request.CallClassifier.Reserve;
import io.balsa.server.service.request.Credentials;
import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.atomic.AtomicInteger;

/// Tracks the owner of a connection of either protocol, and applies that owner's limits.
///
/// Each request is charged to its own owner. Memory that belongs to no single request, such as
/// buffers and incomplete heads, is charged to the connection's owner: the owner of its latest
/// request, with trusted requests taking precedence, and then ordinary ones. Before the first
/// request, the owner is the client's address, untrusted.
///
/// Confined to the connection's event loop.
final class ClientConnection {
    /// What all connections of a port share.
    ///
    /// @param sockets counts the open connections, including those that are being rejected
    record Shared(
            CallClassifier classifier,
            PortMemory memory,
            ConnectionLimit connections,
            ReadThrottle.Pauses pauses,
            AtomicInteger sockets) {
        static Shared of(CallClassifier classifier, ClientPortLimits limits) {
            return new Shared(
                    classifier,
                    PortMemory.of(limits.memory()),
                    new ConnectionLimit(limits.connectionsMax()),
                    new ReadThrottle.Pauses(),
                    new AtomicInteger());
        }
    }

    /// The address of a client of a Unix socket. The system gives all of them the same one, but
    /// limits per connection need an address that equals no other.
    private static final class UnixClient extends SocketAddress {
        private static final long serialVersionUID = 1;

        @Override
        public String toString() {
            return "unix";
        }
    }

    private final Shared port;
    private final SocketAddress remote;
    private final ReadThrottle throttle;
    private final ConnectionLimit.@Nullable Slot slot;
    private Classification owner;
    private int precedence;
    private MemoryBudget inputs;

    /// Admits a new connection, which may displace another.
    ClientConnection(Channel channel, Shared port) {
        this.remote =
                channel.remoteAddress() instanceof InetSocketAddress socket
                        ? socket
                        : new UnixClient();
        Object address =
                remote instanceof InetSocketAddress socket
                        ? socket.getAddress()
                        : "unknown address";
        this.port = port;
        this.owner = new Classification(address, false, Reserve.NONE);
        this.inputs = port.memory().inputs(owner);
        this.throttle = new ReadThrottle(port.pauses(), owner);
        channel.pipeline().addFirst(throttle);
        var admitted = port.connections().admit(address, throttle::disconnect);
        if (admitted != null) {
            channel.closeFuture().addListener(_ -> port.connections().release(admitted));
        }
        this.slot = admitted;
    }

    /// Whether the connection is within the connection limit.
    boolean isAdmitted() {
        return slot != null;
    }

    /// The client's address, which no other open connection has.
    SocketAddress address() {
        return remote;
    }

    PortMemory memory() {
        return port.memory();
    }

    ReadThrottle throttle() {
        return throttle;
    }

    /// Classifies a request whose headers have arrived.
    Classification classify(String endpoint, Credentials credentials) {
        var call = port.classifier().classify(endpoint, credentials);
        if (call.isTrusted() && slot != null) {
            port.connections().trust(slot, call.owner());
        }
        var rank = (call.isTrusted() ? 2 : 0) + (call.reserve() == Reserve.NONE ? 1 : 0);
        if (rank >= precedence) {
            precedence = rank;
            if (!call.equals(owner)) {
                owner = call;
                inputs = port.memory().inputs(call);
                throttle.setOwner(call, call.isTrusted());
            }
        }
        return call;
    }

    /// The budget for gRPC's buffers. It is the same object while the owner is the same.
    MemoryBudget inputs() {
        return inputs;
    }

    /// The budget for HTTP requests that are not classified yet. They never use a reserve.
    MemoryBudget unclassifiedRequests() {
        return port.memory()
                .requests(new Classification(owner.owner(), owner.isTrusted(), Reserve.NONE));
    }
}
