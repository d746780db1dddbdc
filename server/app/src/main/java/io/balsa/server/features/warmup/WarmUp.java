package io.balsa.server.features.warmup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;

import io.balsa.base.net.SocketFamily;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.port.ClientPort;
import io.balsa.server.port.ClientPort.Handlers;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/// Requests that a restarted member sends to itself before it accepts clients, so that the JIT
/// compiles their path while the other members serve. They change no key.
///
/// It writes HTTP/2 frames itself, because a gRPC client would double the code to compile. It does
/// not wait for responses, so it ends in time whatever the member's state.
final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final long PAUSE_MILLIS = 60;

    /// The JIT takes a method after four calls, and needs about a second for all.
    private static final int ROUNDS = 25;

    private static final ByteString LOWEST = ByteString.copyFrom(new byte[1]);
    private static final RangeRequest GET = RangeRequest.newBuilder().setKey(LOWEST).build();

    /// No key has a negative revision.
    private static final TxnRequest FAILING_UPDATE =
            TxnRequest.newBuilder()
                    .addCompare(
                            Compare.newBuilder()
                                    .setKey(LOWEST)
                                    .setTarget(Compare.CompareTarget.MOD)
                                    .setModRevision(-1))
                    .addSuccess(
                            RequestOp.newBuilder()
                                    .setRequestPut(PutRequest.newBuilder().setKey(LOWEST)))
                    .addFailure(RequestOp.newBuilder().setRequestRange(GET))
                    .build();

    /// Its events are the writes of other members' clients, until its window is full.
    private static final WatchRequest WATCH_ALL =
            WatchRequest.newBuilder()
                    .setCreateRequest(
                            WatchCreateRequest.newBuilder()
                                    .setKey(LOWEST)
                                    .setRangeEnd(LOWEST)
                                    .setPrevKv(true))
                    .build();

    private final SocketChannel socket;
    private final DefaultHttp2HeadersEncoder hpack = new DefaultHttp2HeadersEncoder();
    private final ByteBuf out = Unpooled.buffer();
    private final ByteBuffer in = ByteBuffer.allocate(1 << 16);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private int stream = -1;

    private WarmUp(SocketChannel socket, Kernel member) {
        var _ = member.node().termination().whenComplete((_, _) -> stopped.countDown());
        this.socket = socket;
    }

    /// Completes normally a second and a half after the member has caught up, or earlier if the
    /// warm-up fails.
    static CompletableFuture<?> start(
            ClientPortLimits limits,
            Handlers handlers,
            Kernel member,
            CompletableFuture<?> caughtUp) {
        var ledger = member.runtime().memory();
        Runnable warmUp =
                () -> {
                    try (var port =
                                    new ClientPort(
                                            limits,
                                            ledger,
                                            member.pipeline().access(),
                                            new CallCounts());
                            var socket = connect(port, handlers)) {
                        new WarmUp(socket, member)
                                .run(caughtUp, () -> !member.store().auth().isEnabled());
                    } catch (IOException
                            | Http2Exception
                            | InterruptedException
                            | RuntimeException failure) {
                        LOG.info("the warm-up has ended early: {}", failure.toString());
                    }
                };
        return CompletableFuture.runAsync(
                        warmUp, Thread.ofPlatform().daemon().name("warm-up")::start)
                .thenCompose(_ -> caughtUp);
    }

    /// The socket has no TLS. Only this user can open it, and only for a moment.
    private static SocketChannel connect(ClientPort port, Handlers handlers) throws IOException {
        var file = Files.createTempDirectory("balsa").resolve("socket");
        try {
            port.listen(
                    new ClientPort.Listener(
                            SocketFamily.socketFile("" + file), handlers, null, false));
            return SocketChannel.open(UnixDomainSocketAddress.of(file));
        } finally {
            Files.deleteIfExists(file);
            Files.delete(file.getParent());
        }
    }

    /// @param mayUseKeys false if anonymous requests for keys would be denied, and audited
    private void run(Future<?> caughtUp, BooleanSupplier mayUseKeys)
            throws IOException, Http2Exception, InterruptedException {
        socket.configureBlocking(false);
        out.writeBytes(Http2CodecUtil.connectionPrefaceBuf());
        frame(Http2FrameTypes.SETTINGS, new Http2Flags(), 0, Unpooled.EMPTY_BUFFER);
        var more = Unpooled.copyInt(1 << 30);
        frame(Http2FrameTypes.WINDOW_UPDATE, new Http2Flags(), 0, more);
        for (var round = 0; round < ROUNDS && !caughtUp.isDone(); round++) {
            checkHealth();
        }
        while (!caughtUp.isDone()) {
            exchange();
        }
        for (var round = 0; round < ROUNDS; round++) {
            if (mayUseKeys.getAsBoolean()) {
                useKeys(round == 0);
            } else {
                checkHealth();
            }
        }
    }

    private void checkHealth() throws IOException, Http2Exception, InterruptedException {
        call(HealthGrpc.getCheckMethod(), HealthCheckRequest.getDefaultInstance());
        exchange();
    }

    private void useKeys(boolean isFirst) throws IOException, Http2Exception, InterruptedException {
        if (isFirst) {
            call(WatchGrpc.getWatchMethod(), WATCH_ALL);
        }
        call(KVGrpc.getRangeMethod(), GET);
        call(KVGrpc.getTxnMethod(), FAILING_UPDATE);
        exchange();
    }

    private <Q extends MessageLite> void call(MethodDescriptor<Q, ?> method, Q request)
            throws Http2Exception {
        stream += 2;
        var headers =
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("http")
                        .authority("localhost")
                        .path("/" + method.getFullMethodName())
                        .add("content-type", "application/grpc")
                        .add("te", "trailers")
                        .add("grpc-timeout", "5S");
        var block = Unpooled.buffer();
        hpack.encodeHeaders(stream, headers, block);
        frame(Http2FrameTypes.HEADERS, new Http2Flags().endOfHeaders(true), stream, block);
        var message = Unpooled.buffer().writeByte(0).writeInt(request.getSerializedSize());
        var flags = new Http2Flags().endOfStream(method.getType().clientSendsOneMessage());
        frame(Http2FrameTypes.DATA, flags, stream, message.writeBytes(request.toByteArray()));
    }

    private void frame(byte type, Http2Flags flags, int id, ByteBuf payload) {
        Http2CodecUtil.writeFrameHeader(out, payload.readableBytes(), type, flags, id);
        out.writeBytes(payload);
    }

    private void exchange() throws IOException, InterruptedException {
        out.skipBytes(socket.write(out.nioBuffer()));
        if (stopped.await(PAUSE_MILLIS, MILLISECONDS) || socket.read(in.clear()) < 0) {
            throw new IOException("the member has stopped, or has closed the connection");
        }
    }
}
