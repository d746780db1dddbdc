package io.balsa.server.port;

import static io.balsa.server.port.PortFixture.echo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.net.http.HttpResponse.BodyHandlers.discarding;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;

import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Clients that together send or request more than the memory budgets allow.
class MemoryLimitsIT {
    private static final int MIB = 1 << 20;
    private static final String SMALL =
            "POST / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 5\r\n\r\nsmall";

    @RegisterExtension final PortFixture fixture = new PortFixture();

    /// An owner's share of ten mebibytes holds three large requests.
    @Test
    void slowsLargeBodiesOverTheBudgetAndServesSmallOnes() throws Exception {
        var port = port(echo(), 10 * MIB);
        var first = allButTheEnd(port);
        allButTheEnd(port);
        allButTheEnd(port);

        var fourth = fixture.http().sendAsync(post(port), BodyHandlers.ofString());
        fixture.awaitShortage(Account.REQUESTS);
        assertThat(fixture.exchange(port, SMALL)).startsWith("HTTP/1.1 200 ").endsWith("small");
        assertThat(fourth).isNotDone();

        first.close();
        assertThat(fourth.get(60, TimeUnit.SECONDS).body()).hasSize(MIB);
    }

    @ParameterizedTest
    @EnumSource
    void servesABurstOfLargeBodies(HttpClient.Version version) throws Exception {
        var port = port(_ -> completedStage(HttpResponse.text(200, "")), 16 * MIB);
        var client = fixture.keep(HttpClient.newBuilder().version(version).build());
        client.send(HttpRequest.newBuilder(PortFixture.uri(port, "/")).build(), discarding());
        var others = new Classification("others", true, Classification.Reserve.NONE);
        var held = fixture.ledger.newPayer(others).budget(Account.REQUESTS).reservation();
        assertThat(held.add(5 * MIB)).isTrue();

        var calls =
                Stream.generate(() -> client.sendAsync(post(port), discarding()))
                        .limit(16)
                        .toList();

        assertThat(calls).allMatch(call -> call.join().statusCode() == 200);
    }

    private static HttpRequest post(ClientPort port) {
        return HttpRequest.newBuilder(PortFixture.uri(port, "/"))
                .POST(BodyPublishers.ofString("x".repeat(MIB)))
                .build();
    }

    /// Each of them is small, and together they would take the last byte.
    @Test
    void servesSmallRequestsWhileManySmallOnesNeverEnd() throws Exception {
        var port = port(echo(), 2 * MIB);
        for (var bytes : new int[] {60_000, 6_000, 600, 1}) {
            for (var i = 0; i < 20; i++) {
                fixture.socket(port).getOutputStream().write(head(bytes).getBytes(ISO_8859_1));
            }
        }
        var frames = Http2Frames.begin(fixture.socket(port).getOutputStream());
        for (var stream = 1; stream < 600; stream += 2) {
            frames.call(stream, "/" + EchoService.ONCE.getFullMethodName());
        }

        for (var i = 0; i < 20; i++) {
            assertThat(fixture.exchange(port, SMALL)).startsWith("HTTP/1.1 200 ");
        }
    }

