package io.balsa.server.main.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;

import io.balsa.base.text.PrintableText;

import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.StringJoiner;

/// Formats log lines as JSON, with etcd's fields. JSON escapes only some line breaks; this also
/// escapes those that other tools recognise.
public final class JsonLines extends EncoderBase<ILoggingEvent> {
    /// Gives an error the level `fatal`, which Logback does not have.
    public static final Marker FATAL = MarkerFactory.getMarker("FATAL");

    @Override
    public byte[] encode(ILoggingEvent event) {
        var isFatal = event.getMarkerList() != null && event.getMarkerList().contains(FATAL);
        var fields = new LinkedHashMap<String, Object>();
        fields.put(
                "level", isFatal ? "fatal" : event.getLevel().toString().toLowerCase(Locale.ROOT));
        fields.put("ts", event.getInstant());
        fields.put("caller", event.getLoggerName());
        fields.put("msg", event.getFormattedMessage());
        event.getMDCPropertyMap().forEach(fields::putIfAbsent);
        if (event.getKeyValuePairs() != null) {
            event.getKeyValuePairs().forEach(field -> fields.putIfAbsent(field.key, field.value));
        }
        if (event.getThrowableProxy() != null) {
            fields.put("stacktrace", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        var line = new StringJoiner(",", "{", "}\n");
        fields.forEach((name, value) -> line.add(quoted(name) + ":" + quoted(value)));
        return line.toString().getBytes(UTF_8);
    }

    private static String quoted(Object text) {
        var escaped = String.valueOf(text).replace("\\", "\\\\").replace("\"", "\\\"");
        return '"' + PrintableText.of(escaped) + '"';
    }

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }
}
