package io.balsa.server.api.binding;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;

import org.junit.jupiter.api.Test;

import java.util.Collections;

class EncodedRequestTest {

    private static <Q> EncodedRequest<Q> encoded(MethodDescriptor<Q, ?> method, ByteString bytes) {
        return EncodedRequest.Type.of(method, true).parse(bytes.newInput());
    }

    private static ByteString repeated(int count, int... bytes) {
        var all = new byte[count * bytes.length];
        for (var i = 0; i < all.length; i++) {
            all[i] = (byte) bytes[i % bytes.length];
        }
        return ByteString.copyFrom(all);
    }

    @Test
    void aLargeValueIsCheap() throws StatusException {
        var put =
                PutRequest.newBuilder()
                        .setKey(copyFromUtf8("k"))
                        .setValue(repeated(1 << 20, 1))
                        .build();

        var request = encoded(KVGrpc.getPutMethod(), put.toByteString());

        assertThat(request.isCheap()).isTrue();
        assertThat(request.decode()).isEqualTo(put);
    }

    @Test
    void unknownFieldsAreCountedAndNotKept() throws StatusException {
        var request = encoded(KVGrpc.getPutMethod(), repeated(1_000, 15 << 3, 1));

        assertThat(request.isCheap()).isFalse();
        assertThat(request.decode()).isEqualTo(PutRequest.getDefaultInstance());
    }

    @Test
    void fieldsCannotHideInNestedMessages() {
        var inner =
                TxnRequest.newBuilder()
                        .addAllCompare(Collections.nCopies(300_000, Compare.getDefaultInstance()));
        var nested =
                TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(inner));

        var request = encoded(KVGrpc.getTxnMethod(), nested.build().toByteString());

        assertThat(request.isCheap()).isFalse();
        assertThatThrownBy(request::decode).hasMessageContaining("request is too large");
    }

    /// The parser would skip the group, and decode a million compares.
    @Test
    void fieldsCannotHideBehindAGroupThatCannotBeCounted() {
        var bytes = repeated(1, 0x7b, 0x0a, 1, 0, 0x7c).concat(repeated(1_000_000, 0x0a, 0));

        assertThatThrownBy(encoded(KVGrpc.getTxnMethod(), bytes)::decode)
                .hasMessageContaining("proto3 has no groups");
    }
}
