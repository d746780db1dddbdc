package io.balsa.server.port.grpc;

import static io.grpc.Metadata.ASCII_STRING_MARSHALLER;
import static io.grpc.Metadata.BINARY_BYTE_MARSHALLER;
import static io.grpc.Metadata.BINARY_HEADER_SUFFIX;
import static io.netty.handler.codec.http.HttpHeaderNames.CONTENT_TYPE;
import static io.netty.handler.codec.http.HttpHeaderNames.TE;
import static io.netty.handler.codec.http.HttpHeaderNames.USER_AGENT;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.server.port.http2.Http2Output.Headers;
import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/// Translates between HTTP/2 headers and gRPC's metadata, deadlines and statuses, as specified in
/// "gRPC over HTTP2".
public final class GrpcHeaders {
    static final long NO_TIMEOUT = Long.MAX_VALUE;

    private static final AsciiString GRPC = AsciiString.cached("application/grpc");
    private static final AsciiString POST = AsciiString.cached("POST");
    private static final AsciiString OK = AsciiString.cached("200");
    private static final AsciiString RESERVED_PREFIX = AsciiString.cached("grpc-");
    private static final AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");
    private static final AsciiString ENCODING = AsciiString.cached("grpc-encoding");
    private static final AsciiString STATUS = AsciiString.cached("grpc-status");
    private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");

    private static final Http2Headers PLAIN_HEADERS =
            ReadOnlyHttp2Headers.serverHeaders(false, OK, CONTENT_TYPE, GRPC);
    private static final Http2Headers SUCCESS =
            ReadOnlyHttp2Headers.trailers(false, STATUS, AsciiString.cached("0"));

    private static final int HEADERS_MAX = 100;
    private static final int TIMEOUT_DIGITS_MAX = 8;

    /// Clients fail a call whose trailers exceed 8 KiB, and would not see its status.
    private static final int MESSAGE_CHARACTERS_MAX = 2 << 10;

    private GrpcHeaders() {}

    /// Whether a request is a gRPC call, as opposed to other HTTP, including gRPC-Web.
    public static boolean isCall(Http2Headers request) {
        var type = request.get(CONTENT_TYPE);
        var length = GRPC.length();
        return type != null
                && POST.contentEquals(request.method())
                && GRPC.regionMatches(true, 0, type, 0, length)
                && (type.length() == length || "+;".indexOf(type.charAt(length)) >= 0);
    }

