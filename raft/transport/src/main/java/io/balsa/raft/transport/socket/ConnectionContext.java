package io.balsa.raft.transport.socket;

import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.TransportLimits;
import io.balsa.raft.transport.TransportTiming;
import io.balsa.raft.transport.protocol.ScratchBuffer;
import io.balsa.raft.transport.protocol.SocketFamily;
import io.balsa.raft.transport.protocol.SocketSettings;
import io.balsa.raft.transport.protocol.TrafficKind;
import io.balsa.raft.transport.protocol.TransportProtocol;
import io.netty.channel.EventLoop;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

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
        } catch (RejectedExecutionException _) {
            // The transport was closed, so queued work is dropped.
        }
    }

    /// Resolves the host name in `address` on another thread, and then calls `then` on the event
    /// loop: with one of its addresses, rotating with each attempt, or with null if there is none.
    void resolve(PeerAddress address, int attempt, Consumer<@Nullable InetSocketAddress> then) {
        Thread.startVirtualThread(() -> {
            var resolved = resolve(address, attempt);
            execute(() -> then.accept(resolved));
        });
    }

    private @Nullable InetSocketAddress resolve(PeerAddress address, int attempt) {
        if (sockets.family() == SocketFamily.UNIX) {
            return InetSocketAddress.createUnresolved(address.host(), address.port());
        }
        try {
            var found = InetAddress.getAllByName(address.host());
            return new InetSocketAddress(found[attempt % found.length], address.port());
        } catch (UnknownHostException _) {
            return null;
        }
    }

    TransportProtocol.OutboundStream stream(InetSocketAddress address, TrafficKind traffic) {
        return protocol.dial(address, traffic, sockets);
    }
}
