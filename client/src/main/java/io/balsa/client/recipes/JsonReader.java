package io.balsa.client.recipes;

import java.util.LinkedHashMap;
import java.util.Map;

/// A minimal JSON parser: a string becomes a [String], an object a [Map], and anything else its
/// source text.
final class JsonReader {
    private static final int DEPTH_MAX = 32;
    private static final int HEX = 16;
    private static final int CODE_DIGITS = 4;

    private final String json;
    private int at;

    private JsonReader(String json) {
        this.json = json;
    }

    /// @throws IllegalArgumentException if the text is not valid JSON
    static Object read(String json) {
        var reader = new JsonReader(json);
        var value = reader.value(0);
        if (reader.peek() != 0) {
            throw reader.unexpected();
        }
        return value;
    }

    private Object value(int depth) {
        if (depth > DEPTH_MAX) {
            throw unexpected();
        }
        return switch (peek()) {
            case '"' -> text();
            case '{' -> object(depth);
            case '[' -> {
                var begin = at;
                array(depth);
                yield json.substring(begin, at);
            }
            default -> literal();
        };
    }

    private Map<String, Object> object(int depth) {
        var fields = new LinkedHashMap<String, Object>();
        take('{');
        while (peek() != '}') {
            if (!fields.isEmpty()) {
                take(',');
            }
            peek();
            var name = text();
            take(':');
            fields.put(name, value(depth + 1));
        }
        take('}');
        return fields;
    }

    private void array(int depth) {
        take('[');
        for (var isFirst = true; peek() != ']'; isFirst = false) {
            if (!isFirst) {
                take(',');
            }
            value(depth + 1);
        }
        take(']');
    }

    /// A number, boolean or null.
    private String literal() {
        var begin = at;
        while (at < json.length() && (Character.isLetterOrDigit(json.charAt(at)) || isSign())) {
            at++;
        }
        if (begin == at) {
            throw unexpected();
        }
        return json.substring(begin, at);
    }

    private boolean isSign() {
        return "+-.".indexOf(json.charAt(at)) >= 0;
    }

    private String text() {
        take('"');
        var text = new StringBuilder();
        for (var next = next(); next != '"'; next = next()) {
            text.append(next == '\\' ? escaped() : next);
        }
        return text.toString();
    }

    private char escaped() {
        var letter = next();
        return switch (letter) {
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> {
                var code = 0;
                for (var digit = 0; digit < CODE_DIGITS; digit++) {
                    code = code * HEX + Character.digit(next(), HEX);
                }
                yield (char) code;
            }
            default -> letter;
        };
    }

    private char next() {
        if (at == json.length()) {
            throw unexpected();
        }
        return json.charAt(at++);
    }

    /// The next non-whitespace character; 0 at the end.
    private char peek() {
        while (at < json.length() && json.charAt(at) <= ' ') {
            at++;
        }
        return at < json.length() ? json.charAt(at) : 0;
    }

    private void take(char expected) {
        if (peek() != expected) {
            throw unexpected();
        }
        at++;
    }

    private IllegalArgumentException unexpected() {
        return new IllegalArgumentException("invalid JSON at character %d".formatted(at));
    }
}
