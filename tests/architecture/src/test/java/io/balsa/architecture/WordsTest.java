package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Checks that names say what a thing is, and that texts contain no forbidden words.
class WordsTest {
    private static final Path BANNED =
            SourceTree.ROOT.resolve(
                    "tests/architecture/src/test/resources/io/balsa/architecture/banned-words.txt");
    private static final Pattern NO_NAME_FOR_A_TYPE =
            Pattern.compile(".*(Impl|Manager|Helpers?|Utils?)");
    private static final Pattern GETTER = Pattern.compile("get[A-Z].*");

    /// Splits identifiers, so that their words are checked too.
    private static final Pattern WORD_BOUNDARY = Pattern.compile("(?<=[a-z])(?=[A-Z])|_");

    @Test
    void typesAreNamedForWhatTheyAre() {
        assertThat(Syntax.types())
                .filteredOn(type -> NO_NAME_FOR_A_TYPE.matcher(type.name()).matches())
                .isEmpty();
    }

    @Test
    void queriesAreNouns() {
        assertThat(Syntax.methods())
                .filteredOn(m -> GETTER.matcher(m.name()).matches() && !m.isOverride())
                .isEmpty();
    }

    @Test
    void noTextHasABannedWord() {
        var found = new ArrayList<String>();
        var banned = banned();
        for (var file : SourceTree.texts()) {
            if (!file.equals(BANNED)) {
                var lines = SourceTree.read(file).lines().toList();
                for (var i = 0; i < lines.size(); i++) {
                    var line = lines.get(i);
                    var words = WORD_BOUNDARY.matcher(line).replaceAll(" ");
                    for (var word : banned) {
                        if (word.matcher(line).find() || word.matcher(words).find()) {
                            found.add(SourceTree.name(file) + ":" + (i + 1) + ": " + word);
                        }
                    }
                }
            }
        }

        assertThat(found).isEmpty();
    }

    private static List<Pattern> banned() {
        return SourceTree.read(BANNED)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("# "))
                .map(Pattern::compile)
                .toList();
    }
}
