package io.balsa.base.text;

/// Sanitizes untrusted text for logs and terminals: the result is one line without control
/// characters.
///
/// Otherwise an attacker could forge log lines, hide or reverse adjacent text, or control the
/// terminal.
public final class PrintableText {
    private static final int BRIEF_CHARACTERS_MAX = 500;

    private PrintableText() {}

    /// One line of limited length, for reasons that may come from the remote side.
    public static String brief(String text) {
        var line = text.replaceAll("\\p{Cntrl}+", " ").strip();
        return line.substring(0, Math.min(BRIEF_CHARACTERS_MAX, line.length()));
    }

    /// `text` with each unprintable character escaped.
    public static String of(String text) {
        return text.codePoints().allMatch(PrintableText::isPrintable) ? text : written(text);
    }

    private static String written(String text) {
        var line = new StringBuilder();
        text.codePoints()
                .forEach(character -> {
                    if (isPrintable(character)) {
                        line.appendCodePoint(character);
                    } else {
                        for (var half : Character.toChars(character)) {
                            line.append("\\u%04x".formatted((int) half));
                        }
                    }
                });
        return line.toString();
    }

    /// Whether `character` is visible. Format characters are not: some reverse the direction of
    /// text, others are invisible.
    public static boolean isPrintable(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE ->
                    false;
            default -> true;
        };
    }
}
