package io.balsa.server.console;

import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.service.codec.Sha256;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/// A console file in memory, both plain and gzipped.
///
/// @param tag the entity tag, which changes with the content (RFC 9110 §8.8.3)
record ConsoleFile(String contentType, String tag, ByteBuffer plain, ByteBuffer compressed) {
    private static final int TAG_BYTES = 12;

    static ConsoleFile of(String contentType, byte[] content) {
        return new ConsoleFile(
                contentType,
                tag(content),
                ByteBuffer.wrap(content),
                ByteBuffer.wrap(compressed(content)));
    }

    /// @param isImmutable whether the browser may cache it indefinitely instead of revalidating it
    HttpResponse response(HttpRequest request, boolean isImmutable) {
        var takesCompressed = request.header("accept-encoding").orElse("").contains("gzip");
        var body = takesCompressed ? compressed : plain;
        // Each encoding needs its own entity tag.
        var ownTag = takesCompressed ? "\"%s-gzip\"".formatted(tag) : "\"%s\"".formatted(tag);
        var caching = isImmutable ? "max-age=31536000, immutable" : "no-cache";
        var headers = Map.of("etag", ownTag, "cache-control", caching, "vary", "accept-encoding");
        if (request.header("if-none-match").orElse("").contains(ownTag)) {
            return new HttpResponse(304, headers, ByteBuffer.allocate(0));
        }
        var response = new HttpResponse(200, headers, body).with("content-type", contentType);
        return takesCompressed ? response.with("content-encoding", "gzip") : response;
    }

    static String tag(byte[] content) {
        return HexFormat.of().formatHex(Sha256.digest().digest(content), 0, TAG_BYTES);
    }

    private static byte[] compressed(byte[] content) {
        var compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            out.write(content);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return compressed.toByteArray();
    }
}
