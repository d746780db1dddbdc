package io.balsa.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.cli.terminal.Terminal;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse;

import java.io.PrintWriter;

/// Formats the key-values of a response as newline-terminated text.
final class PairFormatter {
    private PairFormatter() {}

    /// Which part of each key-value to print.
    enum Part {
        KEY,
        VALUE,
        PAIR
    }

    static String text(KvResponse.Page page, OutputFormat output, Part part) {
        return switch (output) {
            case SIMPLE -> simple(page, part);
            case TABLE -> table(page, part);
            case JSON -> json(page, part);
        };
    }

    /// Reports keys omitted by the limit, and binary values. JSON output already shows both.
    static void explain(KvResponse.Page page, OutputFormat output, PrintWriter err) {
        if (output == OutputFormat.JSON) {
            return;
        }
        if (page.more()) {
            err.printf("and %,d more: raise --limit%n", page.count() - page.keyValues().size());
        }
        if (output == OutputFormat.SIMPLE
                && !page.keyValues().stream().allMatch(pair -> pair.value().isValidUtf8())) {
            err.println(
                    "a value is not UTF-8: use --raw for its bytes, or -o json for" + " Base64");
        }
        err.flush();
    }

    /// The failure if there is no such key.
    static CommandLineFailure none(String key, boolean isPrefix) {
        return CommandLineFailure.notFound(
                (isPrefix ? "no key starts with '%s'" : "key '%s' not found").formatted(key));
    }

    private static String simple(KvResponse.Page page, Part part) {
        var text = new StringBuilder();
        for (var pair : page.keyValues()) {
            text.append(
                            switch (part) {
                                case KEY -> PrintableBytes.text(pair.key());
                                case VALUE -> value(pair.value().toStringUtf8());
                                case PAIR ->
                                        PrintableBytes.text(pair.key())
                                                + "\t"
                                                + PrintableBytes.text(pair.value());
                            })
                    .append('\n');
        }
        return text.toString();
    }

    /// Escapes control characters for a terminal; pipes and files get the value unchanged.
    private static String value(String text) {
        return Terminal.isThere() ? Terminal.harmless(text) : text;
    }

    private static String table(KvResponse.Page page, Part part) {
        var table = new Table("key", "value", "version", "created", "modified");
        for (var pair : page.keyValues()) {
            table.row(
                    PrintableBytes.text(pair.key()),
                    part == Part.KEY ? "-" : PrintableBytes.text(pair.value()),
                    Long.toString(pair.version()),
                    Long.toString(pair.createRevision()),
                    Long.toString(pair.modRevision()));
        }
        return table.text();
    }

    private static String json(KvResponse.Page page, Part part) {
        var json = Json.object();
        json.put("revision", page.origin().revision());
        json.put("count", page.count());
        json.put("more", page.more());
        var keyValues = json.putArray("kvs");
        page.keyValues().forEach(pair -> put(keyValues.addObject(), pair, part));
        return Json.text(json) + "\n";
    }

    /// Adds one key-value.
    static void put(ObjectNode json, KeyValue pair, Part part) {
        PrintableBytes.put(json, "key", pair.key());
        if (part != Part.KEY) {
            PrintableBytes.put(json, "value", pair.value());
        }
        json.put("version", pair.version());
        json.put("create_revision", pair.createRevision());
        json.put("mod_revision", pair.modRevision());
        putLease(json, pair.lease());
    }

    /// Adds the key's lease, if it has one.
    private static void putLease(ObjectNode json, long lease) {
        if (lease != 0) {
            json.put("lease", LeaseIdConverter.text(lease));
        }
    }
}
