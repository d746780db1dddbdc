package io.balsa.client.call;

import com.google.protobuf.ByteString;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.wire.v1.IdempotencyKey;

import java.security.SecureRandom;
import java.util.TreeSet;

/// Numbers the writes of a client, so that each is applied once however often it is sent.
///
/// The store remembers only the latest answers of a session and refuses older numbers. So no new
/// number is given out while a write that is too old has no answer.
final class Session {
    /// Of members that keep no sessions.
    static final Session NONE = new Session(ByteString.EMPTY, 0);

    private static final int NAME_BYTES = 16;

    private final ByteString name;
    private final int unansweredMax;
    private final TreeSet<Long> unanswered = new TreeSet<>();
    private long next;
    private long seenRevision;

    /// A new session, which the store does not know yet.
    Session(int unansweredMax, SecureRandom random) {
        this(name(random), unansweredMax);
    }

    private Session(ByteString name, int unansweredMax) {
        this.name = name;
        this.unansweredMax = unansweredMax;
    }

    private static ByteString name(SecureRandom random) {
        var bytes = new byte[NAME_BYTES];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /// Opens the session with a command that changes nothing.
    IdempotencyKey opening() {
        return begin().toBuilder().setOpens(true).build();
    }

    /// Every write carries the revision at which the session was opened. So the store refuses it
    /// after an eviction, even if a late copy of the opening has created the session again.
    synchronized void onOpened(long revision) {
        seenRevision = revision;
    }

    /// The next number. It is in progress until [#end].
    ///
    /// @throws CallFailure if too many writes are in progress
    synchronized IdempotencyKey begin() {
        if (!unanswered.isEmpty() && next - unanswered.first() >= unansweredMax) {
            throw full(unansweredMax);
        }
        var serial = next++;
        unanswered.add(serial);
        return IdempotencyKey.newBuilder()
                .setClientId(name)
                .setSerial(serial)
                .setAcknowledgedBelow(unanswered.first())
                .setSeenRevision(seenRevision)
                .build();
    }

    static CallFailure full(int unansweredMax) {
        return new CallFailure(
                FailureReason.OVERLOADED,
                ("%d writes followed the oldest one without an answer, which is the limit: wait "
                                + "for it")
                        .formatted(unansweredMax),
                false);
    }

    /// The answer to this write is no longer needed.
    synchronized void end(IdempotencyKey once) {
        unanswered.remove(once.getSerial());
    }
}
