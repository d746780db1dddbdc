package io.balsa.server.api.keys;

/// Finds a string of bytes in others, in linear time (Knuth, Morris and Pratt, 1977).
/// `String.contains` is quadratic for a pattern that a client chooses to nearly match everywhere.
final class SubstringSearch {
    private final byte[] pattern;

    /// For each prefix of the pattern, the length of its longest proper suffix that is a prefix,
    /// too.
    private final int[] borders;

    SubstringSearch(byte[] pattern) {
        this.pattern = pattern;
        this.borders = new int[pattern.length];
        for (var i = 1; i < pattern.length; i++) {
            borders[i] = advance(borders[i - 1], pattern[i]);
        }
    }

    /// Whether the pattern occurs in `text` at or after `from`.
    boolean occursIn(byte[] text, int from) {
        var matched = 0;
        for (var i = from; i < text.length && matched < pattern.length; i++) {
            matched = advance(matched, text[i]);
        }
        return matched == pattern.length;
    }

    private int advance(int matched, byte next) {
        var length = matched;
        while (length > 0 && pattern[length] != next) {
            length = borders[length - 1];
        }
        return pattern[length] == next ? length + 1 : 0;
    }
}
