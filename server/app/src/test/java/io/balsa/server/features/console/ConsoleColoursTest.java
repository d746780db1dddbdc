package io.balsa.server.features.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Checks text contrast against WCAG 2.2, level AA.
class ConsoleColoursTest {
    private static final Path STYLE =
            Path.of("src/main/resources/io/balsa/server/features/console/style.css");

    private static final double TEXT_MIN = 4.5;

    @ParameterizedTest
    @CsvSource({
        "text, page",
        "text, side",
        "text, tint",
        "text, bad-tint",
        "text, warning-tint",
        "text, added",
        "text, removed",
        "weak, page",
        "weak, side",
        "accent, page",
        "accent, tint",
        "on-accent, accent",
        "bad, page",
        "bad, side",
        "bad, bad-tint",
        "good, good-tint",
        "warning, warning-tint",
        "on-accent, bad",
        "orange, side",
        "violet, side",
        "accent, side"
    })
    void canBeReadInBothThemes(String text, String ground) throws Exception {
        for (var theme = 1; theme <= 2; theme++) {
            var lights = new double[] {luminance(text, theme), luminance(ground, theme)};
            var contrast =
                    (Math.max(lights[0], lights[1]) + 0.05)
                            / (Math.min(lights[0], lights[1]) + 0.05);
            assertThat(contrast).isGreaterThanOrEqualTo(TEXT_MIN);
        }
    }

    /// @param theme 1 for the light one, 2 for the dark one
    private static double luminance(String colour, int theme) throws IOException {
        var rule = "--%s: light-dark\\(#(\\w+), #(\\w+)\\)".formatted(colour);
        var found = Pattern.compile(rule).matcher(Files.readString(STYLE));
        assertThat(found.find()).as(colour).isTrue();
        var digits = found.group(theme);
        var full = digits.length() == 3 ? digits.replaceAll("\\w", "$0$0") : digits;
        var rgb = Integer.parseInt(full, 16);
        return 0.2126 * linear(rgb >> 16)
                + 0.7152 * linear((rgb >> 8) & 255)
                + 0.0722 * linear(rgb & 255);
    }

    private static double linear(int part) {
        var value = part / 255.0;
        return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
    }
}
