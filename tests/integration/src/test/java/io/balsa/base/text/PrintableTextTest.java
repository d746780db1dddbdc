package io.balsa.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrintableTextTest {
    @Test
    void leavesPrintableTextUnchanged() {
        var words = "member 2 at host:2380, größer, 成员, \uD83D\uDE00";

        assertThat(PrintableText.of(words)).isSameAs(words);
    }

    /// Line ends, control characters for terminals, text that runs from right to left, halves of
    /// surrogate pairs.
    @ParameterizedTest
    @CsvSource({
        "0x0a", "0x0d", "0x1b", "0x7f", "0x85", "0x9b", "0x2028", "0x2029", "0x202e", "0x2066",
        "0xfeff", "0xd800"
    })
    void escapesControlCharacters(int character) {
        var text = "a" + (char) character + "b";

        assertThat(PrintableText.of(text)).isEqualTo("a\\u%04xb".formatted(character));
    }

    @Test
    void escapesSupplementaryCharacters() {
        assertThat(PrintableText.of(Character.toString(0xe0041))).isEqualTo("\\udb40\\udc41");
    }
}
