package io.balsa.client.call;

import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.MetadataUtils;

/// Attaches the session and serial number to an etcd write, in a header that etcd itself ignores.
final class SessionHeader {
    private static final Metadata.Key<IdempotencyKey> ONCE =
            Metadata.Key.of(
                    "balsa-once-bin",
                    ProtoUtils.metadataMarshaller(IdempotencyKey.getDefaultInstance()));

    private SessionHeader() {}

    /// Adds the header to a call.
    ///
    /// @param isFirstAttempt whether the write has never been sent before
    static ClientInterceptor of(IdempotencyKey once, boolean isFirstAttempt) {
        var headers = new Metadata();
        headers.put(ONCE, once.toBuilder().setFirstAttempt(isFirstAttempt).build());
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }
}
