package io.balsa.server.port;

import static io.balsa.server.port.MemoryLimitsIT.await;
import static io.balsa.server.port.PortFixture.echo;
import static io.grpc.Status.Code.RESOURCE_EXHAUSTED;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.netty.buffer.Unpooled;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/// One client takes all that it can, and another from the same address is still served. The empty
/// token means an unauthenticated client.
class FairSharingIT {
    private static final int MIB = 1 << 20;

    @RegisterExtension final PortFixture fixture = new PortFixture();

    @ParameterizedTest
    @ValueSource(strings = {"", "mallory"})
    void silentStreamsLeaveCapacityForOtherOwnersAndForRenewals(String attacker) throws Exception {
        var port = port(echo(), 4 * MIB);

        assertThat(openStreams(port, attacker, EchoService.FOREVER)).isEqualTo(RESOURCE_EXHAUSTED);
        assertThat(stream(grpc(port, attacker), EchoService.RENEW, "a")).isEqualTo("OK a");
        assertThat(stream(grpc(port, "alice"), EchoService.FOREVER, "a")).isEqualTo("OK a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mallory"})
    void silentRenewalsLeaveCapacityForThoseOfOtherOwners(String attacker) throws Exception {
        var port = port(echo(), 4 * MIB);

        assertThat(openStreams(port, attacker, EchoService.RENEW)).isEqualTo(RESOURCE_EXHAUSTED);
        assertThat(stream(grpc(port, "alice"), EchoService.RENEW, "a")).isEqualTo("OK a");
    }

