package io.balsa.raft.http;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.TooLongHttpHeaderException;

/// The headers of a request, at most [#COUNT_MAX]. A short header takes thirty times its size in
/// memory.
final class LimitedHeaders extends DefaultHttpHeaders {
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
