package io.balsa.raft.net.protocol;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.net.protocol.TransportProtocol.StreamListener;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// A connection to another member, with TLS if configured, for protocols without a client of their
/// own. Frames may be written before it is established. The end of the connection is reported once.
/// Runs on the event loop only.
public final class OutboundChannel {
    /// Writes frames to a connection.
    public interface FrameWriter {
        /// The connection is established, and no frame was written yet.
        default void onConnected(Channel connected) {}

        void send(OutboundFrame frame, Channel connected);
    }

    private final InetSocketAddress address;
    private final SocketSettings sockets;
    private final FrameWriter writer;
    private final Deque<OutboundFrame> early = new ArrayDeque<>();
    private @Nullable StreamListener listener;
    private @Nullable Channel channel;
    private boolean isConnected;
    private boolean isClosed;

    public OutboundChannel(InetSocketAddress address, SocketSettings sockets, FrameWriter writer) {
        this.address = address;
        this.sockets = sockets;
        this.writer = writer;
    }

    /// Connects.
    ///
    /// @param handlers the protocol's handlers, in the order of the pipeline
    public void open(StreamListener listener, ChannelHandler... handlers) {
        this.listener = listener;
        var connecting = connect(handlers);
        if (connecting.isDone() && !connecting.channel().isRegistered()) {
            // Without a socket, as at the limit of open files, it has no loop and cannot be closed.
            sockets.eventLoop().loop().execute(() -> onConnected(connecting));
            return;
        }
        channel = connecting.channel();
        connecting.addListener((ChannelFuture connected) -> onConnected(connected));
    }

    private ChannelFuture connect(ChannelHandler... handlers) {
        var connectMillis = TimeUnit.NANOSECONDS.toMillis(sockets.timing().connectNanos());
        return new Bootstrap()
                .group(sockets.eventLoop().group())
                .channel(sockets.family().channelType())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) connectMillis)
                .option(ChannelOption.TCP_NODELAY, sockets.family().tcpOption())
                .handler(
                        new ChannelInitializer<Channel>() {
                            @Override
                            protected void initChannel(Channel dialled) {
                                var tls = sockets.tls();
                                if (tls != null) {
                                    var secured =
                                            tls.client()
                                                    .dial(
                                                            dialled,
                                                            address,
                                                            sockets.handshakeNanos());
                                    dialled.pipeline().addLast(secured);
                                }
                                dialled.pipeline().addLast(handlers);
                            }
                        })
                .connect(sockets.family().socketOf(address));
    }

    private void onConnected(ChannelFuture connected) {
        if (isClosed) {
            return;
        }
        if (!connected.isSuccess()) {
            end(Disconnect.of(connected.cause()));
            return;
        }
        isConnected = true;
        writer.onConnected(connected.channel());
        // A write that fails closes this channel, which empties the queue.
        while (isConnected && !early.isEmpty()) {
            write(early.remove());
        }
    }

    /// The listener for inbound events.
    public StreamListener listener() {
        return requireNonNull(listener, "the channel is opened before it receives events");
    }

    public boolean isClosed() {
        return isClosed;
    }

    /// Whether it is connected and writable.
    public boolean isReady() {
        return isConnected && requireNonNull(channel).isWritable();
    }

    public void write(OutboundFrame frame) {
        if (isConnected) {
            writer.send(frame, requireNonNull(channel));
        } else {
            early.add(frame);
        }
    }

    /// The connection has ended for this reason. Only the first reason is reported.
    public void end(Disconnect disconnect) {
        if (!isClosed) {
            close();
            listener().onClosed(disconnect);
        }
    }

    /// Closes it without notifying the listener.
    public void close() {
        isClosed = true;
        isConnected = false;
        early.clear();
        if (channel != null) {
            var unused = channel.close();
        }
    }
}
