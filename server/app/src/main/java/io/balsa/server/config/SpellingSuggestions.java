package io.balsa.server.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// Suggests the word that was probably meant.
final class SpellingSuggestions {
    private static final int DISTANCE_MAX = 5;

    private SpellingSuggestions() {}

    /// The error message for an unknown `word`, with a suggestion.
    static String unknown(String kind, String word, Collection<String> candidates) {
        var hint = nearest(word, candidates).map("; did you mean %s?"::formatted).orElse("");
        return "unknown %s %s%s".formatted(kind, word, hint);
    }

    /// The most similar candidate, if it is similar enough.
    static Optional<String> nearest(String word, Collection<String> candidates) {
        var stutter = word.replaceFirst("^BALSA_NODE_", "BALSA_NODE_NODE_");
        if (candidates.contains(stutter)) { // The section is repeated in node.node_id.
            return Optional.of(stutter);
        }
        return candidates.stream()
                .min(Comparator.comparingInt(candidate -> distance(word, candidate)))
                .filter(candidate -> distance(word, candidate) <= allowed(word));
    }

    private static int allowed(String word) {
        return Math.min(DISTANCE_MAX, word.length() * 2 / 5);
    }

    /// The Levenshtein distance between `from` and `to`.
    private static int distance(String from, String to) {
        var row = new int[to.length() + 1];
        for (var j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (var i = 1; i <= from.length(); i++) {
            var diagonal = row[0];
            row[0] = i;
            for (var j = 1; j <= to.length(); j++) {
                var changed = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
