package io.balsa.tls.netty;

import static java.util.Objects.requireNonNullElseGet;

import io.balsa.tls.Credentials;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;

import java.security.cert.Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/// TLS for an accepted connection, with a bound on what its client can make the engine keep.
///
/// The JDK keeps the messages of a handshake as objects, which take up to forty times their bytes.
/// BoringSSL needs less, but has the same bound. A usual handshake is part of what any connection
/// costs. Whatever it takes beyond that comes from the [HandshakeMemory] of its port, or the
/// connection is closed. As in Go, a client may not renegotiate.
final class BoundedSslHandler extends SslHandler {
    private static final int USUAL_BYTES = 32 << 10;

    /// Bytes of memory per byte of a ClientHello, and of any other message that is being assembled.
    private static final int HELLO_FACTOR = 8;

    private static final int BUFFER_FACTOR = 2;

    /// Of a certificate's encoding, in BoringSSL and in Netty's session.
    private static final int COPIES = 4;

    /// The extensions with lists of names: `server_name`, `status_request`, ALPN,
    /// `status_request_v2`, `pre_shared_key` and `certificate_authorities`.
    private static final Set<Integer> LISTS = Set.of(0, 5, 16, 17, 41, 47);

    /// After the handshake, only alerts carry no data, and key updates, which get a response.
    private static final int IDLE_BYTES_MAX = 1 << 10;

    // RFC 8446 §4 and §5.1.
    private static final int HANDSHAKE = 22;
    private static final int CLIENT_HELLO = 1;
    private static final int RECORD_HEADER_BYTES = 5;

    private static final int VERSION_AND_RANDOM_BYTES = 34;

    private final HandshakeMemory memory;
    private int factor = BUFFER_FACTOR;
    private long handshakeBytes;
    private long reservedBytes;
    private List<Certificate> chain = List.of();
    private boolean hasData;

    /// Of the records without data, since the client last sent data and had read everything.
    private int idleBytes;

    BoundedSslHandler(SSLEngine engine, HandshakeMemory memory) {
        super(engine);
        this.memory = memory;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        context.pipeline().addAfter(context.name(), null, new Data());
        context.channel()
                .closeFuture()
                .addListener(closed -> {
                    reserve(0);
                    memory.release(chain);
                    chain = List.of();
                });
        super.handlerAdded(context);
    }

    /// Each call takes at most one record.
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
            throws SSLException {
        var wasComplete = handshakeFuture().isSuccess();
        var record = nextRecord(in);
        if (record.isReadable() && !wasComplete) {
            handshakeBytes += cost(record);
        } else if (record.isReadable() && record.getByte(0) == HANDSHAKE) {
            throw reject(context, in, "it renegotiates");
        }
        var size = record.readableBytes();
        hasData = false;
        super.decode(context, in, out);
        if (!context.channel().isOpen() || engine().isInboundDone()) {
            return;
        }
        var unsent = context.channel().unsafe().outboundBuffer();
        if (hasData && (unsent == null || unsent.totalPendingWriteBytes() == 0)) {
            idleBytes = 0;
        }
        idleBytes += wasComplete && !hasData ? size : 0;
        if (idleBytes > IDLE_BYTES_MAX) {
            throw reject(context, in, "it sends records without data");
        }
        if (!wasComplete) {
            if (!reserveForHandshake()) {
                throw reject(
                        context,
                        in,
                        "its handshake is unusually large, and others have the memory for such");
            }
        }
    }

    /// Empty until it has arrived completely.
    private static ByteBuf nextRecord(ByteBuf in) {
        var start = in.readerIndex();
        var size =
                in.readableBytes() < RECORD_HEADER_BYTES
                        ? 0
                        : RECORD_HEADER_BYTES + in.getUnsignedShort(start + 3);
        return in.slice(start, size <= in.readableBytes() ? size : 0);
    }

    private long cost(ByteBuf record) {
        var size = record.readableBytes();
        if (size > RECORD_HEADER_BYTES
                && record.getByte(0) == HANDSHAKE
                && record.getByte(RECORD_HEADER_BYTES) == CLIENT_HELLO) {
            try {
                return (long) HELLO_FACTOR * size
                        + (long) HandshakeMemory.FACTOR * listBytes(record.slice());
            } catch (IndexOutOfBoundsException fragmented) {
                factor = HandshakeMemory.FACTOR;
            }
        }
        return (long) factor * size;
    }

    /// @throws IndexOutOfBoundsException unless the record is exactly one ClientHello
    private static int listBytes(ByteBuf record) {
        var size = record.skipBytes(RECORD_HEADER_BYTES + 1).readUnsignedMedium();
        Objects.checkFromToIndex(record.readableBytes(), size, record.readableBytes());
        record.skipBytes(VERSION_AND_RANDOM_BYTES);
        record.skipBytes(record.readUnsignedByte()); // The session ID.
        record.skipBytes(record.readUnsignedShort()); // The cipher suites.
        record.skipBytes(record.readUnsignedByte()); // The compression methods.
        record.skipBytes(Short.BYTES);
        var bytes = 0;
        while (record.isReadable()) {
            var isList = LISTS.contains(record.readUnsignedShort());
            var extension = record.readSlice(record.readUnsignedShort());
            bytes += isList ? extension.readableBytes() : 0;
        }
        return bytes;
    }

    private boolean reserve(long bytes) {
        var isReserved = memory.add(Math.max(0, bytes) - reservedBytes);
        reservedBytes = isReserved ? Math.max(0, bytes) : reservedBytes;
        return isReserved;
    }

    /// The JDK shares a certificate between connections, and BoringSSL has copies for each.
    private boolean reserveForHandshake() {
        var bytes = handshakeFuture().isDone() ? 0 : handshakeBytes;
        if (engine() instanceof ReferenceCountedOpenSslEngine) {
            var encoded = unverified().stream().mapToLong(HandshakeMemory::encodedBytes).sum();
            return reserve(bytes + COPIES * encoded - USUAL_BYTES);
        }
        if (!reserve(bytes - USUAL_BYTES)) {
            return false;
        } else if (!chain.isEmpty()) {
            return true;
        }
        chain = unverified();
        return memory.add(chain);
    }

    /// Only a CA decides what its certificates contain, so those cost nothing.
    private List<Certificate> unverified() {
        var session = requireNonNullElseGet(engine().getHandshakeSession(), engine()::getSession);
        try {
            var verified =
                    session.getValue(Credentials.VERIFIED_CERTIFICATES) instanceof Set<?> all
                            ? all
                            : Set.of();
            return Stream.of(session.getPeerCertificates())
                    .filter(each -> !verified.contains(each))
                    .toList();
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Nothing is left to do if closing fails.
    private static SSLException reject(ChannelHandlerContext context, ByteBuf in, String why) {
        in.skipBytes(in.readableBytes());
        context.executor().execute(context::close); // Without waiting for the client to read.
        return new SSLException(why);
    }

    /// Follows this handler, and gets what it has decrypted.
    private final class Data extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object data) {
            hasData = true;
            context.fireChannelRead(data);
        }
    }
}
