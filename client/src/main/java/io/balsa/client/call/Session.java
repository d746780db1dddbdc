package io.balsa.client.call;

import com.google.protobuf.ByteString;

import io.balsa.wire.v1.IdempotencyKey;

import java.util.random.RandomGenerator;

/// A session that the store has opened, in which it applies each serial number at most once.
///
/// @param openedAt the revision at which it was opened. Every write carries it, so the store
///   rejects the write after an eviction, even if a delayed duplicate of the opening request has
///   recreated the session
record Session(ByteString name, long openedAt) {
    /// For servers without sessions.
    static final Session NONE = new Session(ByteString.EMPTY, 0);

    private static final int NAME_BYTES = 16;

    /// The key of the request that opens a new session.
    static IdempotencyKey opening(RandomGenerator random) {
        var name = new byte[NAME_BYTES];
        random.nextBytes(name);
        return IdempotencyKey.newBuilder()
                .setClientId(ByteString.copyFrom(name))
                .setOpens(true)
                .build();
    }

    IdempotencyKey keyOf(WriteWindow.Serial serial) {
        return IdempotencyKey.newBuilder()
                .setClientId(name)
                .setSerial(serial.number())
                .setAcknowledgedBelow(serial.acknowledgedBelow())
                .setSeenRevision(openedAt)
                .build();
    }
}
