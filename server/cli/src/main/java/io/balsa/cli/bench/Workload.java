package io.balsa.cli.bench;

import com.google.protobuf.ByteString;

import io.balsa.cli.bench.BenchPlan.KeySpace;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.grpc.MethodDescriptor;

/// Requests of one kind.
///
/// @param <Q> the request type
/// @param <A> the response type
sealed interface Workload<Q, A> {
    MethodDescriptor<Q, A> method();

    /// The request for a ticket. Tickets count up from 0.
    Q request(long ticket);

    /// Writes every key once, in order.
    record Fill(KeySpace space, ByteString value) implements Workload<PutRequest, PutResponse> {
        @Override
        public MethodDescriptor<PutRequest, PutResponse> method() {
            return KVGrpc.getPutMethod();
        }

        @Override
        public PutRequest request(long ticket) {
            return put(space.key(ticket), value);
        }
    }

    /// Writes keys spread over the whole space.
    record Puts(KeySpace space, ByteString value) implements Workload<PutRequest, PutResponse> {
        @Override
        public MethodDescriptor<PutRequest, PutResponse> method() {
            return KVGrpc.getPutMethod();
        }

        @Override
        public PutRequest request(long ticket) {
            return put(space.key(space.spread(ticket)), value);
        }
    }

    /// Reads keys spread over the whole space.
    ///
    /// @param serializable whether stale reads are allowed
    record Gets(KeySpace space, boolean serializable)
            implements Workload<RangeRequest, RangeResponse> {
        @Override
        public MethodDescriptor<RangeRequest, RangeResponse> method() {
            return KVGrpc.getRangeMethod();
        }

        @Override
        public RangeRequest request(long ticket) {
            return RangeRequest.newBuilder()
                    .setKey(space.key(space.spread(ticket)))
                    .setSerializable(serializable)
                    .build();
        }
    }

    private static PutRequest put(ByteString key, ByteString value) {
        return PutRequest.newBuilder().setKey(key).setValue(value).build();
    }
}