    /// The application's headers. Those whose names gRPC cannot represent are left out.
    ///
    /// @throws StatusException if there are too many, or a binary one is malformed
    static Metadata metadata(Http2Headers request) throws StatusException {
        if (request.size() > HEADERS_MAX) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("more than " + HEADERS_MAX + " headers")
                    .asException();
        }
        var namesAndValues = new ArrayList<byte[]>();
        for (var header : request) {
            var name = AsciiString.of(header.getKey());
            if (!isReserved(name) && isValid(name)) {
                namesAndValues.add(name.toByteArray());
                namesAndValues.add(value(name, AsciiString.of(header.getValue()).toByteArray()));
            }
        }
        return InternalMetadata.newMetadata(namesAndValues.toArray(byte[][]::new));
    }

    private static boolean isReserved(AsciiString name) {
        return name.byteAt(0) == ':'
                || name.startsWith(RESERVED_PREFIX)
                || name.equals(CONTENT_TYPE)
                || name.equals(USER_AGENT)
                || name.equals(TE);
    }

    /// gRPC would log a stack trace for `connection`, but Netty has rejected that one.
    private static boolean isValid(AsciiString name) {
        for (var i = 0; i < name.length(); i++) {
            var c = name.charAt(i);
            if (!(c >= 'a' && c <= 'z') && !(c >= '0' && c <= '9') && "-_.".indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }

    private static byte[] value(AsciiString name, byte[] sent) throws StatusException {
        try {
            return name.endsWith(BINARY_HEADER_SUFFIX) ? Base64.getDecoder().decode(sent) : sent;
        } catch (IllegalArgumentException _) {
            throw Status.INTERNAL
                    .withDescription("malformed binary metadata in " + name)
                    .asException();
        }
    }

    /// The call's timeout, or [#NO_TIMEOUT] if it has none that is well-formed.
    static long timeoutNanos(Http2Headers request) {
        var timeout = request.get(TIMEOUT);
        var digits = timeout == null ? 0 : timeout.length() - 1;
        if (timeout == null || digits < 1 || digits > TIMEOUT_DIGITS_MAX) {
            return NO_TIMEOUT;
        }
        var amount = 0L;
        for (var i = 0; i < digits; i++) {
            var digit = timeout.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return NO_TIMEOUT;
            }
            amount = 10 * amount + digit;
        }
        return switch (timeout.charAt(digits)) {
            case 'n' -> amount;
            case 'u' -> TimeUnit.MICROSECONDS.toNanos(amount);
            case 'm' -> TimeUnit.MILLISECONDS.toNanos(amount);
            case 'S' -> TimeUnit.SECONDS.toNanos(amount);
            case 'M' -> TimeUnit.MINUTES.toNanos(amount);
            case 'H' -> TimeUnit.HOURS.toNanos(amount);
            default -> NO_TIMEOUT;
        };
    }

    /// How the call's messages may be compressed.
    static String encoding(Http2Headers request) {
        var encoding = request.get(ENCODING);
        return encoding == null ? "identity" : encoding.toString();
    }

    static Headers headers(Http2Stream stream, Metadata metadata) {
        if (metadata.keys().isEmpty()) {
            return new Headers(stream, PLAIN_HEADERS, true, false);
        }
        var headers = new DefaultHttp2Headers(false).add(PLAIN_HEADERS);
        return new Headers(stream, with(headers, metadata), false, false);
    }

    /// @param isAfterHeaders false if the trailers are the whole response
    static Headers trailers(
            Http2Stream stream, Status status, Metadata metadata, boolean isAfterHeaders) {
        if (status.isOk() && isAfterHeaders && metadata.keys().isEmpty()) {
            return new Headers(stream, SUCCESS, true, true);
        }
        Http2Headers trailers = new DefaultHttp2Headers(false);
        if (!isAfterHeaders) {
            trailers.add(PLAIN_HEADERS);
        }
        trailers.addInt(STATUS, status.getCode().value());
        if (status.getDescription() != null) {
            trailers.add(MESSAGE, percentEncoded(status.getDescription()));
        }
        return new Headers(stream, with(trailers, metadata), false, true);
    }

    private static Http2Headers with(Http2Headers headers, Metadata metadata) {
        for (var name : metadata.keys()) {
            if (name.endsWith(BINARY_HEADER_SUFFIX)) {
                var base64 = Base64.getEncoder().withoutPadding();
                requireNonNull(metadata.getAll(Metadata.Key.of(name, BINARY_BYTE_MARSHALLER)))
                        .forEach(value -> headers.add(name, base64.encodeToString(value)));
            } else {
                requireNonNull(metadata.getAll(Metadata.Key.of(name, ASCII_STRING_MARSHALLER)))
                        .forEach(value -> headers.add(name, value));
            }
        }
        return headers;
    }

    /// A header's value must neither begin nor end with a space.
    private static String percentEncoded(String message) {
        var encoded = new StringBuilder();
        var bytes = message.getBytes(UTF_8);
        for (var i = 0; i < bytes.length && encoded.length() < MESSAGE_CHARACTERS_MAX; i++) {
            var isInner =
                    i > 0 && i < bytes.length - 1 && encoded.length() < MESSAGE_CHARACTERS_MAX - 1;
            if ((bytes[i] > ' ' && bytes[i] <= '~' && bytes[i] != '%')
                    || (bytes[i] == ' ' && isInner)) {
                encoded.append((char) bytes[i]);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(bytes[i]));
            }
        }
        return encoded.toString();
    }
}
