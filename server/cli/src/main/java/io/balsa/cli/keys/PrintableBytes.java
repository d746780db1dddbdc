package io.balsa.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.client.Bytes;
import io.balsa.server.telemetry.logging.TerminalSafeText;

import java.util.Base64;

/// Formats binary keys and values for display and for JSON.
public final class PrintableBytes {
    private PrintableBytes() {}

    /// Adds the bytes as text if they are UTF-8, otherwise in Base64 as `name_base64`.
    public static void put(ObjectNode json, String name, Bytes bytes) {
        if (bytes.isText()) {
            json.put(name, bytes.text());
        } else {
            json.put(name + "_base64", base64(bytes));
        }
    }

    /// Reads what [#put] has added.
    ///
    /// @throws IllegalArgumentException if the field is missing or invalid
    public static Bytes read(JsonNode json, String name) {
        var text = json.path(name);
        var base64 = json.path(name + "_base64");
        if (text.isTextual() == base64.isTextual()) {
            throw new IllegalArgumentException(
                    "expected one of the strings %s and %s_base64".formatted(name, name));
        }
        return text.isTextual()
                ? Bytes.of(text.asText())
                : Bytes.copyOf(Base64.getDecoder().decode(base64.asText()));
    }

    /// For a table cell: on one line.
    public static String text(Bytes bytes) {
        return bytes.isText() ? TerminalSafeText.of(bytes.text()) : "base64:" + base64(bytes);
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toArray());
    }
}