    @Test
    void unreadHttpResponsesLeaveCapacityForOtherOwners() throws Exception {
        HttpHandler large =
                _ -> completedStage(HttpResponse.of(200, "a/b", ByteBuffer.allocate(8 * MIB)));
        var port = port(large, 80 * MIB);
        var statuses = new ArrayList<String>();
        for (var i = 0; i < 12; i++) {
            statuses.add(status(send(port, head("GET /", "mallory", 0))));
        }

        assertThat(statuses).startsWith("200").endsWith("503");
        assertThat(status(send(port, head("GET /", "alice", 0)))).isEqualTo("200");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unreadGrpcResponsesLeaveCapacityForOtherOwners(boolean inBatches) throws Exception {
        var method = inBatches ? EchoService.BATCHES : EchoService.FOREVER;
        var port = port(echo(), 4 * MIB);
        var deaf = withToken(fixture.grpc(port, 1), "mallory");
        var text = "x".repeat(100_000);
        var first = new CompletableFuture<Status.Code>();
        while (fixture.ledger.shortages(Account.RESPONSES) == 0) {
            var held = fixture.ledger.used(Account.RESPONSES);
            var call = deaf.newCall(method, CallOptions.DEFAULT);
            call.start(ending(first), new Metadata());
            call.sendMessage(text);
            await(
                    "its response is held or refused",
                    () ->
                            fixture.ledger.used(Account.RESPONSES) > held
                                    || fixture.ledger.shortages(Account.RESPONSES) > 0);
        }

        assertThat(first.get(60, SECONDS)).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(stream(grpc(port, "alice"), method, text + text)).startsWith("OK x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mallory"})
    void requestsThatNeverEndLeaveCapacityForOtherOwnersAndForProbes(String attacker)
            throws Exception {
        var port = port(echo(), 8 * MIB);
        var sockets = new ArrayList<Socket>();
        for (var bytes : new int[] {300_000, 30_000, 3_000}) {
            for (var i = 0; i < 30; i++) {
                sockets.add(send(port, head("POST /", attacker, bytes) + "x".repeat(bytes - 1)));
            }
        }

        assertThat(PortFixture.firstResponse(sockets)).startsWith("HTTP/1.1 503 ");
        assertThat(status(send(port, head("GET /", attacker, 0)))).isEqualTo("200");
        assertThat(EchoService.say(grpc(port, "alice"), "x".repeat(200_000))).hasSize(200_000);
    }

    /// An incomplete frame pins the buffer in which it arrived.
    @ParameterizedTest
    @ValueSource(strings = {"", "mallory"})
    void pinnedBuffersCloseOnlyTheConnectionsOfTheirOwner(String attacker) throws Exception {
        var rejections = new AtomicInteger();
        var port = port(counting(rejections), 8 * MIB);
        var alice = grpc(port, "alice");
        for (var connection = 0; connection < 600; connection++) {
            pinBuffer(port, attacker);
        }
        await("some were closed", () -> rejections.get() > 0);

        assertThat(EchoService.say(alice, "x".repeat(400_000))).hasSize(400_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mallory"})
    void aClientWithAllConnectionsNeitherBlocksNorDisplacesAnother(String attacker)
            throws Exception {
        var limits = ClientPortLimits.defaults().withConnectionsMax(16);
        var port = fixture.portByToken(new EchoService(), echo(), limits);
        var request = head("GET /", "alice", 0);
        var sockets = new ArrayList<Socket>();
        for (var round = 0; round < 3; round++) {
            for (var i = 0; i < 20; i++) {
                assertThat(status(send(port, head("GET /", attacker, 0)))).isEqualTo("200");
            }
            sockets.add(send(port, request));
            assertThat(status(sockets.getLast())).isEqualTo("200");
        }

        for (var socket : sockets) {
            var last = "GET /again HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(last.getBytes(ISO_8859_1));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(ISO_8859_1)
                    .endsWith("/again");
        }
    }

    @Test
    void servesPipelinedRequestsAFewAtATime() {
        var served = new AtomicInteger();
        HttpHandler handler =
                _ -> completedStage(HttpResponse.text(200, "" + served.incrementAndGet()));
        var limits = ClientPortLimits.defaults();
        var shared = ClientConnection.Port.of(PortFixture.BY_TOKEN, limits, fixture.ledger);
        var channel = PortFixture.embedded(handler, limits, shared);

        channel.writeInbound(Unpooled.copiedBuffer(head("GET /", "a", 0).repeat(500), ISO_8859_1));
        assertThat(served).hasValueLessThan(50);

        for (var i = 0; i < 500; i++) {
            channel.advanceTimeBy(4, MILLISECONDS);
            channel.runPendingTasks();
        }
        assertThat(served).hasValue(500);
        channel.finishAndReleaseAll();
    }

    @Test
    void sendsNoBatchAfterOneThatWasDropped() throws Exception {
        var channel = grpc(port(echo(), MIB), "alice");
        var alice = new Classification("alice", true, Reserve.NONE);
        var held = fixture.ledger.newPayer(alice).budget(Account.RESPONSES).reservation();
        assertThat(held.add(670_000)).isTrue();

        assertThat(stream(channel, EchoService.BATCHES, "x".repeat(70_000), "later"))
                .isEqualTo("UNAVAILABLE ");
        held.shrink(670_000); // The ledger forgets an owner once no budget refers to it.
    }

    private static HttpHandler counting(AtomicInteger rejections) {
        return new HttpHandler() {
            @Override
            public CompletionStage<HttpResponse> handle(HttpRequest request) {
                return echo().handle(request);
            }

            @Override
            public HttpResponse rejected(HttpResponse response) {
                rejections.incrementAndGet();
                return response;
            }
        };
    }

    private void pinBuffer(ClientPort port, String token) throws IOException {
        var socket = fixture.socket(port);
        var frames = Http2Frames.begin(socket.getOutputStream());
        frames.call(1, "/" + EchoService.ONCE.getFullMethodName(), token);
        socket.getOutputStream()
                .write(
                        Arrays.copyOf(
                                Http2Frames.of(Http2Frames.DATA, 0, 1, new byte[16_000]), 15_000));
    }

    /// Opens five connections with more idle streams than the budget allows, and returns the status
    /// of the first that ends.
    private Status.Code openStreams(
            ClientPort port, String token, MethodDescriptor<String, String> method)
            throws Exception {
        var first = new CompletableFuture<Status.Code>();
        for (var connection = 0; connection < 5; connection++) {
            var channel = grpc(port, token);
            for (var i = 0; i < 130; i++) {
                channel.newCall(method, CallOptions.DEFAULT).start(ending(first), new Metadata());
            }
        }
        await(
                "all have arrived",
                () ->
                        fixture.calls.methods().stream().mapToLong(CallCounts.Method::started).sum()
                                == 650);
        return first.get(60, SECONDS);
    }

    private static ClientCall.Listener<String> ending(CompletableFuture<Status.Code> end) {
        return new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
                end.complete(status.getCode());
            }
        };
    }

    /// Sends messages on a new stream. Returns its status code and the responses.
    private static String stream(
            Channel channel, MethodDescriptor<String, String> method, String... messages)
            throws Exception {
        var call = channel.newCall(method, CallOptions.DEFAULT);
        var result = new CompletableFuture<String>();
        var responses = new StringBuilder();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(String response) {
                        responses.append(response);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        result.complete(status.getCode() + " " + responses);
                    }
                },
                new Metadata());
        call.request(messages.length);
        List.of(messages).forEach(call::sendMessage);
        call.halfClose();
        return result.get(60, SECONDS);
    }

    private Channel grpc(ClientPort port, String token) {
        return withToken(fixture.grpc(port), token);
    }

    private static Channel withToken(Channel channel, String token) {
        var headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static String head(String endpoint, String token, int bodyBytes) {
        return endpoint
                + " HTTP/1.1\r\nHost: x\r\n"
                + (token.isEmpty() ? "" : "Authorization: Bearer %s\r\n".formatted(token))
                + "Content-Length: %d\r\n\r\n".formatted(bodyBytes);
    }

    private Socket send(ClientPort port, String request) throws IOException {
        var socket = fixture.socket(port);
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), ISO_8859_1).substring(9);
    }

    private ClientPort port(HttpHandler handler, long bytes) throws IOException {
        var limits = ClientPortLimits.defaults();
        return fixture.withMemory(bytes).portByToken(new EchoService(), handler, limits);
    }
}
