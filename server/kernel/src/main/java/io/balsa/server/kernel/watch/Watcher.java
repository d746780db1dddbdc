package io.balsa.server.kernel.watch;

import io.balsa.server.kernel.watch.WatchStream.WatchOptions;

import org.jspecify.annotations.Nullable;

/// One watch of a client.
public final class Watcher {
    /// About how many bytes of memory a watch needs, without its keys.
    private static final int BYTES = 300;

    /// The delivery state.
    enum State {
        /// It sends changes as they happen.
        UP_TO_DATE,
        /// It sends earlier changes.
        CATCHING_UP,
        /// It has changes to send, but its client is not ready.
        PAUSED,
        /// It has not started, or has ended.
        ENDED
    }

    final WatchStream stream;

    /// The first revision that it has not seen. While it is in a group, the group's applies if that
    /// is later.
    long next;

    /// The group that delivers its events; null while it waits.
    @Nullable WatcherGroup group;

    State state = State.ENDED;

    /// Others in the same group that watch the same keys.
    @Nullable Watcher following;

    @Nullable Watcher preceding;

    /// Whether it has had no events since the last progress notification.
    boolean isQuiet = true;

    private final long id;
    private final WatchOptions options;

    Watcher(long id, WatchStream stream, WatchOptions options) {
        this.id = id;
        this.stream = stream;
        this.options = options;
    }

    /// Its id within the stream.
    public long id() {
        return id;
    }

    public WatchOptions options() {
        return options;
    }

    static long bytes(WatchOptions options) {
        var keys = options.keys();
        return BYTES + (long) keys.key().size() + keys.end().size();
    }
}
