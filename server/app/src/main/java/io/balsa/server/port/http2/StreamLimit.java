package io.balsa.server.port.http2;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.server.port.limit.ClientConnection;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Stream;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Future;
import java.util.function.IntConsumer;

/// Flow control for calls: the number of streams that a client may have open, beyond which it
/// queues its calls itself (RFC 9113 §5.1.2). Confined to the connection's event loop.
///
/// It is a *window* of calls that fits the connection's share of memory, plus the streams that stay
/// open. So those never make a call wait. If other connections have taken the memory, the window
/// closes. It then reopens for one call, and doubles while memory is ample.
final class StreamLimit {
    /// Netty keeps all settings until the client acknowledges them.
    private static final int UNACKNOWLEDGED_MAX = 32;

    private static final long GROWTH_MILLIS = 500;

    private final Http2Connection connection;
    private final ClientConnection client;
    private final Http2Connection.PropertyKey lastingKey;
    private final int windowMax;
    private final IntConsumer announcement;
    private @Nullable Future<?> growth;

    /// The last stream that began before the window reopened. Its data may arrive much later.
    private int lastOfBurst;

    private int window;
    private int lasting;
    private int announced;
    private int unacknowledged = 1;

    /// The initial settings must have announced [ClientConnection#callsMax].
    ///
    /// @param announcement tells the client a new limit
    StreamLimit(Http2Connection connection, ClientConnection client, IntConsumer announcement) {
        this.connection = connection;
        this.client = client;
        this.lastingKey = connection.newKey();
        this.windowMax = client.callsMax();
        this.announcement = announcement;
        this.window = windowMax;
        this.announced = windowMax;
    }

    /// The stream may stay open for days.
    void onLasting(Http2Stream stream) {
        if (stream.state() != Http2Stream.State.CLOSED
                && stream.setProperty(lastingKey, true) == null) {
            lasting++;
            announce();
        }
    }

    void onClosed(Http2Stream stream) {
        if (stream.getProperty(lastingKey) != null) {
            lasting--;
            announce();
        }
    }

    void onAcknowledged() {
        unacknowledged--;
        announce();
    }

    /// A call has got no memory. Returns false if that happens even with one call at a time.
    boolean close(Http2Stream call) {
        if (window == 1 && call.id() > lastOfBurst) {
            return false;
        }
        if (window > 0) {
            window = 0;
            announce();
            growLater();
        }
        return true;
    }

    private void growLater() {
        if (growth != null) {
            growth.cancel(false);
        }
        growth = client.eventLoop().schedule(this::grow, GROWTH_MILLIS, MILLISECONDS);
    }

    private void grow() {
        if (unacknowledged == 0) { // Otherwise the calls that were too many may still be arriving.
            lastOfBurst = window == 0 ? connection.remote().lastStreamCreated() : lastOfBurst;
            window = Math.clamp(client.hasAmpleMemory() ? 2L * window : window, 1, windowMax);
            announce();
        }
        if (window < windowMax && client.isOpen()) {
            growLater();
        }
    }

    private void announce() {
        var limit = lasting + window;
        if (Math.abs(limit - announced) > window / 4 && unacknowledged < UNACKNOWLEDGED_MAX) {
            announced = limit;
            unacknowledged++;
            announcement.accept(limit);
        }
    }
}
