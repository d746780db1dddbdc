package io.balsa.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import io.balsa.server.VirtualHttpClient.Response;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpRequest.HttpConnection;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http.HttpResponse.StreamedBody;

import java.net.http.HttpHeaders;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/// The response to one HTTP request, on a connection of its own. What the test does not read fills
/// the connection, so that the member sees a slow client.
public final class ResponseReader implements AutoCloseable {
    /// Netty's default high water mark.
    private static final int UNREAD_BYTES_MAX = 64 << 10;

    private final VirtualMembers members;
    private final HttpConnection connection;
    private final Output output = new Output();
    private final Queue<ByteBuffer> unread = new ArrayDeque<>();
    private final CompletableFuture<HttpResponse> head = new CompletableFuture<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private long unreadBytes;
    private boolean isReadingAll;

    ResponseReader(VirtualMembers members, HttpHandler handler, HttpRequest request) {
        this.members = members;
        this.connection = request.connection();
        connection.eventLoop().execute(() -> handle(handler, request));
    }

    /// A failure that the port would report with status 500 fails the test.
    private void handle(HttpHandler handler, HttpRequest request) {
        var world = members.cluster().world();
        world.whenDone(
                handler.handle(request).toCompletableFuture(),
                (response, failure) -> {
                    if (failure == null) {
                        connection.eventLoop().execute(() -> respond(response));
                    } else {
                        world.fail(failure);
                    }
                });
    }

    private void respond(HttpResponse response) {
        if (connection.lost().isDone()) {
            return;
        }
        head.complete(response);
        if (response.rest() == null) {
            output.write(response.body());
            output.end();
        } else {
            response.rest().begin(output);
        }
    }

    /// Waits for the status and the headers.
    public HttpResponse head() {
        return members.await(head);
    }

    /// Waits for the next chunk. Empty at the end of the body.
    public String chunk() {
        members.runUntil(() -> !unread.isEmpty() || end.isDone());
        var chunk = unread.poll();
        if (chunk == null) {
            return "";
        }
        var wasWritable = output.isWritable();
        unreadBytes -= chunk.remaining();
        if (!wasWritable && output.isWritable() && !end.isDone()) {
            connection.eventLoop().execute(requireNonNull(head().rest())::onWritable);
        }
        return UTF_8.decode(chunk).toString();
    }

    /// Whether the member has closed the connection in the middle of the body.
    public boolean isAborted() {
        return end.isCompletedExceptionally();
    }

    /// Reads as fast as the member writes.
    CompletableFuture<Response> readAll() {
        isReadingAll = true;
        return head.thenCombine(end, (response, _) -> complete(response));
    }

    private Response complete(HttpResponse response) {
        var headers =
                response.headers().entrySet().stream()
                        .collect(toMap(Map.Entry::getKey, header -> List.of(header.getValue())));
        var body = ByteBuffer.allocate(Math.toIntExact(unreadBytes));
        unread.forEach(body::put);
        return new Response(
                response.status(),
                HttpHeaders.of(headers, (_, _) -> true),
                new String(body.array(), UTF_8));
    }

    /// Disconnects. The member notices it once time advances.
    @Override
    public void close() {
        connection.eventLoop().execute(() -> connection.lost().complete(null));
    }

    private final class Output implements StreamedBody.Output {
        @Override
        public boolean isWritable() {
            return !connection.lost().isDone() && (isReadingAll || unreadBytes < UNREAD_BYTES_MAX);
        }

        @Override
        public boolean write(ByteBuffer part) {
            if (!end.isDone() && !connection.lost().isDone()) {
                unread.add(part.duplicate());
                unreadBytes += part.remaining();
            }
            return true;
        }

        @Override
        public void end() {
            end.complete(null);
        }

        @Override
        public void abort() {
            end.completeExceptionally(new IllegalStateException("the body is incomplete"));
            close();
        }
    }
}
