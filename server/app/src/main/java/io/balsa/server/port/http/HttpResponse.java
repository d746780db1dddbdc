package io.balsa.server.port.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.json.JsonMapper;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/// The response to an [HttpRequest]. The port adds the content length and connection headers.
///
/// @param headers the headers by lower-case name
/// @param body read-only by convention: call `duplicate()` before you move its position
/// @param rest streams the body instead; null if `body` is complete
public record HttpResponse(
        int status, Map<String, String> headers, ByteBuffer body, @Nullable StreamedBody rest) {

    /// A response with a complete body.
    public HttpResponse(int status, Map<String, String> headers, ByteBuffer body) {
        this(status, headers, body, null);
    }

    /// A response with a streamed body.
    public static HttpResponse streamed(int status, String contentType, StreamedBody body) {
        return new HttpResponse(
                status, Map.of("content-type", contentType), ByteBuffer.allocate(0), body);
    }

    /// Plain text.
    public static HttpResponse text(int status, String text) {
        return of(status, "text/plain; charset=utf-8", UTF_8.encode(text));
    }

    /// A JSON document.
    public static HttpResponse json(int status, String document) {
        return of(status, "application/json", UTF_8.encode(document));
    }

    /// A JSON document that has been encoded already.
    public static HttpResponse json(int status, byte[] document) {
        return of(status, "application/json", ByteBuffer.wrap(document));
    }

    /// A body of any type.
    public static HttpResponse of(int status, String contentType, ByteBuffer body) {
        return new HttpResponse(status, Map.of("content-type", contentType), body);
    }

    /// `{"error":"…"}`, which the port itself also uses.
    public static HttpResponse error(int status, String message) {
        return json(status, JsonMapper.shared().writeValueAsBytes(Map.of("error", message)));
    }

    /// A copy with one more header.
    public HttpResponse with(String name, String value) {
        var more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new HttpResponse(status, more, body, rest);
    }

    /// A response body that is streamed for as long as its client keeps reading. The port calls it
    /// on the connection's event loop, so it must not block.
    public interface StreamedBody {
        /// The limit for [#receive], which parses on the event loop.
        int MESSAGE_BYTES_MAX = 8 << 10;

        /// What a WebSocket may hold of a message that is arriving: its fragments, in a buffer that
        /// grows by doubling, and a partial frame.
        int ARRIVING_BYTES_MAX = 3 * MESSAGE_BYTES_MAX;

        /// Called once the status and headers have been written. Chunks may follow.
        void begin(Output output);

        /// [Output#isWritable] has become true again.
        void onWritable();

        /// Takes a message from the WebSocket that carries this body, on the event loop. The next
        /// follows once `next` has run.
        default void receive(ByteBuffer message, Runnable next) {}

        /// Writes the chunks. Thread-safe. Calls have no effect after the end, or once the client
        /// has disconnected.
        interface Output {
            /// Whether the client is keeping up. Otherwise writers should wait, because unread data
            /// holds memory.
            boolean isWritable();

            /// Sends one chunk immediately.
            ///
            /// @return false if the memory budget is exhausted, in which case nothing was sent
            boolean write(ByteBuffer part);

            /// The body is complete.
            void end();

            /// Closes the connection, so that the client cannot take the body for complete.
            void abort();
        }
    }
}
