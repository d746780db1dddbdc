package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.util.List;

class BytesTest {
    private static final Bytes BINARY = Bytes.copyOf(new byte[] {-1, 0});

    @Test
    void ordersAsUnsignedBytes() {
        assertThat(List.of(Bytes.EMPTY, Bytes.of("a"), Bytes.of("ab"), Bytes.of("b"), BINARY))
                .isSorted();
    }

    @Test
    void cannotBeChangedThroughItsSourceOrItsViews() {
        var source = new byte[] {'a'};
        var buffer = ByteBuffer.wrap(source);
        var copies = List.of(Bytes.copyOf(source), Bytes.copyOf(buffer));

        source[0] = 'b';
        copies.forEach(copy -> copy.toArray()[0] = 'c');

        assertThat(copies).containsOnly(Bytes.of("a")).allMatch(copy -> copy.buffer().isReadOnly());
        assertThat(buffer.position()).isZero();
    }

    @Test
    void equalContentIsEqualHoweverItWasBuilt() {
        var built = Bytes.of("xa").slice(1).concat(Bytes.of("bx").slice(0, 1));

        assertThat(built).isEqualTo(Bytes.of("ab")).hasSameHashCodeAs(Bytes.of("ab"));
    }

    @Test
    void encodesAndDecodesSupplementaryCharacters() {
        assertThat(Bytes.of("a\uD83D\uDE00").text()).isEqualTo("a\uD83D\uDE00");
    }

    @ParameterizedTest(name = "{index}")
    @ValueSource(strings = {"\uD83D", "\uDE00a", "\uD83Da"})
    void rejectsUnpairedSurrogates(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Bytes.of(text));
    }

    @Test
    void displaysButDoesNotDecodeInvalidUtf8() {
        assertThat(BINARY).hasToString("0xff00");
        assertThatIllegalStateException().isThrownBy(BINARY::text);
    }
}
