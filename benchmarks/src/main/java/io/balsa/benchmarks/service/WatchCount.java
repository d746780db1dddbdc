package io.balsa.benchmarks.service;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;

import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/// The part of a watch response that the benchmark needs. Decoding the whole response would make
/// the client the bottleneck.
///
/// @param isCreated whether it confirms a new watch
/// @param events its number of events
record WatchCount(boolean isCreated, int events) {
    static final MethodDescriptor<WatchRequest, WatchCount> METHOD =
            WatchGrpc.getWatchMethod().toBuilder(
                            WatchGrpc.getWatchMethod().getRequestMarshaller(),
                            new Marshaller<WatchCount>() {
                                @Override
                                public InputStream stream(WatchCount response) {
                                    throw new UnsupportedOperationException(
                                            "a client does not send responses");
                                }

                                @Override
                                public WatchCount parse(InputStream response) {
                                    return read(response);
                                }
                            })
                    .build();

    private static WatchCount read(InputStream response) {
        try {
            // gRPC knows the length, so one array and one copy are enough.
            var bytes = new byte[response.available()];
            var fields =
                    CodedInputStream.newInstance(
                            bytes, 0, response.readNBytes(bytes, 0, bytes.length));
            var isCreated = false;
            var events = 0;
            for (var tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case WatchResponse.CREATED_FIELD_NUMBER -> isCreated = fields.readBool();
                    case WatchResponse.EVENTS_FIELD_NUMBER -> {
                        events++;
                        fields.skipField(tag);
                    }
                    default -> fields.skipField(tag);
                }
            }
            return new WatchCount(isCreated, events);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
