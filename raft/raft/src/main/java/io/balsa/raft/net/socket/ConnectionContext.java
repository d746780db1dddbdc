package io.balsa.raft.net.socket;

import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TransportProtocol;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.net.socket.SourceAddressCheck.Resolver;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.netty.channel.EventLoop;

import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/// Shared by all connections to other members.
record ConnectionContext(
        Handshake handshake,
        TransportProtocol protocol,
        SocketSettings sockets,
        Counters counters,
        FlushScheduler flushScheduler,
        Function<PeerAddress, List<PeerListener>> listenersAt,
        PlaintextPeers plaintext) {
    TransportLimits limits() {
        return sockets.limits();
    }

    TransportTiming timing() {
        return sockets.timing();
    }

    EventLoop loop() {
        return sockets.eventLoop().loop();
    }

    /// Runs `task` on the event loop; not at all if that has ended.
    void execute(Runnable task) {
        try {
            loop().execute(task);
        } catch (RejectedExecutionException ignored) {
            // The transport was closed, so queued work is dropped.
        }
    }

    Dialer dialer(PossibleAddresses names) {
        return new Dialer(names, listenersAt, sockets, Resolver.SYSTEM::addressesOf, this::execute);
    }
}
