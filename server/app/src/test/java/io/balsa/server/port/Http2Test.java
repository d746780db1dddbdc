package io.balsa.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.grpc.GrpcServices;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http.HttpResponse.StreamedBody;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameReader;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPOutputStream;

/// One HTTP/2 connection without a socket, frame by frame.
@SuppressWarnings("FutureReturnValueIgnored") // Writes to an embedded channel.
class Http2Test {
    private static final int MIB = 1 << 20;

    private final EchoService service = new EchoService();
    private final List<ServerServiceDefinition> definitions =
            new ArrayList<>(List.of(service.bindService()));
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Http2FrameWriter writer = new DefaultHttp2FrameWriter();
    private final Http2FrameReader reader = new DefaultHttp2FrameReader();

    /// The client's side, whose outbound bytes are the port's input.
    private final EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());

    private final ChannelHandlerContext context = client.pipeline().firstContext();
    private final CallCounts calls = new CallCounts();

    private Ledger ledger = new Ledger(100 * MIB);
    private Runnable shed = () -> {};

    /// Whatever a test has left open, closing the connection releases it.
    @AfterEach
    void everyBudgetReturnsToZero() {
        channel.unsafe().close(channel.newPromise());
        channel.runPendingTasks();
        channel.finishAndReleaseAll();
        assertThat(Account.values()).allSatisfy(it -> assertThat(ledger.used(it)).isZero());
    }

    @Test
    void servesHttpAndGrpcOnOneConnection() throws Exception {
        connect(PortFixture.echo(), MIB);

        request(1, "POST", "/kv/a", false);
        call(3, EchoService.FOREVER);
        data(3, message("hello"), true);
        data(1, "body".getBytes(UTF_8), true);

        assertThat(responses())
                .containsExactly(
                        "3 status 200",
                        "3 data hello",
                        "3 grpc-status 0 END",
                        "1 status 200",
                        "1 data body END");
    }

    @Test
    void writesTheSmallResponsesOfManyStreamsAsOneBuffer() throws Exception {
        connect(PortFixture.echo(), MIB);

        for (var stream = 1; stream < 20; stream += 2) {
            call(stream, EchoService.FOREVER);
            data(stream, message("hello"), true);
        }
        deliver();

        assertThat(channel.outboundMessages()).hasSize(1);
        assertThat(responses()).hasSize(30);
    }

    @Test
    void assemblesMessagesWhereverFramesSplitThem() throws Exception {
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.FOREVER);

        for (var next : concatenated(message("one"), message(""), message("three"))) {
            data(1, new byte[] {next}, false);
        }

        assertThat(responses())
                .containsExactly("1 status 200", "1 data one", "1 data", "1 data three");
    }

    @Test
    void anAnnouncedLengthTakesNoMemory() throws Exception {
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.ONCE);

        data(1, new byte[] {0, 0, 8, 0, 0, 'x'}, false);

        assertThat(responses()).isEmpty();
        assertThat(ledger.used(Account.REQUESTS)).isLessThan(5_000);
    }

    @Test
    void sendsNoMoreThanTheWindowOfAStreamAndKeepsTheOrder() throws Exception {
        connect(PortFixture.echo(), 13);
        call(1, EchoService.FOREVER);
        data(1, concatenated(message("one"), message("two")), true);

        assertThat(responses()).containsExactly("1 status 200", "1 data one", "1 data");

        writer.writeWindowUpdate(context, 1, 3, context.newPromise());
        assertThat(responses()).containsExactly("1 data two", "1 grpc-status 0 END");
    }

    @Test
    void sendsNoMoreThanTheWindowOfTheConnection() throws Exception {
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.FOREVER);

        for (var i = 0; i < 10; i++) {
            data(1, message("x".repeat(9_995)), false);
        }

        var sent =
                responses().stream()
                        .mapToLong(frame -> frame.chars().filter(c -> c == 'x').count());
        assertThat(sent.sum()).isEqualTo(Http2CodecUtil.DEFAULT_WINDOW_SIZE - 7 * 5);
    }

    @Test
    void resetsARejectedCallAndIgnoresWhatWasInFlight() throws Exception {
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.ONCE);
        data(1, new byte[] {0, 1, 0, 0, 0}, false);

        assertThat(responses()).containsExactly("1 grpc-status 3 END", "1 reset NO_ERROR");

        data(1, new byte[1_000], false);
        assertThat(responses()).isEmpty();
    }

    @Test
    void closesTheConnectionIfStreamIdsDoNotIncrease() throws Exception {
        connect(PortFixture.echo(), MIB);

        call(5, EchoService.ONCE);
        call(3, EchoService.ONCE);

        assertThat(responses()).last().asString().startsWith("go away").endsWith("old stream ID");
    }

    @Test
    void ignoresTheTrailersOfAStreamThatWasResetForAnError() throws Exception {
        connect(PortFixture.echo(), MIB);
        var headers = headers("POST", "/").add("content-length", "1");
        writer.writeHeaders(context, 1, headers, 0, false, context.newPromise());
        data(1, new byte[2], false);
        assertThat(responses()).containsExactly("1 reset PROTOCOL_ERROR");

        writer.writeHeaders(context, 1, new DefaultHttp2Headers(), 0, true, context.newPromise());

        assertThat(responses()).isEmpty();
    }

    @Test
    void failsARequestThatEndsWithinAMessage() throws Exception {
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.ONCE);

        data(1, new byte[] {0, 0, 0, 0, 2, 'x'}, true);

        assertThat(responses()).containsExactly("1 grpc-status 13 END");
    }

    @Test
    void inflatesACompressedMessageOnlyUpToTheLimit() throws Exception {
        connect(PortFixture.echo(), MIB);
        var headers = callHeaders(EchoService.FOREVER).add("grpc-encoding", "gzip");
        writer.writeHeaders(context, 1, headers, 0, false, context.newPromise());

        data(1, concatenated(compressed("small"), compressed("x".repeat(3 * MIB))), true);

        assertThat(responses())
                .containsExactly("1 status 200", "1 data small", "1 grpc-status 3 END");
    }

    @Test
    void limitsOnlyHealthAndReflectionToSmallMessages() throws Exception {
        var health = discarding("grpc.health.v1.Health");
        var reflection = discarding("grpc.reflection.v1.ServerReflection");
        var other = discarding("grpc.testing.TestService");
        connect(PortFixture.echo(), MIB);

        var stream = 1;
        for (var method : List.of(health, reflection, other)) {
            call(stream, method);
            data(stream, message("x".repeat(2_000)), false);
            stream += 2;
        }

        assertThat(responses())
                .map(frame -> frame.split(" ", 2)[0])
                .as("the streams that were rejected")
                .containsOnly("1", "3");
    }

    /// Adds a service with one method, which reads a message and never responds.
    private MethodDescriptor<String, String> discarding(String name) {
        var method = EchoService.FOREVER.toBuilder().setFullMethodName(name + "/Discard").build();
        var definition = ServerServiceDefinition.builder(name);
        definition.addMethod(
                method,
                (call, _) -> {
                    call.request(1);
                    return new ServerCall.Listener<>() {};
                });
        definitions.add(definition.build());
        return method;
    }

    @Test
    void failsACallAtItsDeadline() throws Exception {
        connect(PortFixture.echo(), MIB);
        var headers = callHeaders(EchoService.FOREVER).add("grpc-timeout", "0n");
        writer.writeHeaders(context, 1, headers, 0, false, context.newPromise());
        deliver();

        channel.advanceTimeBy(1, SECONDS);

        assertThat(responses()).containsExactly("1 grpc-status 4 END", "1 reset NO_ERROR");
    }

    /// Other clients may have used up everything.
    @Test
    void alwaysServesSmallRequestsOnEachConnection() throws Exception {
        ledger = new Ledger(0);
        connect(PortFixture.echo(), MIB);

        request(1, "GET", "/livez", true);
        assertThat(responses()).contains("1 status 200");
    }

    @Test
    void aCallThatIsResetWhileItWaitsForMemoryGetsNone() throws Exception {
        ledger = new Ledger(2 * MIB);
        var owner = new Classification("", true, Reserve.NONE);
        var taken = ledger.newPayer(owner).budget(Account.REQUESTS).reservation();
        assertThat(taken.add(600_000)).isTrue();
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.ONCE);
        data(1, Arrays.copyOf(message("x".repeat(500_000)), 10_000), false);
        assertThat(responses()).isEmpty();

        writer.writeRstStream(context, 1, Http2Error.CANCEL.code(), context.newPromise());
        assertThat(responses()).isEmpty();
        taken.release();

        assertThat(ledger.used(Account.REQUESTS)).isZero();
    }

    @Test
    void callsThatStayOpenDoNotCountAgainstTheLimitOfStreams() throws Exception {
        ledger = new Ledger(8 * MIB);
        connect(PortFixture.echo(), MIB);

        for (var stream = 1; stream < 60; stream += 2) {
            call(stream, EchoService.FOREVER);
        }
        assertThat(responses()).containsExactly("limit 126");

        for (var stream = 1; stream < 60; stream += 2) {
            writer.writeRstStream(context, stream, Http2Error.CANCEL.code(), context.newPromise());
        }
        assertThat(responses()).containsExactly("limit 100");
    }

    @Test
    void aCallWithoutMemoryIsToComeAgainOnceTheLimitOfStreamsReopens() throws Exception {
        ledger = new Ledger(0);
        connect(PortFixture.echo(), MIB);
        writer.writeSettingsAck(context, context.newPromise());

        call(1, EchoService.ONCE);
        call(3, EchoService.ONCE);
        assertThat(responses()).containsExactly("limit 0", "3 reset REFUSED_STREAM");
        channel.advanceTimeBy(1, SECONDS);
        assertThat(responses()).as("the client may not know yet").isEmpty();

        writer.writeSettingsAck(context, context.newPromise());
        data(1, message(""), false);
        writer.writeRstStream(context, 1, Http2Error.CANCEL.code(), context.newPromise());
        for (var limit : List.of(1, 2, 4)) {
            deliver();
            channel.advanceTimeBy(500, MILLISECONDS);
            assertThat(responses()).containsExactly("limit " + limit);
            writer.writeSettingsAck(context, context.newPromise());
        }
    }

    @Test
    void aCallOfTheBurstIsToComeAgainEvenIfItLacksMemoryAfterTheLimitHasReopened()
            throws Exception {
        ledger = new Ledger(2 * MIB);
        var owner = new Classification("", true, Reserve.NONE);
        var taken = new ArrayList<Reservation>();
        for (var connection = 0; connection < 5_000; connection++) {
            for (var account : List.of(Account.REQUESTS, Account.INPUT)) {
                taken.add(ledger.newPayer(owner).budget(account).reservation());
                var _ = taken.getLast().add(500);
            }
        }
        connect(PortFixture.echo(), MIB);
        writer.writeSettingsAck(context, context.newPromise());
        call(1, EchoService.ONCE);
        call(3, EchoService.ONCE);
        assertThat(responses()).containsExactly("limit 0", "3 reset REFUSED_STREAM");
        writer.writeSettingsAck(context, context.newPromise());
        deliver();
        channel.advanceTimeBy(500, MILLISECONDS);
        assertThat(responses()).containsExactly("limit 1");

        data(1, message("x".repeat(10_000)), false);

        assertThat(responses()).containsExactly("limit 0", "1 reset REFUSED_STREAM");

        writer.writeSettingsAck(context, context.newPromise());
        writer.writeSettingsAck(context, context.newPromise());
        deliver();
        channel.advanceTimeBy(500, MILLISECONDS);
        assertThat(responses()).containsExactly("limit 1");
        call(5, EchoService.ONCE);
        data(5, message("x".repeat(10_000)), false);

        assertThat(responses())
                .as("one at a time has not helped")
                .isNotEmpty()
                .doesNotContain("limit 0", "5 reset REFUSED_STREAM");
        taken.forEach(Reservation::release);
    }

    @Test
    void aClientThatAcknowledgesNoSettingsGetsOnlyAFew() throws Exception {
        ledger = new Ledger(8 * MIB);
        connect(PortFixture.echo(), MIB);
        var frames = new ArrayList<String>();

        for (var first = 1; first < 6_000; first += 60) {
            for (var stream = first; stream < first + 60; stream += 2) {
                call(stream, EchoService.FOREVER);
            }
            frames.addAll(responses());
            for (var stream = first; stream < first + 60; stream += 2) {
                writer.writeRstStream(
                        context, stream, Http2Error.CANCEL.code(), context.newPromise());
            }
        }

        assertThat(frames).hasSize(31);
    }

    @ParameterizedTest
    @ValueSource(ints = {5_000, 100_000})
    void aCallInTheAllowanceOfItsConnectionCanWaitForItsMessage(int bytes) throws Exception {
        ledger = new Ledger(2 * MIB);
        var owner = new Classification("", true, Reserve.NONE);
        var taken = new ArrayList<Reservation>();
        for (var connection = 0; connection < 100; connection++) {
            var budget = ledger.newPayer(owner).budget(Account.REQUESTS);
            do {
                taken.add(budget.reservation());
            } while (taken.getLast().add(100));
        }
        connect(PortFixture.echo(), MIB);

        call(1, EchoService.ONCE);
        data(1, Arrays.copyOf(message("x".repeat(bytes)), Math.min(bytes, 10_000)), false);
        assertThat(responses()).isEmpty();

        taken.forEach(Reservation::end);
        assertThat(responses()).isEmpty();
        assertThat(ledger.used(Account.REQUESTS)).isEqualTo(bytes);
    }

    @Test
    void streamsABodyUntilTheClientResetsTheStream() throws Exception {
        var output = new AtomicReference<StreamedBody.Output>();
        var lost = new AtomicReference<CompletableFuture<Void>>();
        var body =
                new StreamedBody() {
                    @Override
                    public void begin(Output opened) {
                        output.set(opened);
                    }

                    @Override
                    public void onWritable() {}
                };
        connect(
                request -> {
                    lost.set(request.connection().lost());
                    return completedStage(HttpResponse.streamed(200, "text/plain", body));
                },
                MIB);
        request(1, "GET", "/watch", true);
        deliver();

        output.get().write(UTF_8.encode("event"));
        assertThat(responses()).containsExactly("1 status 200", "1 data event");
        assertThat(lost.get()).isNotDone();

        writer.writeRstStream(context, 1, Http2Error.CANCEL.code(), context.newPromise());
        deliver();
        assertThat(lost.get()).isDone();
    }

    @Test
    void hidesAHandlersFailureBehind500() throws Exception {
        connect(_ -> completedStage(HttpResponse.text(200, "").with("bad\nname", "")), MIB);

        request(1, "GET", "/", true);

        assertThat(responses()).first().isEqualTo("1 status 500");
    }

    @Test
    void drainingServesTheCallsThatWereInFlight() throws Exception {
        connect(PortFixture.echo(), MIB);

        channel.pipeline().fireUserEventTriggered(new ClientConnection.Drain());
        call(1, EchoService.FOREVER);
        writer.writePing(context, true, 2, context.newPromise());

        assertThat(responses())
                .containsExactly("go away after " + Integer.MAX_VALUE, "go away after 1");
        assertThat(channel.isOpen()).isTrue();

        data(1, message("last"), true);
        assertThat(responses()).contains("1 data last", "1 grpc-status 0 END");
        assertThat(channel.isOpen()).isFalse();
    }

    /// gRPC repeats a call on another connection if it is told that it was not processed.
    @Test
    void sheddingTurnsAwayNewCallsAndServesThoseInFlight() throws Exception {
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.FOREVER);

        var _ = responses();
        shed.run();
        call(3, EchoService.FOREVER);
        data(3, message("turned away"), true);
        data(1, message("served"), true);

        assertThat(responses())
                .contains("go away after 1", "1 data served")
                .noneMatch(line -> line.startsWith("3 "));
    }

    @Test
    void aClientMayPingTwiceASecondAndAfterEveryResponse() throws Exception {
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.FOREVER);

        for (var i = 0; i < 200; i++) {
            writer.writePing(context, false, i, context.newPromise());
            if (i < 100) {
                data(1, message(""), false);
            } else {
                channel.advanceTimeBy(500, MILLISECONDS);
            }
            deliver();
            assertThat(channel.config().isAutoRead()).isTrue();
        }

        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void slowsAFloodOfPings() throws Exception {
        connect(PortFixture.echo(), MIB);

        for (var i = 0; i < 100; i++) {
            writer.writePing(context, false, i, context.newPromise());
        }

        assertThat(responses()).isEmpty();
        assertThat(channel.isOpen()).isTrue();
        assertThat(channel.config().isAutoRead()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void chargesForAcknowledgementsThatTheClientDoesNotRead(boolean arePings) throws Exception {
        ledger = new Ledger(4 * MIB);
        connect(PortFixture.echo(), MIB);
        var unread = readNothing();

        for (var i = 0; i < 5_000 && channel.isOpen(); i++) {
            if (arePings) {
                writer.writePing(context, false, i, context.newPromise());
            } else {
                writer.writeSettings(context, new Http2Settings(), context.newPromise());
            }
            deliver();
            channel.advanceTimeBy(1, SECONDS);
        }

        assertThat(channel.isOpen()).isFalse();
        assertThat(unread).hasSizeBetween(100, 1_000);
    }

    @Test
    void chargesACallForItsHeaders() throws Exception {
        connect(PortFixture.echo(), MIB);
        var headers = callHeaders(EchoService.ONCE).add("large", "x".repeat(15_000));

        writer.writeHeaders(context, 1, headers, 0, false, context.newPromise());

        assertThat(responses()).isEmpty();
        assertThat(ledger.used(Account.REQUESTS)).isGreaterThan(15_000);
    }

    @Test
    void rejectsACompressedMessageOfCountlessEmptyMembers() throws Exception {
        connect(PortFixture.echo(), MIB);
        var member = Arrays.copyOfRange(compressed(""), 5, compressed("").length);
        var members = concatenated(Collections.nCopies(3_000, member).toArray(byte[][]::new));
        var headers = callHeaders(EchoService.FOREVER).add("grpc-encoding", "gzip");
        writer.writeHeaders(context, 1, headers, 0, false, context.newPromise());

        data(1, framed(1, members), true);

        assertThat(responses()).containsExactly("1 grpc-status 3 END");
    }

    @Test
    void deliversAWindowOfMessagesInSeveralTurns() throws Exception {
        connect(PortFixture.echo(), MIB);
        call(1, EchoService.BATCHES);
        data(1, concatenated(Collections.nCopies(1_000, message("")).toArray(byte[][]::new)), true);
        var turns = new ArrayList<Long>();

        channel.pipeline()
                .addLast(
                        new ChannelInboundHandlerAdapter() {
                            @Override
                            public void channelReadComplete(ChannelHandlerContext context) {
                                turns.add(
                                        calls.method(EchoService.BATCHES)
                                                .orElseThrow()
                                                .messagesReceived());
                            }
                        });

        assertThat(responses()).hasSize(1_002).endsWith("1 grpc-status 0 END");
        assertThat(turns.getFirst()).isLessThan(1_000);
    }

    @Test
    void disconnectsAClientThatReadsNoRejections() throws Exception {
        ledger = new Ledger(4 * MIB);
        connect(PortFixture.echo(), MIB);
        var unread = readNothing();

        for (var stream = 1; stream < 8_000 && channel.isOpen(); stream += 2) {
            var headers = callHeaders(EchoService.ONCE).path("/" + "x".repeat(2_000));
            writer.writeHeaders(context, stream, headers, 0, true, context.newPromise());
            deliver();
            channel.advanceTimeBy(1, SECONDS);
        }

        assertThat(channel.isOpen()).isFalse();
        assertThat(unread).hasSizeGreaterThan(10);
    }

    @Test
    void aMalformedRequestEndsOnlyItsOwnStream() throws Exception {
        connect(PortFixture.echo(), MIB);

        request(1, "HEAD", "/%zz", true);
        request(3, "GET", "/a".repeat(200), true);
        request(5, "GET", "/a b", true);
        request(7, "GET", "/a", true);

        assertThat(responses())
                .contains("1 status 400", "1 data END", "3 status 400")
                .contains("5 reset PROTOCOL_ERROR", "7 status 200");
    }

    /// Returns the writes from now on, which never complete.
    private List<ChannelPromise> readNothing() {
        var unread = new ArrayList<ChannelPromise>();
        channel.pipeline()
                .addFirst(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void write(
                                    ChannelHandlerContext context,
                                    Object bytes,
                                    ChannelPromise written) {
                                ((ByteBuf) bytes).release();
                                unread.add(written);
                            }
                        });
        return unread;
    }

    private void connect(HttpHandler handler, int windowBytes) throws Exception {
        var limits = ClientPortLimits.defaults();
        var shared =
                ClientConnection.Port.of(
                        (_, _) -> new Classification("", true, Reserve.NONE), limits, ledger);
        shed = () -> shared.isShedding().set(true);
        var handlers = new ClientPort.Handlers(List.of(service), handler);
        var listener = new ClientPort.Listener(channel.localAddress(), handlers, null, false);
        var services = new GrpcServices(definitions);
        channel.freezeTime();
        channel.pipeline().addLast(new ProtocolChoice(listener, services, shared, calls));
        client.write(Http2CodecUtil.connectionPrefaceBuf());
        var settings = new Http2Settings().initialWindowSize(windowBytes);
        writer.writeSettings(context, settings, context.newPromise());
        assertThat(responses()).isEmpty();
    }

    private void call(int stream, MethodDescriptor<?, ?> method) {
        writer.writeHeaders(context, stream, callHeaders(method), 0, false, context.newPromise());
    }

    private static Http2Headers callHeaders(MethodDescriptor<?, ?> method) {
        return headers("POST", "/" + method.getFullMethodName())
                .add("content-type", "application/grpc");
    }

    private void request(int stream, String method, String path, boolean isLast) {
        writer.writeHeaders(
                context, stream, headers(method, path), 0, isLast, context.newPromise());
    }

    private static Http2Headers headers(String method, String path) {
        return new DefaultHttp2Headers().method(method).scheme("http").authority("x").path(path);
    }

    private void data(int stream, byte[] bytes, boolean isLast) {
        writer.writeData(
                context, stream, Unpooled.wrappedBuffer(bytes), 0, isLast, context.newPromise());
    }

    private static byte[] message(String text) {
        return framed(0, text.getBytes(UTF_8));
    }

    private static byte[] compressed(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return framed(1, bytes.toByteArray());
    }

    private static byte[] framed(int flag, byte[] bytes) {
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) flag)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static byte[] concatenated(byte[]... parts) {
        return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(parts));
    }

    /// Passes all that the client has written to the port, in one read.
    private void deliver() {
        client.flush();
        if (channel.isOpen()) {
            channel.writeInbound(drained(client));
        }
        channel.runPendingTasks();
    }

    private static ByteBuf drained(EmbeddedChannel from) {
        var all = Unpooled.buffer();
        for (ByteBuf next = from.readOutbound(); next != null; next = from.readOutbound()) {
            all.writeBytes(next);
            next.release();
        }
        return all;
    }

    /// The frames since the last call. Data is shown without gRPC's prefixes.
    private List<String> responses() throws Http2Exception {
        deliver();
        var transcript = new Transcript();
        reader.readFrame(context, drained(channel), transcript);
        return transcript.frames;
    }

    private static final class Transcript extends Http2FrameAdapter {
        final List<String> frames = new ArrayList<>();

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int padding,
                boolean isLast) {
            var code = headers.get("grpc-status");
            add(id, code == null ? "status " + headers.status() : "grpc-status " + code, isLast);
        }

        @Override
        public int onDataRead(
                ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast) {
            add(id, ("data " + data.toString(UTF_8).replaceAll("[^a-z]", "")).strip(), isLast);
            return 0;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int id, long error) {
            add(id, "reset " + Http2Error.valueOf(error), false);
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) {
            if (settings.size() == 1) {
                frames.add("limit " + settings.maxConcurrentStreams());
            }
        }

        @Override
        public void onGoAwayRead(ChannelHandlerContext context, int last, long error, ByteBuf why) {
            frames.add("go away after " + last + why.toString(UTF_8));
        }

        private void add(int stream, String frame, boolean isLast) {
            frames.add(stream + " " + frame + (isLast ? " END" : ""));
        }
    }
}
