package io.balsa.raft.transport.socket;

import io.balsa.raft.transport.TransportOptions.TransportLimits;
import io.balsa.raft.transport.TransportOptions.TransportTiming;
import io.balsa.raft.transport.protocol.ScratchBuffer;
import io.balsa.raft.transport.protocol.SocketSettings;
import io.balsa.raft.transport.protocol.TrafficKind;
import io.balsa.raft.transport.protocol.TransportProtocol;
import io.balsa.raft.transport.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.transport.socket.SourceAddressCheck.Resolver;
import io.netty.channel.EventLoop;

import java.net.InetSocketAddress;
import java.util.concurrent.RejectedExecutionException;

/// Shared by all connections to other members.
///
/// @param scratch the event loop's buffer; frames that are written before a stream is ready may be
///   encoded on another thread and must not use it
record ConnectionContext(
        Handshake handshake,
        TransportProtocol protocol,
        SocketSettings sockets,
        Counters counters,
        ScratchBuffer scratch,
        FlushScheduler flushScheduler) {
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
        return new Dialer(names, sockets.family(), Resolver.SYSTEM::addressesOf, this::execute);
    }

    TransportProtocol.OutboundStream stream(InetSocketAddress address, TrafficKind traffic) {
        return protocol.dial(address, traffic, sockets);
    }
}
