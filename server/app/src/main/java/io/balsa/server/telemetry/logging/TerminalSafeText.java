package io.balsa.server.telemetry.logging;

import io.balsa.raft.transport.PrintableText;

/// Makes untrusted text safe for terminals.
public final class TerminalSafeText {
    private TerminalSafeText() {}

    /// `text` on one line, with control characters replaced by escapes.
    public static String of(String text) {
        return PrintableText.of(text);
    }
}
