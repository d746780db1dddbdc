package io.balsa.server.etcd;

import com.google.protobuf.InvalidProtocolBufferException;

import io.balsa.kv.store.SessionSerial;
import io.balsa.server.group.WriteNumber;
import io.balsa.wire.v1.Once;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

/// Lets clients number the writes of etcd's key-value service in the header `balsa-once-bin`, which
/// contains a message [Once]. A write with a number is applied once, however often it is sent.
public final class SessionHeader implements ServerInterceptor {
    private static final Metadata.Key<byte[]> HEADER =
            Metadata.Key.of("balsa-once-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final Context.Key<WriteNumber> NUMBER = Context.key("balsa.write-number");

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var once = headers.get(HEADER);
        if (once == null) {
            return next.startCall(call, headers);
        }
        try {
            var context = Context.current().withValue(NUMBER, number(Once.parseFrom(once)));
            return Contexts.interceptCall(context, call, headers, next);
        } catch (InvalidProtocolBufferException malformed) {
            var why = "balsa: the header balsa-once-bin contains no message Once";
            call.close(Status.INVALID_ARGUMENT.withDescription(why), new Metadata());
            return new ServerCall.Listener<>() {};
        }
    }

    /// The number of the write that is being asked for; null if it has none.
    static @Nullable WriteNumber number() {
        return NUMBER.get();
    }

    public static WriteNumber number(Once once) {
        var serial =
                new SessionSerial(
                        ByteStrings.bytes(once.getClientId()),
                        once.getSerial(),
                        once.getOpens(),
                        once.getAnsweredBelow(),
                        once.getSeenRevision());
        return new WriteNumber(serial, once.getFirstAttempt());
    }
}
