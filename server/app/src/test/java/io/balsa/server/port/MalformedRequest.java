package io.balsa.server.port;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/// One case of `malformed-requests.txt`, which describes the format.
///
/// @param status the expected status
/// @param text text that the response contains
/// @param bytes the request, one character for each byte
record MalformedRequest(String title, String status, String text, String bytes) {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x([0-9a-f]{2})|([rnts]))");

    static List<MalformedRequest> all() {
        try (var file = MalformedRequest.class.getResourceAsStream("malformed-requests.txt")) {
            var cases = new String(file.readAllBytes(), US_ASCII).split("\n\n= ", -1);
            return Arrays.stream(cases).skip(1).map(MalformedRequest::of).toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static MalformedRequest of(String text) {
        var parts = text.split("\n", 3);
        var outcome = parts[1].substring("? ".length()).split(" ", 2);
        var request = (parts[2] + "\n").replace("\\\n", "").replace("\n", "\r\n");
        var bytes = ESCAPE.matcher(request).replaceAll(escape -> character(escape.group()));
        return new MalformedRequest(
                parts[0], outcome[0], outcome.length == 1 ? "" : outcome[1], bytes);
    }

    private static String character(String escape) {
        return switch (escape) {
            case "\\r" -> "\r";
            case "\\n" -> "\n";
            case "\\t" -> "\t";
            case "\\s" -> " ";
            default -> Character.toString(Integer.parseInt(escape.substring(2), 16));
        };
    }

    @Override
    public String toString() {
        return title;
    }
}
