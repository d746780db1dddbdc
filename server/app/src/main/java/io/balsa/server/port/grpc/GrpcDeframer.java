package io.balsa.server.port.grpc;

import static java.util.Objects.requireNonNullElse;

import io.balsa.server.port.large.GrpcEncoding;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.Reason;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.zip.GZIPInputStream;

/// Assembles the length-prefixed messages of one call from the parts in which they arrive, and
/// inflates those that are compressed. Confined to the event loop.
///
/// It copies each part at once, so it never pins a buffer that is larger than the part. A message
/// takes memory as its bytes arrive, not when its length is announced. But once a trusted client
/// has sent a good part of a message, or memory is short, it gets the memory for all of it, or
/// waits until it can. Messages that each held a part while they waited would wait for each other.
final class GrpcDeframer {
    private static final int PREFIX_BYTES = GrpcEncoding.PREFIX_BYTES;

    /// A message's array is at most this many times what has arrived.
    private static final int GROWTH = 2;

    /// Half a frame of the usual size.
    private static final int GOOD_PART_BYTES = 8 << 10;

    /// Inflating this many bytes costs about as much as rejecting a call.
    private static final int INFLATED_BYTES_PER_PENALTY = 8 << 10;

    /// gRPC's own services, health and reflection, decode on the event loop. Their requests are
    /// names.
    private static final int LIBRARY_MESSAGE_BYTES_MAX = 1 << 10;

    /// The packages of etcd's services.
    private static final Set<String> ETCD = Set.of("etcdserverpb", "v3lockpb", "v3electionpb");

    private static final byte[] EMPTY = {};

    private final GrpcConnection connection;
    private final String method;
    private final String encoding;
    private final CallMemory memory;
    private final @Nullable IntConsumer onReserved;
    private final int messageBytesMax;

    /// The flag for compression, and the length in the lower 32 bits.
    private long prefix;

    private int prefixBytes;
    private byte[] message = EMPTY;
    private int messageBytes;
    private boolean isWaiting;

    /// @param memory is charged for the messages; the caller releases it
    /// @param onReserved gets the length of a message once all of it has memory; null for a client
    ///   that is not trusted
    GrpcDeframer(
            GrpcConnection connection,
            String method,
            String encoding,
            CallMemory memory,
            @Nullable IntConsumer onReserved) {
        this.connection = connection;
        this.method = method;
        this.encoding = encoding;
        this.memory = memory;
        this.onReserved = onReserved;
        var bytesMax = connection.limits().grpcMessageBytesMax();
        this.messageBytesMax =
                method.startsWith("grpc.health.") || method.startsWith("grpc.reflection.")
                        ? Math.min(bytesMax, LIBRARY_MESSAGE_BYTES_MAX)
                        : bytesMax;
    }

    /// Whether a message has begun to arrive.
    boolean isWithinMessage() {
        return prefixBytes > 0;
    }

    /// Whether it reads nothing until a message has got its memory.
    boolean isWaiting() {
        return isWaiting;
    }

    /// Reads up to the end of a message.
    ///
    /// @return the message, or null if `part` has ended before it or it has begun to wait
    /// @throws StatusException if the message is malformed or exceeds a limit
    byte @Nullable [] read(ByteBuf part) throws StatusException {
        for (; prefixBytes < PREFIX_BYTES && part.isReadable(); prefixBytes++) {
            prefix = prefix << Byte.SIZE | part.readUnsignedByte();
        }
        if (prefixBytes < PREFIX_BYTES) {
            return null;
        }
        var length = Integer.toUnsignedLong((int) prefix);
        if (length > messageBytesMax) {
            throw tooLarge();
        }
        var count = (int) Math.min(part.readableBytes(), length - messageBytes);
        var needed = messageBytes + count;
        var isLarge = onReserved != null && needed >= GOOD_PART_BYTES && message.length < length;
        if (isLarge || !tryToGrow(needed, length)) {
            if (onReserved == null) {
                throw connection.requestsFull().asException();
            }
            reserveWhole((int) length, onReserved);
        }
        if (isWaiting) {
            return null;
        }
        part.readBytes(message, messageBytes, count);
        messageBytes += count;
        return messageBytes == length ? complete() : null;
    }

