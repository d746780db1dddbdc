package io.balsa.raft.net.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.balsa.base.net.SocketFamily;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.message.Frames;
import io.balsa.raft.net.protocol.SocketSettings.SocketEventLoop;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.netty.channel.Channel;
import io.netty.util.concurrent.DefaultPromise;

import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CompletableFuture;

class OutboundChannelIT {
    @Test
    void aFailedFirstWriteEndsTheConnectionWithAPlainReasonAndNoWarning() throws Exception {
        var eventLoop = SocketEventLoop.open("test");
        var sockets =
                new SocketSettings(
                        eventLoop,
                        SocketFamily.TCP,
                        TransportLimits.DEFAULT,
                        TransportTiming.DEFAULT,
                        null);
        var logger = (Logger) LoggerFactory.getLogger(DefaultPromise.class);
        var warnings = new ListAppender<ILoggingEvent>();
        warnings.start();
        logger.addAppender(warnings);
        try (var peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var stream =
                    new FailingStream((InetSocketAddress) peer.getLocalSocketAddress(), sockets);

            eventLoop.loop().execute(stream::open);

            var disconnect = stream.closed.get(30, SECONDS);
            eventLoop.loop().submit(() -> {}).get();
            assertThat(warnings.list).isEmpty();
            assertThat(disconnect).isEqualTo(Disconnect.CLOSED);
        } finally {
            logger.detachAppender(warnings);
            eventLoop.close();
        }
    }

    private static final class FailingStream
            implements OutboundChannel.FrameWriter, TransportProtocol.StreamListener {
        final CompletableFuture<Disconnect> closed = new CompletableFuture<>();
        private final OutboundChannel channel;

        FailingStream(InetSocketAddress address, SocketSettings sockets) {
            channel = new OutboundChannel(address, sockets, this);
        }

        void open() {
            channel.write(Frames.bare(Frame.newBuilder()));
            channel.open(this);
        }

        @Override
        public void send(OutboundFrame frame, Channel connected) {
            channel.end(Disconnect.of(new ClosedChannelException()));
        }

        @Override
        public void onFrame(byte[] frame) {}

        @Override
        public void onReady() {}

        @Override
        public void onClosed(Disconnect disconnect) {
            closed.complete(disconnect);
        }
    }
}