    /// Headers that have arrived stay in memory until the last one comes.
    @Test
    void countsHeadsThatNeverEnd() throws Exception {
        var port = port(echo(), 2 * MIB);
        var start = "GET / HTTP/1.1\r\nHost: x\r\nX: " + "x".repeat(15_000) + "\r\n";
        var sockets = new ArrayList<Socket>();
        for (var i = 0; i < 80; i++) {
            sockets.add(fixture.socket(port));
            sockets.getLast().getOutputStream().write(start.getBytes(ISO_8859_1));
        }

        assertThat(PortFixture.firstResponse(sockets))
                .startsWith("HTTP/1.1 503 ")
                .contains("the requests in progress");
        assertThat(fixture.exchange(port, SMALL)).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void countsBodiesInChunksAsTheyCome() throws Exception {
        var port = port(echo(), 2 * MIB);
        var start = "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n";

        var reply = fixture.exchange(port, start + "d0000\r\n" + "x".repeat(0xd0000));

        assertThat(reply).startsWith("HTTP/1.1 413 ").contains("a single request");
    }

    @Test
    void rejectsLargeResponsesWhileOthersWaitToBeReadAndSendsSmallOnes() throws Exception {
        HttpHandler handler =
                request -> {
                    var bytes = request.target().path().equals("/large") ? 32 * MIB : 5;
                    return completedStage(
                            HttpResponse.of(200, "text/plain", ByteBuffer.allocate(bytes)));
                };
        var port = port(handler, 64 * MIB);
        var large = "GET /large HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
        var idle = fixture.socket(port);
        idle.getOutputStream().write(large.getBytes(ISO_8859_1));
        assertThat(idle.getInputStream().read()).isEqualTo('H');

        assertThat(fixture.exchange(port, large))
                .startsWith("HTTP/1.1 503 ")
                .contains("the unread responses");
        assertThat(fixture.exchange(port, SMALL)).startsWith("HTTP/1.1 200 ");

        idle.getInputStream().readAllBytes();
        assertThat(fixture.exchange(port, large)).startsWith("HTTP/1.1 200 ");
    }

    /// They all arrive in one read, while the first waits for its response.
    @Test
    void rejectsPipelinedRequestsOverTheBudgetInOrder() throws Exception {
        var first = new CompletableFuture<HttpResponse>();
        HttpHandler handler =
                request ->
                        request.target().path().equals("/first")
                                ? first
                                : completedStage(HttpResponse.text(200, ""));
        var limits = ClientPortLimits.defaults();
        var ledger = new Ledger(2 * MIB);
        var shared = ClientConnection.Port.of(PortFixture.BY_ADDRESS, limits, ledger);
        var channel = PortFixture.embedded(handler, limits, shared);
        var ahead = "GET /next HTTP/1.1\r\nHost: x\r\n\r\n".repeat(3_000);

        channel.writeInbound(
                Unpooled.copiedBuffer("GET /first HTTP/1.1\r\nHost: x\r\n\r\n" + ahead, UTF_8));
        assertThat(ledger.used(Account.REQUESTS)).isBetween(MIB / 2L, (long) MIB);
        first.complete(HttpResponse.text(200, "first"));
        for (var i = 0; i < 3_000; i++) {
            channel.advanceTimeBy(4, TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }

        assertThat(replies(channel)).startsWith("HTTP/1.1 200 ").contains("HTTP/1.1 503 ");
        assertThat(ledger.used(Account.REQUESTS)).isZero();
    }

    private static String replies(EmbeddedChannel channel) {
        var replies = new StringBuilder();
        for (ByteBuf sent = channel.readOutbound(); sent != null; sent = channel.readOutbound()) {
            replies.append(sent.toString(UTF_8));
            sent.release();
        }
        return replies.toString();
    }

    @Test
    void countsCompressedMessagesAsLargeAsTheyAre() throws Exception {
        var channel = fixture.grpc(port(echo(), 2 * MIB));
        var packed = CallOptions.DEFAULT.withCompression("gzip");
        var text = "x".repeat(MIB - 1);

        assertThatThrownBy(() ->
                        ClientCalls.blockingUnaryCall(channel, EchoService.ONCE, packed, text))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED")
                .hasMessageContaining("the requests in progress");
        assertThat(EchoService.say(channel, "small")).isEqualTo("small");
    }

    /// A connection's share of eight mebibytes holds two large requests.
    @Test
    void keepsTheReservationOfACancelledCallUntilItsServiceIsDone() throws Exception {
        var turn = new CompletableFuture<Void>();
        var channel = fixture.grpc(port(new EchoService(turn), 8 * MIB));
        var text = "x".repeat(MIB);
        var calls = say(channel, text, 2);
        await("the service has them", () -> turn.getNumberOfDependents() == 2);

        calls.forEach(call -> call.cancel(true));
        await("the port knows", () -> fixture.calls.cancelled() == 2);
        var next = say(channel, text, 1).getFirst();

        fixture.awaitShortage(Account.REQUESTS);
        assertThat(turn.getNumberOfDependents()).isEqualTo(2);
        turn.complete(null);
        assertThat(next.get(60, TimeUnit.SECONDS)).isEqualTo(text);
    }

    /// A connection's share of 64 mebibytes holds twenty large requests.
    @Test
    void slowsABurstOfLargeRequestsAndMeanwhileServesOthers() throws Exception {
        var turn = new CompletableFuture<Void>();
        var port = port(new EchoService(turn), 64 * MIB);
        var greedy = fixture.grpc(port);
        var text = "x".repeat(MIB);
        var calls = new ArrayList<>(say(greedy, text, 32));
        await("the service has some", () -> turn.getNumberOfDependents() == 20);
        fixture.awaitShortage(Account.REQUESTS);

        calls.addAll(say(greedy, "small", 1));
        calls.addAll(say(fixture.grpc(port), text, 1));
        await("the service has the others", () -> turn.getNumberOfDependents() == 22);

        turn.complete(null);
        assertThat(Futures.allAsList(calls).get(60, TimeUnit.SECONDS)).hasSize(34);
    }

    /// Other clients may have used up everything.
    @Test
    void alwaysServesSmallRequestsOnEachConnection() throws Exception {
        var port = port(echo(), 0);

        assertThat(fixture.exchange(port, SMALL)).startsWith("HTTP/1.1 200 ");
        assertThat(EchoService.say(fixture.grpc(port), "small")).isEqualTo("small");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void servesMoreCallsAtOnceThanFitTheMemory(int connections) throws Exception {
        var turn = new CompletableFuture<Boolean>();
        var port = port(new EchoService(turn), 2 * MIB);
        var calls = new ArrayList<Future<String>>();
        for (var i = 0; i < connections; i++) {
            var channel = fixture.grpc(port);
            for (var call = 0; call < 1_000 / connections; call++) {
                calls.add(
                        ClientCalls.futureUnaryCall(
                                channel.newCall(EchoService.ONCE, CallOptions.DEFAULT), "a"));
            }
        }
        await(
                "the member holds all that it will",
                () ->
                        connections == 1
                                ? fixture.calls.method(EchoService.ONCE).orElseThrow().started()
                                        == 100
                                : fixture.ledger.shortages(Account.REQUESTS) > 0);

        turn.complete(true);

        for (var call : calls) {
            assertThat(call.get(60, TimeUnit.SECONDS)).isEqualTo("a");
        }
    }

    @Test
    void rejectsARequestThatCanNeverFitAtOnce() throws Exception {
        var channel = fixture.grpc(port(echo(), 2 * MIB));

        assertThatThrownBy(() -> EchoService.say(channel, "x".repeat(MIB)))
                .hasMessageStartingWith("INVALID_ARGUMENT: request is too large");
    }

    @Test
    void aConnectionMayHaveAsManyStreamsAsFitTheMemory() throws Exception {
        var service = new EchoService();
        var channel = fixture.grpc(port(service, 64 * MIB));

        for (var i = 0; i < 5_000; i++) {
            var call = channel.newCall(EchoService.NEVER, CallOptions.DEFAULT);
            var _ = ClientCalls.futureUnaryCall(call, "");
        }

        await("all wait", () -> service.forgotten.get() == 5_000);
        assertThat(EchoService.say(channel, "small")).isEqualTo("small");
    }

    @Test
    void anAnnouncedBodyTakesNoMemory() {
        var limits = ClientPortLimits.defaults();
        var shared = ClientConnection.Port.of(PortFixture.BY_ADDRESS, limits, fixture.ledger);
        var channel = PortFixture.embedded(echo(), limits, shared);

        channel.writeInbound(Unpooled.copiedBuffer(head(MIB) + "x", UTF_8));

        assertThat(fixture.ledger.used(Account.REQUESTS)).isBetween(1L, 2_000L);
    }

    /// Each message is tiny, and waits in a buffer of its own.
    @Test
    void endsAStreamWhoseClientReadsNoneOfManySmallResponses() throws Exception {
        var service = new EchoService();
        var channel = fixture.grpc(port(service, MIB), 1);
        var call = channel.newCall(EchoService.FOREVER, CallOptions.DEFAULT);
        var replies = new AtomicInteger();
        var end = new CompletableFuture<Status>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(String reply) {
                        replies.incrementAndGet();
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                new Metadata());
        for (var i = 0; i < 2_000; i++) {
            call.sendMessage("x");
        }
        await("the port aborts the stream", () -> service.aborted.get() == 1);
        assertThat(EchoService.say(channel, "small")).isEqualTo("small");

        call.request(2_000);

        assertThat(end.get(60, TimeUnit.SECONDS))
                .asString()
                .contains("UNAVAILABLE", "the unread responses");
        assertThat(replies).hasValueLessThan(1_600);
    }

    private static List<ListenableFuture<String>> say(Channel channel, String text, int times) {
        return Stream.generate(() -> channel.newCall(EchoService.ONCE, CallOptions.DEFAULT))
                .limit(times)
                .map(call -> ClientCalls.futureUnaryCall(call, text))
                .toList();
    }

    static void await(String what, BooleanSupplier condition) {
        var deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(deadline);
            LockSupport.parkNanos(1_000_000);
        }
    }

    /// Ten times the budget.
    @Test
    void aStreamMaySendWithoutEndOneMessageAfterTheOther() throws Exception {
        var channel = fixture.grpc(port(echo(), 2 * MIB));
        var replies = new LinkedBlockingQueue<String>();
        var end = new CompletableFuture<Void>();
        var stream =
                ClientCalls.asyncBidiStreamingCall(
                        channel.newCall(EchoService.FOREVER, CallOptions.DEFAULT),
                        new StreamObserver<String>() {
                            @Override
                            public void onNext(String reply) {
                                replies.add(reply);
                            }

                            @Override
                            public void onError(Throwable failure) {
                                end.completeExceptionally(failure);
                                replies.add("");
                            }

                            @Override
                            public void onCompleted() {
                                end.complete(null);
                            }
                        });
        var text = "x".repeat(MIB / 4);
        for (var i = 0; i < 40; i++) {
            stream.onNext(text);
            assertThat(replies.poll(60, TimeUnit.SECONDS)).isEqualTo(text);
        }
        stream.onCompleted();
        assertThat(end.get(60, TimeUnit.SECONDS)).isNull();
    }

    /// Together they sent four times the budget.
    @Test
    void keepsOnlyWhatTheServicesOfWaitingCallsNeed() throws Exception {
        var service = new EchoService();
        var channel = fixture.grpc(port(service, 8 * MIB));
        var text = "x".repeat(MIB / 4);
        for (var i = 1; i <= 64; i++) {
            var call = channel.newCall(EchoService.NEVER, CallOptions.DEFAULT);
            var _ = ClientCalls.futureUnaryCall(call, text);
            var count = i;
            await("call " + i + " waits", () -> service.forgotten.get() == count);
        }

        assertThat(EchoService.say(channel, text)).isEqualTo(text);
    }

    /// Half of the memory fits 128 of them, and a connection may have 94.
    @Test
    void servesShortCallsWhileThereAreTooManyThatStayOpen() throws Exception {
        var port = port(echo(), MIB);
        var channel = fixture.grpc(port);
        var calls = new ArrayList<ListenableFuture<String>>();

        for (var i = 0; i < 200; i++) {
            var call = channel.newCall(EchoService.NEVER, CallOptions.DEFAULT);
            calls.add(ClientCalls.futureUnaryCall(call, ""));
        }

        await("too many were rejected", () -> done(calls) >= 200 - 94);
        assertThat(EchoService.say(channel, "small")).isEqualTo("small");
        assertThat(done(calls)).isEqualTo(200 - 94);
        assertThat(fixture.exchange(port, SMALL)).startsWith("HTTP/1.1 200 ");
    }

    /// More connections do not get an owner more than its share, which is 109 of them.
    @Test
    void limitsTheCallsThatStayOpenAcrossTheConnectionsOfAnOwner() throws Exception {
        var port = port(echo(), MIB);
        var channels = Stream.generate(() -> fixture.grpc(port)).limit(15).toList();
        var calls = new ArrayList<ListenableFuture<String>>();

        for (var i = 0; i < 150; i++) {
            var call = channels.get(i % 15).newCall(EchoService.NEVER, CallOptions.DEFAULT);
            calls.add(ClientCalls.futureUnaryCall(call, ""));
        }

        await(
                "each waits or was rejected",
                () -> done(calls) + fixture.ledger.used(Account.STREAMS) / 4_096 == 150);
        assertThat(150 - done(calls)).isBetween(100L, 109L);
    }

    private static long done(List<ListenableFuture<String>> calls) {
        return calls.stream().filter(ListenableFuture::isDone).count();
    }

    @Test
    void keepsOnlyWhatAWaitingHttpRequestNeeds() throws Exception {
        var waiting = new AtomicInteger();
        HttpHandler handler =
                request -> {
                    if (request.body().remaining() < 10) {
                        return completedStage(HttpResponse.text(200, "small"));
                    }
                    assertThat(request.connection().memory().stayOpen(0)).isTrue();
                    waiting.incrementAndGet();
                    return new CompletableFuture<>();
                };
        var port = port(handler, 2 * MIB);
        for (var i = 1; i <= 20; i++) {
            var request = head(MIB / 4) + "x".repeat(MIB / 4);
            fixture.socket(port).getOutputStream().write(request.getBytes(ISO_8859_1));
            var count = i;
            await("request " + i + " waits", () -> waiting.get() == count);
        }

        assertThat(fixture.exchange(port, SMALL)).startsWith("HTTP/1.1 200 ");
    }

    private Socket allButTheEnd(ClientPort port) throws IOException {
        var before = fixture.ledger.used(Account.REQUESTS);
        var socket = fixture.socket(port);
        socket.getOutputStream().write((head(MIB) + "x".repeat(MIB - 1)).getBytes(ISO_8859_1));
        await("it has arrived", () -> fixture.ledger.used(Account.REQUESTS) > before + MIB);
        return socket;
    }

    private static String head(int bodyBytes) {
        return "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n".formatted(bodyBytes);
    }

    private ClientPort port(HttpHandler handler, long bytes) throws IOException {
        return fixture.withMemory(bytes).port(handler);
    }

    private ClientPort port(EchoService service, long bytes) throws IOException {
        return fixture.withMemory(bytes).port(service, echo(), ClientPortLimits.defaults());
    }
}
