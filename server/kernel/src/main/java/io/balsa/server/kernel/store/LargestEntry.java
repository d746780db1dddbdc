package io.balsa.server.kernel.store;

import io.balsa.kv.store.model.Quota;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/// How large a log entry may be. Every voter must receive and apply it, so this depends on the
/// memory that the voters have replicated in their quotas, not on one member's settings.
public final class LargestEntry {
    /// Fits the smallest supported heap.
    private static final int BYTES_MIN = 4 << 20;

    /// Fits the largest request that a member can be configured to admit.
    private static final int BYTES_MAX = 65 << 20;

    /// A member holds several copies of an entry while it receives, stores and applies it.
    private static final int COPIES = 8;

    private LargestEntry() {}

    /// The size of the largest entry that fits into this much memory.
    public static int bytes(long memoryBytes) {
        return Math.clamp(memoryBytes / COPIES, BYTES_MIN, BYTES_MAX);
    }

    /// Why a command must not be proposed, or null.
    static RaftException.@Nullable TooLarge rejection(int bytes, Map<MemberId, Quota> quotas) {
        if (bytes <= BYTES_MIN) {
            return null;
        }
        for (var voter : quotas.entrySet()) {
            var memory = voter.getValue().indexBytes();
            if (memory > 0 && bytes > bytes(memory)) {
                return new RaftException.TooLarge(
                        ("request is too large: it has %d bytes, but member %s has memory for %d."
                                        + " Send less, or raise its heap and"
                                        + " limits.index_bytes_max")
                                .formatted(bytes, voter.getKey(), bytes(memory)));
            }
        }
        return null;
    }
}
