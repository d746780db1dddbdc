package io.balsa.server.port;

import static io.balsa.server.port.PortFixture.echo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.server.port.limit.ClientPortLimits.Timeouts;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

@Timeout(120)
class DrainIT {
    private static final long MINUTE = SECONDS.toNanos(60);
    private static final long DAY = 24 * 60 * MINUTE;
    private static final byte[] GET = "GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(ISO_8859_1);

    @RegisterExtension final PortFixture fixture = new PortFixture();

    @Test
    void drainsRequestsInProgressAndAcceptsNoMore() throws Exception {
        var requested = new CompletableFuture<Void>();
        var reply = new CompletableFuture<HttpResponse>();
        var port =
                fixture.port(request -> {
                    if (request.target().path().equals("/first")) {
                        return completedStage(HttpResponse.text(200, "!"));
                    }
                    requested.complete(null);
                    return reply;
                });

        try (var idle = fixture.socket(port);
                var busy = fixture.socket(port)) {
            var first = "GET /first HTTP/1.1\r\nHost: x\r\n\r\n";
            idle.getOutputStream().write(first.getBytes(ISO_8859_1));
            while (idle.getInputStream().read() != '!') {
                // It is connected, but no request is running.
            }
            idle.getOutputStream().write("G".getBytes(ISO_8859_1));
            busy.getOutputStream().write(GET);
            requested.join();

            var closing = new FutureTask<>(port::close, true);
            var closer = Thread.ofPlatform().start(closing);
            // It waits for the drain timeout once it has told every connection.
            while (closer.isAlive() && closer.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            assertThat(isClosed(idle)).isTrue();
            assertThatThrownBy(() ->
                            new Socket(
                                    PortFixture.address(port).getAddress(),
                                    PortFixture.address(port).getPort()))
                    .isInstanceOf(ConnectException.class);
            reply.complete(HttpResponse.text(200, "done"));

            assertThat(new String(busy.getInputStream().readAllBytes(), ISO_8859_1))
                    .startsWith("HTTP/1.1 200 ")
                    .contains("connection: close")
                    .endsWith("done");
            closing.get(60, SECONDS);
        }
    }

    @Test
    void disconnectsClientsAfterTheDrainTimeout() throws Exception {
        var quick = new Timeouts(MINUTE, MINUTE, MINUTE, MILLISECONDS.toNanos(100));
        var limits = ClientPortLimits.defaults().withTimeouts(quick);
        var requested = new CompletableFuture<Void>();
        var port =
                fixture.port(
                        _ -> {
                            requested.complete(null);
                            return new CompletableFuture<>();
                        },
                        limits);
        var stream = new StreamEnd();
        var text =
                ClientCalls.asyncBidiStreamingCall(
                        fixture.grpc(port).newCall(EchoService.FOREVER, CallOptions.DEFAULT),
                        stream);
        text.onNext("hello");
        stream.heard.get(60, SECONDS);
        try (var busy = fixture.socket(port)) {
            busy.getOutputStream().write(GET);
            requested.join();

            port.close();

            assertThat(busy.getInputStream().read()).isEqualTo(-1);
            assertThat(stream.end.get(60, SECONDS).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    @Test
    void closesImmediatelyWhenIdle() throws Exception {
        var generous = new Timeouts(DAY, DAY, DAY, DAY);
        var port = fixture.port(echo(), ClientPortLimits.defaults().withTimeouts(generous));
        EchoService.say(fixture.grpc(port), "hello");

        try (var idle = fixture.socket(port)) {
            idle.getOutputStream().write(GET);
            assertThat(idle.getInputStream().read()).isEqualTo('H');

            CompletableFuture.runAsync(port::close, Thread::startVirtualThread).get(60, SECONDS);
        }
    }

    private static boolean isClosed(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException _) {
            return true; // The stream ended before all messages were read.
        }
    }

    private static final class StreamEnd implements StreamObserver<String> {
        private final CompletableFuture<String> heard = new CompletableFuture<>();
        private final CompletableFuture<Status> end = new CompletableFuture<>();

        @Override
        public void onNext(String text) {
            heard.complete(text);
        }

        @Override
        public void onError(Throwable failure) {
            end.complete(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            end.complete(Status.OK);
        }
    }
}
