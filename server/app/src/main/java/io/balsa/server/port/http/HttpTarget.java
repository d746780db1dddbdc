package io.balsa.server.port.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The target of a request. `/kv/a%2Fb?consistency=local` has the segments `kv` and `a/b`, and the
/// parameter `consistency`.
///
/// @param path the path as it was sent, percent-encoded
/// @param segments the decoded parts between the slashes; none for `/`
/// @param parameters the decoded query, in order, each name once
public record HttpTarget(String path, List<String> segments, Map<String, String> parameters) {
    public HttpTarget {
        segments = List.copyOf(segments);
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    private static final String ASTERISK = "*";

    /// Health probes written for etcd repeat this parameter. Its values are joined with commas.
    private static final String REPEATABLE = "exclude";

    /// Each takes far more memory than its characters.
    private static final int PARTS_MAX = 128;

    /// The scheme and host with which a target may begin.
    private static final Pattern ORIGIN = Pattern.compile("(?i)https?://[^/?]+");

    /// Parses the target of a request line: a path, a full URL as sent to a proxy, or `*` (RFC 9112
    /// §3.2).
    ///
    /// @throws IllegalArgumentException if it is none of these, or its percent-encoding is invalid
    public static HttpTarget parse(String line) {
        if (line.equals(ASTERISK)) {
            return new HttpTarget(line, List.of(), Map.of());
        }
        if (line.chars().filter(c -> c == '/' || c == '&').count() > PARTS_MAX) {
            throw new IllegalArgumentException(
                    "the request target has more than %d segments and parameters"
                            .formatted(PARTS_MAX));
        }
        var target = line.startsWith("/") ? line : withoutOrigin(line);
        var queryStart = target.indexOf('?');
        var path = queryStart < 0 ? target : target.substring(0, queryStart);
        var query = queryStart < 0 ? "" : target.substring(queryStart + 1);
        return new HttpTarget(path, segments(path), parameters(query));
    }

    private static String withoutOrigin(String target) {
        var origin = ORIGIN.matcher(target);
        if (!origin.lookingAt()) {
            throw new IllegalArgumentException("the request target must be a path, as in /healthz");
        }
        var path = target.substring(origin.end());
        return path.startsWith("/") ? path : "/" + path;
    }

    /// Whether the target is `*`, the server itself.
    public boolean isAsterisk() {
        return path.equals(ASTERISK);
    }

    private static List<String> segments(String path) {
        var segments = new ArrayList<String>();
        if (path.length() > 1) {
            for (var segment : path.substring(1).split("/", -1)) {
                // A plus sign is literal in a path. It means a space only in a query.
                segments.add(decode(segment.replace("+", "%2B")));
            }
        }
        return segments;
    }

    private static Map<String, String> parameters(String query) {
        var parameters = new LinkedHashMap<String, String>();
        for (var parameter : query.split("&", -1)) {
            if (!parameter.isEmpty()) {
                var equals = parameter.indexOf('=');
                var name = equals < 0 ? parameter : parameter.substring(0, equals);
                var value = equals < 0 ? "" : decode(parameter.substring(equals + 1));
                if (name.equals(REPEATABLE)) {
                    parameters.merge(name, value, (earlier, next) -> earlier + "," + next);
                } else if (parameters.put(decode(name), value) != null) {
                    throw new IllegalArgumentException(
                            "duplicate query parameter %s".formatted(name));
                }
            }
        }
        return parameters;
    }

    /// Rejects invalid UTF-8, which would otherwise become a key that the client did not intend.
    private static String decode(String encoded) {
        try {
            // In Latin-1, each byte is one character, so this returns the original bytes.
            var bytes = URLDecoder.decode(encoded, ISO_8859_1).getBytes(ISO_8859_1);
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (IllegalArgumentException | CharacterCodingException broken) {
            throw new IllegalArgumentException("invalid percent-encoding in " + encoded, broken);
        }
    }
}
