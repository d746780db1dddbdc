package io.balsa.server.net;

import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;

import io.balsa.raft.transport.RateLimitedLog;
import io.balsa.server.net.http.HttpResponse;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;

import org.slf4j.LoggerFactory;

import java.net.SocketAddress;

/// Converts responses for Netty, and logs clients that do not read them.
final class HttpResponses {
    private static final RateLimitedLog LIMITED_LOG =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(HttpResponses.class));

    static final HttpResponse REQUEST_TIMEOUT =
            HttpResponse.error(
                    408, "the request did not arrive completely within the request timeout");

    private HttpResponses() {}

    /// The head of a response whose body is streamed.
    static DefaultHttpResponse head(HttpResponse response) {
        var head = new DefaultHttpResponse(HTTP_1_1, status(response));
        response.headers().forEach(head.headers()::set);
        return head;
    }

    private static HttpResponseStatus status(HttpResponse response) {
        return HttpResponseStatus.valueOf(response.status());
    }

    /// The length is that of the body, even if the body is omitted (RFC 9110 §9.3.2).
    static FullHttpResponse encoded(HttpResponse response, boolean headOnly) {
        var body = response.body().duplicate();
        var encoded =
                new DefaultFullHttpResponse(
                        HTTP_1_1,
                        status(response),
                        headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        response.headers().forEach(encoded.headers()::set);
        HttpUtil.setContentLength(encoded, body.remaining());
        return encoded;
    }

    static void logSlowReader(SocketAddress client) {
        LIMITED_LOG.warn(
                "unread responses",
                client + " did not read its response within the response timeout");
    }

    /// A request rejected before any handler sees it. The connection is closed, because the bytes
    /// that follow cannot be trusted.
    static final class HttpRejection extends Exception {
        private static final long serialVersionUID = 1;

        /// A reason may quote the request.
        private static final int REASON_CHARACTERS_MAX = 256;

        private final int status;

        HttpRejection(int status, String why) {
            super(
                    why.length() > REASON_CHARACTERS_MAX
                            ? why.substring(0, REASON_CHARACTERS_MAX) + "…"
                            : why,
                    null,
                    false,
                    false);
            this.status = status;
        }

        HttpResponse response() {
            return HttpResponse.error(status, String.valueOf(getMessage()));
        }
    }
}