    private void reserveWhole(int length, IntConsumer next) throws StatusException {
        Runnable allocation =
                () -> {
                    isWaiting = false;
                    message = Arrays.copyOf(message, length);
                    next.accept(length);
                };
        var more = length - message.length;
        if (memory.largeRequest().add(more)) {
            allocation.run();
        } else if (memory.largeRequest().addLater(more, connection.output()::execute, allocation)) {
            isWaiting = true;
        } else {
            throw tooLarge(connection.client().memory().neverFits());
        }
    }

    private boolean tryToGrow(int needed, long length) {
        var larger = grown(message, needed, length);
        message = requireNonNullElse(larger, message);
        return larger != null;
    }

    /// Null if there is no memory for it.
    private byte @Nullable [] grown(byte[] bytes, int needed, long bytesMax) {
        if (needed <= bytes.length) {
            return bytes;
        }
        var capacity = (int) Math.min((long) GROWTH * needed, bytesMax);
        return memory.request().add(capacity - bytes.length)
                ? Arrays.copyOf(bytes, capacity)
                : null;
    }

    private byte[] complete() throws StatusException {
        var whole = message;
        var isCompressed = prefix >>> Integer.SIZE != 0;
        discard();
        return isCompressed ? inflated(whole) : whole;
    }

    /// Forgets an incomplete message.
    void discard() {
        prefix = 0;
        prefixBytes = 0;
        message = EMPTY;
        messageBytes = 0;
    }

    /// A compressed message can expand a thousandfold.
    private byte[] inflated(byte[] compressed) throws StatusException {
        if (!encoding.equals("gzip")) {
            var code = encoding.equals("identity") ? Status.INTERNAL : Status.UNIMPLEMENTED;
            throw code.withDescription("a message is compressed, but its encoding is not gzip")
                    .asException();
        }
        var bytes = EMPTY;
        var size = 0;
        try (var in = new Inflation(compressed)) {
            for (var count = 0; count >= 0; count = in.read(bytes, size, bytes.length - size)) {
                size += count;
                if (size > messageBytesMax) {
                    throw tooLarge();
                }
                bytes =
                        grown(
                                bytes,
                                size + 1,
                                Math.min(2L * size + PREFIX_BYTES, messageBytesMax + 1L));
                if (bytes == null) {
                    throw connection.requestsFull().asException();
                }
            }
            return Arrays.copyOf(bytes, size);
        } catch (IOException broken) {
            throw CallErrorInterceptor.malformed(method, broken).asException();
        } finally {
            connection.throttle().penalize((size - compressed.length) / INFLATED_BYTES_PER_PENALTY);
        }
    }

    private StatusException tooLarge() {
        return tooLarge(
                "the limit is %d bytes; send less, or raise limits.request_bytes_max"
                        .formatted(messageBytesMax));
    }

    /// etcd clients match on etcd's message.
    private StatusException tooLarge(String why) {
        var text = Reason.TOO_LARGE.etcdText();
        var message = text + ": " + why;
        var trailers = new Metadata();
        trailers.put(
                Reason.TRAILER,
                ErrorDetail.newBuilder()
                        .setReason(Reason.TOO_LARGE.name())
                        .setMessage(message)
                        .build());
        var isEtcd = ETCD.contains(method.substring(0, Math.max(0, method.indexOf('.'))));
        return Reason.TOO_LARGE
                .status()
                .withDescription(isEtcd ? Reason.ETCD_PREFIX + text : message)
                .asException(trailers);
    }

    /// A gzip stream may have any number of empty members, and the JDK reads each by recursion.
    private static final class Inflation extends GZIPInputStream {
        private static final int READS_MAX = 100;

        private int reads;

        Inflation(byte[] compressed) throws IOException {
            super(new ByteArrayInputStream(compressed), compressed.length + 1);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (++reads > READS_MAX) {
                throw new IOException("too many gzip members");
            }
            return super.read(target, offset, length);
        }
    }
}
