package io.balsa.server.main.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.main.config.Values.Effective;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Walks the table of settings. `-Dgolden.rewrite` writes it to the reference page.
class SettingsTest {
    private static final Path PAGE = Path.of("../../docs/operate/configuration.md");
    private static final String HEAD = "| Key | Default | Description |\n| --- | --- | --- |\n";

    static List<Setting<?>> all() {
        return Settings.all();
    }

    @Test
    void thereAreAtMostAHundred() {
        assertThat(Settings.documented()).hasSizeLessThanOrEqualTo(100);
    }

    @ParameterizedTest
    @MethodSource("all")
    void aValueOfAnotherTypeIsRejectedWithItsLine(Setting<?> setting) {
        var wrong = setting.type().kind() == SettingType.Kind.FLAG ? "1" : "true";

        assertThatThrownBy(() -> read("\n%s = %s".formatted(setting, wrong), Map.of()))
                .hasMessageStartingWith("c:2: %s must be ", setting.label());
    }

    @ParameterizedTest
    @MethodSource("all")
    void aNumberOutOfRangeIsRejected(Setting<?> setting) {
        if (setting.type().kind() == SettingType.Kind.INTEGER) {
            var tooLarge = BigInteger.valueOf(setting.type().max()).add(BigInteger.ONE);
            for (var number : List.of("-1", tooLarge.toString())) {
                assertThatThrownBy(() -> read("", Map.of(setting.variable(), number)))
                        .hasMessageStartingWith("%s: %s ", setting.variable(), setting.label());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void theDefaultCanBeWrittenInAFileAndInAVariable(Setting<?> setting) throws Exception {
        var text = setting.defaultText();
        if (!text.matches("|\"\"")) {
            var variable = Map.of(setting.variable(), "" + setting.byDefault());

            assertThat(read(setting + " = " + text, Map.of()).effective())
                    .contains(new Effective(setting, text, "c:1"));
            assertThat(read("", variable).effective())
                    .contains(new Effective(setting, text, setting.variable()));
        }
    }

    @Test
    void findsTheLineInEveryFormOfToml() throws Exception {
        var text =
                "raft = {priority = 1}\n'logging' . outputs ="
                        + " [\n#"
                        + " a.log\n'b',\n]\n[cluster]\nname = ''";

        assertThat(read(text, Map.of()).effective())
                .contains(
                        new Effective(Settings.PRIORITY, "1", "c:1"),
                        new Effective(Settings.LOG_OUTPUTS, "[\"b\"]", "c:5"),
                        new Effective(Settings.CLUSTER_NAME, "\"\"", "c:7"));
    }

    @Test
    void theReferencePageHasTheSameTable() throws IOException {
        var page = Files.readString(PAGE);
        var rows =
                Settings.documented().stream().map(SettingsTest::row).collect(Collectors.joining());
        var expected = page.substring(0, page.indexOf(HEAD)) + HEAD + rows;
        if (System.getProperty("golden.rewrite") != null) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).as("-Dgolden.rewrite updates the page").content().isEqualTo(expected);
    }

    private static String row(Setting<?> setting) {
        var text = new StringJoiner(" ").add(setting.text());
        var names =
                Stream.of(setting.option(), setting.shortVariable())
                        .filter(Objects::nonNull)
                        .map(name -> "`" + name.replaceFirst(" .*", "") + "`")
                        .toList();
        if (!names.isEmpty()) {
            text.add("Also " + String.join(" and ", names) + ".");
        }
        if (setting.isShared()) {
            text.add("*Shared.*");
        }
        if (setting.isReloadable()) {
            text.add("*Reloadable.*");
        }
        var byDefault =
                setting.defaultText().matches("|\"\"") ? "" : "`" + setting.defaultText() + "` ";
        return "| `%s` | %s| %s |\n".formatted(setting, byDefault, text);
    }

    private static ServerConfig read(String text, Map<String, String> variables)
            throws ConfigException {
        return ConfigReader.read("c", text, Overrides.none().variables(variables));
    }
}
