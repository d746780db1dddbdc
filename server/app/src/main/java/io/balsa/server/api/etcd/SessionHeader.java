package io.balsa.server.api.etcd;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;

import io.balsa.kv.store.model.SessionSerial;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.server.kernel.store.ReplicatedStore.IdempotencyToken;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;

import org.jspecify.annotations.Nullable;

/// Lets clients attach an [IdempotencyKey] to writes of etcd's key-value service, in the header
/// `balsa-once-bin`. Such a write is applied exactly once, however often it is retried.
public final class SessionHeader {
    private static final Metadata.Key<byte[]> HEADER =
            Metadata.Key.of("balsa-once-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private SessionHeader() {}

    /// The idempotency key of a write; null if it has none.
    static @Nullable IdempotencyToken number(Metadata headers) throws StatusException {
        var once = headers.get(HEADER);
        try {
            return once == null
                    ? null
                    : number(
                            DiscardUnknownFieldsParser.wrap(IdempotencyKey.parser())
                                    .parseFrom(once));
        } catch (InvalidProtocolBufferException malformed) {
            throw Status.INVALID_ARGUMENT
                    .withDescription(
                            "balsa: the header balsa-once-bin is not a valid IdempotencyKey")
                    .asException();
        }
    }

    public static IdempotencyToken number(IdempotencyKey once) {
        var serial =
                new SessionSerial(
                        ByteStrings.bytes(once.getClientId()),
                        once.getSerial(),
                        once.getOpens(),
                        once.getAcknowledgedBelow(),
                        once.getSeenRevision());
        return new IdempotencyToken(serial, once.getFirstAttempt());
    }
}
