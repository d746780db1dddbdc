package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks that names say what a thing is, and that texts contain no forbidden words.
class WordsTest {
    private static final Path BANNED =
            SourceTree.ROOT.resolve(
                    "tests/integration/src/test/resources/io/balsa/architecture/banned-words.txt");
    private static final Pattern NO_NAME_FOR_A_TYPE =
            Pattern.compile(".*(Impl|Manager|Helpers?|Utils?)");
    private static final Pattern GETTER = Pattern.compile("get(?!And[A-Z])[A-Z].*");

    /// Machine-specific paths, package registries, unfinished work, sleeps, mocks and disabled
    /// tests. The brackets keep these patterns from matching themselves.
    private static final List<Pattern> BANNED_PATTERNS =
            Stream.of(
                            "/(?<![\\w.]/)(work|root|home)/",
                            "C:\\\\Users",
                            "repo1?[.]maven[.]",
                            "pypi[.]org",
                            "registry[.]npmjs",
                            "proxy[.]golang",
                            "conda[.]anaconda",
                            "TOD[O]\\b",
                            "FIXM[E]",
                            "Thread[.]sleep",
                            "mockit[o]",
                            "@Disable[d]")
                    .map(Pattern::compile)
                    .toList();

    private static final String EXCEPT = "except:";

    @Test
    void typesAreNamedForWhatTheyAre() {
        assertThat(Syntax.types())
                .filteredOn(type -> NO_NAME_FOR_A_TYPE.matcher(type.name()).matches())
                .isEmpty();
    }

    /// Spring binds properties through JavaBean getters. A `getAnd…` method is a write, as in
    /// `AtomicReference`.
    @Test
    void queriesAreNouns() {
        assertThat(Syntax.methods())
                .filteredOn(m -> GETTER.matcher(m.name()).matches() && !m.isOverride())
                .filteredOn(m -> !m.file().startsWith("integrations/spring/src/test/"))
                .isEmpty();
    }

    @Test
    void noTextHasABannedWord() {
        var found = new ArrayList<String>();
        var banned = phrases(line -> !line.startsWith(EXCEPT));
        var allowed = phrases(line -> line.startsWith(EXCEPT));
        for (var file : SourceTree.texts()) {
            if (file.equals(BANNED)) {
                continue;
            }
            var text = SourceTree.read(file);
            var words = words(text);
            for (var phrase : allowed) {
                words = words.replace(phrase, " - ");
            }
            Stream.concat(
                            banned.stream().filter(words::contains),
                            BANNED_PATTERNS.stream().filter(it -> it.matcher(text).find()))
                    .forEach(match -> found.add(SourceTree.name(file) + ": " + match));
        }

        assertThat(found).isEmpty();
    }

    @Test
    void findsWordsInsideIdentifiers() {
        assertThat(words("// logLevel, LOG_LEVEL")).isEqualTo(" log level log level ");
    }

    /// The words of `text` in lower case, each between two spaces.
    private static String words(String text) {
        var words = new StringBuilder(" ");
        var previous = ' ';
        for (var at = 0; at <= text.length(); at++) {
            var next = at < text.length() ? text.charAt(at) : ' ';
            var isLetter = Character.isLetter(next);
            if ((Character.isLetter(previous) && !isLetter)
                    || (Character.isLowerCase(previous) && Character.isUpperCase(next))) {
                words.append(' ');
            }
            if (isLetter) {
                words.append(Character.toLowerCase(next));
            }
            previous = next;
        }
        return words.toString();
    }

    private static List<String> phrases(Predicate<String> lines) {
        return SourceTree.read(BANNED)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .filter(lines)
                .flatMap(line -> Stream.of(line.replace(EXCEPT, "").split(",", -1)))
                .map(WordsTest::words)
                .toList();
    }
}
