package io.balsa.server.telemetry.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;

import io.balsa.raft.transport.PrintableText;

/// Formats log lines as JSON. JSON escapes only some line breaks; this also escapes those that
/// other tools recognise.
public final class PrintableJsonEncoder extends JsonEncoder {
    private static final int LINE_END = 1;

    @Override
    public byte[] encode(ILoggingEvent event) {
        var line = new String(super.encode(event), UTF_8);
        var end = line.length() - LINE_END;
        return (PrintableText.of(line.substring(0, end)) + line.substring(end)).getBytes(UTF_8);
    }
}
