package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;

class LineLengthTest {
    private static final int LINE_MAX = 100;

    @Test
    void noLineIsTooLong() {
        var tooLong = new ArrayList<String>();
        for (var file : SourceTree.withExtension("java")) {
            var lines = SourceTree.read(file).lines().toList();
            for (var i = 0; i < lines.size(); i++) {
                if (lines.get(i).length() > LINE_MAX) {
                    tooLong.add(SourceTree.name(file) + ":" + (i + 1));
                }
            }
        }

        assertThat(tooLong).isEmpty();
    }
}
