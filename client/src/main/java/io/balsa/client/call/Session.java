package io.balsa.client.call;

import com.google.protobuf.ByteString;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.wire.v1.IdempotencyKey;

import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// Assigns serial numbers to a client's writes, so that each is applied exactly once however often
/// it is retried.
///
/// The store caches only the latest responses of a session and rejects older serial numbers. So no
/// new number is issued while the oldest pending write would fall out of that window.
final class Session {
    /// For servers without sessions.
    static final Session NONE = new Session(ByteString.EMPTY, 0);

    private static final int NAME_BYTES = 16;

    private final ByteString name;
    private final int pendingMax;
    private final TreeSet<Long> pending = new TreeSet<>();
    private long next;
    private long seenRevision;

    /// A new session, which the store does not know yet.
    Session(int pendingMax, RandomGenerator random) {
        this(name(random), pendingMax);
    }

    private Session(ByteString name, int pendingMax) {
        this.name = name;
        this.pendingMax = pendingMax;
    }

    private static ByteString name(RandomGenerator random) {
        var bytes = new byte[NAME_BYTES];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /// Opens the session with a command that changes nothing.
    IdempotencyKey opening() {
        return begin().toBuilder().setOpens(true).build();
    }

    /// Every write carries the revision at which the session was opened. So the store rejects it
    /// after an eviction, even if a delayed duplicate of the opening request has recreated the
    /// session.
    synchronized void onOpened(long revision) {
        seenRevision = revision;
    }

    /// The next serial number. It is pending until [#end].
    ///
    /// @throws CallFailure if too many writes are pending
    synchronized IdempotencyKey begin() {
        if (!pending.isEmpty() && next - pending.first() >= pendingMax) {
            throw full(pendingMax);
        }
        var serial = next++;
        pending.add(serial);
        return IdempotencyKey.newBuilder()
                .setClientId(name)
                .setSerial(serial)
                .setAcknowledgedBelow(pending.first())
                .setSeenRevision(seenRevision)
                .build();
    }

    static CallFailure full(int pendingMax) {
        return new CallFailure(
                FailureReason.OVERLOADED,
                ("too many writes since the oldest pending one (limit: %d): wait"
                                + " for it to complete")
                        .formatted(pendingMax),
                false);
    }

    /// The response to this write is no longer needed.
    synchronized void end(IdempotencyKey once) {
        pending.remove(once.getSerial());
    }
}
