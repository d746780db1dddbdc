package io.balsa.cli.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.text.PrintableText;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;
import io.balsa.cli.terminal.Terminal;
import io.balsa.client.Bytes;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;

/// Formats the key-values of a response as newline-terminated text.
public final class KeyValueFormatter {
    private KeyValueFormatter() {}

    /// Which part of each key-value to print.
    public enum Part {
        KEY,
        VALUE,
        KEY_VALUE
    }

    /// Prints a page. In text, it also reports keys omitted by the limit, and binary values.
    static void print(KvResponse.Page page, Part part, OutputOption output) {
        if (output.isJson()) {
            output.print(json(page, part), "");
            return;
        }
        output.printText(output.isTable() ? table(page, part) : simple(page, part));
        if (page.more()) {
            output.err()
                    .printf(
                            "and %,d more: raise --limit%n",
                            page.count() - page.keyValues().size());
        }
        if (!output.isTable()
                && !page.keyValues().stream().allMatch(keyValue -> keyValue.value().isText())) {
            output.err()
                    .println(
                            "a value is not UTF-8: use --raw for its bytes, or -o json for Base64");
        }
    }

    /// The failure if there is no such key.
    static CommandLineFailure none(String key, boolean isPrefix) {
        return CommandLineFailure.notFound(
                (isPrefix ? "no key starts with '%s'" : "key '%s' not found").formatted(key));
    }

    private static String simple(KvResponse.Page page, Part part) {
        var text = new StringBuilder();
        for (var keyValue : page.keyValues()) {
            text.append(
                            switch (part) {
                                case KEY -> PrintableBytes.text(keyValue.key());
                                case VALUE -> value(keyValue.value());
                                case KEY_VALUE ->
                                        PrintableBytes.text(keyValue.key())
                                                + "\t"
                                                + PrintableBytes.text(keyValue.value());
                            })
                    .append('\n');
        }
        return text.toString();
    }

    /// Escapes control characters for a terminal; pipes and files get the value unchanged.
    private static String value(Bytes value) {
        var text = new String(value.toArray(), UTF_8);
        return Terminal.isInteractive() ? Terminal.sanitize(text) : text;
    }

    private static String table(KvResponse.Page page, Part part) {
        var table = new Table("key", "value", "version", "created", "modified");
        for (var keyValue : page.keyValues()) {
            table.row(
                    PrintableBytes.text(keyValue.key()),
                    part == Part.KEY ? "-" : PrintableBytes.text(keyValue.value()),
                    Long.toString(keyValue.version()),
                    Long.toString(keyValue.createRevision()),
                    Long.toString(keyValue.modRevision()));
        }
        return table.text();
    }

    private static ObjectNode json(KvResponse.Page page, Part part) {
        var json = OutputJson.object();
        json.put("revision", page.origin().revision());
        json.put("count", page.count());
        json.put("more", page.more());
        var keyValues = json.putArray("kvs");
        page.keyValues().forEach(keyValue -> put(keyValues.addObject(), keyValue, part));
        return json;
    }

    /// Adds one key-value.
    public static void put(ObjectNode json, KeyValue keyValue, Part part) {
        PrintableBytes.put(json, "key", keyValue.key());
        if (part != Part.KEY) {
            PrintableBytes.put(json, "value", keyValue.value());
        }
        json.put("version", keyValue.version());
        json.put("create_revision", keyValue.createRevision());
        json.put("mod_revision", keyValue.modRevision());
        putLease(json, keyValue.lease());
    }

    /// Adds the key's lease, if it has one.
    private static void putLease(ObjectNode json, long lease) {
        if (lease != 0) {
            json.put("lease", LeaseIdConverter.text(lease));
        }
    }

    /// Formats binary keys and values for display and for JSON.
    public static final class PrintableBytes {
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
            if (text.isString() == base64.isString()) {
                throw new IllegalArgumentException(
                        "expected one of the strings %s and %s_base64".formatted(name, name));
            }
            return text.isString()
                    ? Bytes.of(text.asString())
                    : Bytes.copyOf(Base64.getDecoder().decode(base64.asString()));
        }

        /// For a table cell: on one line.
        public static String text(Bytes bytes) {
            return bytes.isText() ? PrintableText.of(bytes.text()) : "base64:" + base64(bytes);
        }

        private static String base64(Bytes bytes) {
            return Base64.getEncoder().encodeToString(bytes.toArray());
        }
    }
}
