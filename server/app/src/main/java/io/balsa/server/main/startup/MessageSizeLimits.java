package io.balsa.server.main.startup;

import io.balsa.server.kernel.store.LargestEntry;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;

/// The internal message size limits. What a member admits depends on its maximum request size. What
/// it replicates depends on its heap alone, because other members may admit more ([LargestEntry]).
final class MessageSizeLimits {
    /// The maximum overhead of a request, on top of its keys and values.
    private static final int OVERHEAD_BYTES = 512 << 10;

    private MessageSizeLimits() {}

    /// The maximum size of a command, which holds one client request.
    static int commandBytesMax(ServerConfig config) {
        return config.get(Settings.REQUEST_BYTES_MAX) + OVERHEAD_BYTES;
    }

    /// The maximum size of a command as JSON, where Base64 adds a third.
    static int jsonBytesMax(ServerConfig config) {
        return (int) Math.min(Integer.MAX_VALUE, 4L * commandBytesMax(config) / 3);
    }

    /// The maximum size of a log entry, which another member may have admitted.
    static int entryBytesMax() {
        return LargestEntry.bytes(Runtime.getRuntime().maxMemory());
    }
}
