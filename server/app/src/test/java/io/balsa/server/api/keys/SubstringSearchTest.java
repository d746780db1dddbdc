package io.balsa.server.api.keys;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.balsa.server.api.keys.KeySearch.SubstringSearch;

import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;

class SubstringSearchTest {

    @Test
    void findsWhatStringFinds() {
        var random = new SplittableRandom(1);
        for (var i = 0; i < 20_000; i++) {
            var text = text(random, 14);
            var pattern = text(random, 6);
            var from = random.nextInt(text.length() + 1);

            assertThat(
                            new SubstringSearch(pattern.getBytes(UTF_8))
                                    .occursIn(text.getBytes(UTF_8), from))
                    .as("%s in %s from %d", pattern, text, from)
                    .isEqualTo(text.indexOf(pattern, from) >= 0);
        }
    }

    private static String text(SplittableRandom random, int lengthMax) {
        return random.ints(random.nextInt(lengthMax), 'a', 'c')
                .mapToObj(Character::toString)
                .collect(joining());
    }

    /// A quadratic search would take hours for this.
    @Test
    void isLinearForAPatternThatNearlyMatchesEverywhere() {
        var search = new SubstringSearch(("a".repeat(3_000_000) + "b").getBytes(UTF_8));

        assertThat(search.occursIn("a".repeat(6_000_000).getBytes(UTF_8), 0)).isFalse();
    }
}
