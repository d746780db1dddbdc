package io.balsa.raft.http;

import static io.netty.handler.codec.http.DefaultHttpHeadersFactory.headersFactory;
import static io.netty.handler.codec.http.DefaultHttpHeadersFactory.trailersFactory;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.ByteProcessor;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Parses HTTP/1.1 requests according to RFC 9112, for all ports.
///
/// Netty rejects most malformed requests. This class rejects the rest, which a proxy in front might
/// parse differently: folded headers, request lines with separators other than a single space,
/// targets that are not percent-encoded, and a missing, repeated or invalid `Host`.
///
/// A rejected request appears as a message whose `decoderResult()` is a failure, even in the middle
/// of a body. Nothing after it is parsed as a request.
public final class RequestDecoder extends HttpRequestDecoder {
    private static final String HOST_CHARACTERS = "-._~%!$&'()*+;=:[]";

    private boolean isWithinRequest;
    private boolean isWithinHeaders;
    private boolean isWithinBody;
    private boolean isBroken;
    private int wordEnd;
    private int parsedBytes;
    private int unreadBytes;
    private @Nullable HttpRequest head;

    /// A decoder for request lines of up to `headBytesMax`, and the same for all headers together.
    public RequestDecoder(int headBytesMax) {
        super(
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(headBytesMax)
                        .setMaxHeaderSize(headBytesMax)
                        .setHeadersFactory(new LimitedHeaders.Factory(headersFactory()))
                        .setTrailersFactory(new LimitedHeaders.Factory(trailersFactory()))
                        .setStrictLineParsing(true)
                        .setUseRfc9112TransferEncoding(true));
    }

    /// Whether a request is only partly received.
    public boolean isWithinRequest() {
        return isWithinRequest;
    }

    /// The part of a request's head that has arrived.
    ///
    /// @param bytes its size, without the memory of the parsed headers
    /// @param headers the number of headers so far, excluding the last one
    public record PartialHead(int bytes, int headers) {}

    /// Meaningful while the head of a request is only partly received.
    public PartialHead partialHead() {
        return new PartialHead(parsedBytes + unreadBytes, head == null ? 0 : head.headers().size());
    }

    @Override
    protected HttpMessage createMessage(String[] initialLine) throws Exception {
        head = (HttpRequest) super.createMessage(initialLine);
        return head;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
            throws Exception {
        if (!isBroken && !isWithinBody && isFolded(in)) {
            isBroken = true;
            out.add(failed((HttpRequest) createInvalidMessage(), "folded headers are not allowed"));
        }
        if (isBroken) {
            in.skipBytes(in.readableBytes());
            return;
        }
        var available = in.readableBytes();
        super.decode(context, in, out);
        unreadBytes = in.readableBytes();
        if (head != null) { // Blank lines before a request are not kept.
            parsedBytes += available - unreadBytes;
        }
        if (!out.isEmpty()) {
            isWithinHeaders = false;
            parsedBytes = 0;
            head = null;
            isWithinBody = !(out.getLast() instanceof LastHttpContent);
            if (out.getFirst() instanceof HttpRequest whole && whole.decoderResult().isSuccess()) {
                checkHost(whole);
            }
        }
        isWithinRequest = out.isEmpty() || isWithinBody || in.isReadable();
    }

    /// Netty would join the lines (RFC 9112 §5.2).
    private boolean isFolded(ByteBuf in) {
        if (isWithinHeaders && in.isReadable()) {
            var first = in.getByte(in.readerIndex());
            if (isBlank(first) || first == '\r') { // The headers end there: the body may be next.
                return isBlank(first);
            }
        }
        var end = in.writerIndex();
        var start = in.forEachByte(ByteProcessor.FIND_NON_CRLF);
        var feed = start < 0 ? -1 : in.indexOf(start, end, (byte) '\n');
        while (feed >= 0 && feed + 1 < end && in.getByte(feed + 1) != '\r') {
            if (isBlank(in.getByte(feed + 1))) {
                return true;
            }
            feed = in.indexOf(feed + 1, end, (byte) '\n');
        }
        return false;
    }

    private static boolean isBlank(int character) {
        return character == ' ' || character == '\t';
    }

    @Override
    protected String splitFirstWordInitialLine(byte[] line, int start, int length) {
        checkSeparator(line, start, 0);
        wordEnd = start + length;
        return super.splitFirstWordInitialLine(line, start, length);
    }

    @Override
    protected String splitSecondWordInitialLine(byte[] line, int start, int length) {
        checkSeparator(line, start, wordEnd + 1);
        wordEnd = start + length;
        for (var i = start; i < wordEnd; i++) {
            if (line[i] <= ' ' || line[i] > '~' || line[i] == '#') {
                throw new IllegalArgumentException(
                        "the request target has a character that must be percent-encoded,"
                                + " at position "
                                + (i - start + 1));
            }
        }
        return super.splitSecondWordInitialLine(line, start, length);
    }

    @Override
    protected String splitThirdWordInitialLine(byte[] line, int start, int length) {
        checkSeparator(line, start, wordEnd + 1);
        if (line[start] != 'H') {
            throw new IllegalArgumentException("the request line must end with HTTP/1.1");
        }
        isWithinHeaders = true;
        return super.splitThirdWordInitialLine(line, start, length);
    }

    /// Parts must be separated by a single space (RFC 9112 §3).
    private static void checkSeparator(byte[] line, int start, int expected) {
        if (start != expected || (start > 0 && line[start - 1] != ' ')) {
            throw new IllegalArgumentException(
                    "the parts of the request line must be separated by a single space");
        }
    }

    /// At most one in any request, and exactly one in HTTP/1.1 (RFC 9112 §3.2).
    private static void checkHost(HttpRequest request) {
        var hosts = request.headers().getAll(HttpHeaderNames.HOST);
        var isOptional = request.protocolVersion().compareTo(HttpVersion.HTTP_1_1) != 0;
        if (hosts.size() > 1 || (hosts.isEmpty() && !isOptional)) {
            failed(request, "an HTTP/1.1 request must have exactly one Host header");
        } else if (!hosts.isEmpty()
                && !hosts.getFirst().chars().allMatch(RequestDecoder::isOfHost)) {
            failed(request, "the Host header must be a host with an optional port");
        }
    }

    private static boolean isOfHost(int character) {
        return (character < 0x80 && Character.isLetterOrDigit(character))
                || HOST_CHARACTERS.indexOf(character) >= 0;
    }

    private static HttpRequest failed(HttpRequest request, String why) {
        request.setDecoderResult(DecoderResult.failure(new IllegalArgumentException(why)));
        return request;
    }

    /// The headers of a request, at most [#COUNT_MAX]. A short header takes thirty times its size
    /// in memory.
    static final class LimitedHeaders extends DefaultHttpHeaders {
        private static final int COUNT_MAX = 100;

        private LimitedHeaders(DefaultHttpHeadersFactory defaults) {
            super(defaults.getNameValidator(), defaults.getValueValidator());
        }

        @Override
        public HttpHeaders add(CharSequence name, Object value) {
            if (size() >= COUNT_MAX) {
                throw new TooLongHttpHeaderException("more than %d headers".formatted(COUNT_MAX));
            }
            return super.add(name, value);
        }

        /// Creates them for a decoder.
        ///
        /// @param defaults validates header names and values
        record Factory(DefaultHttpHeadersFactory defaults) implements HttpHeadersFactory {
            @Override
            public HttpHeaders newHeaders() {
                return new LimitedHeaders(defaults);
            }

            @Override
            public HttpHeaders newEmptyHeaders() {
                return new LimitedHeaders(defaults);
            }
        }
    }
}
