package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.cli.serve.EtcdFlag.Copied;
import io.balsa.cli.serve.EtcdFlag.Ignored;
import io.balsa.cli.serve.EtcdFlag.Refused;
import io.balsa.cli.serve.EtcdFlag.Removed;
import io.balsa.cli.serve.EtcdFlag.Renamed;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.Settings;
import io.balsa.server.setting.Setting;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Holds the table against etcd's flags, against what `balsa etcd` does, and against the
/// documentation, whose table `-Dgolden.rewrite` records.
class EtcdFlagTableTest {
    private static final Path PAGE = Path.of("../../docs/operate/etcd-flags.md");
    private static final String HEAD = "| Flags | In Balsa |\n| --- | --- |\n";

    private static List<EtcdFlag> flags(Class<?> treatment) {
        var flags =
                EtcdFlagTable.ALL.stream()
                        .filter(it -> treatment.isInstance(it.treatment()))
                        .toList();
        assertThat(flags).isNotEmpty();
        return flags;
    }

    private static EtcdSettings settings(EtcdFlag flag, String value) {
        return EtcdSettings.of(EtcdFlags.of(List.of("--" + flag.name() + "=" + value), Map.of()));
    }

    private static String on(EtcdFlag flag) {
        return flag.type() == EtcdValueType.DURATION ? "1s" : "1";
    }

    private static String off(EtcdFlag flag) {
        return switch (flag.type()) {
            case TEXT, LIST -> "";
            case SWITCH, NUMBER, SIGNED, DURATION, OBSOLETE -> "0";
        };
    }

    @Test
    void hasEveryFlagOfEtcdWithItsType() throws IOException {
        var ours =
                EtcdFlagTable.ALL.stream()
                        .map(it -> it.name() + " " + it.type().toString().replace("list", "text"))
                        .toList();

        try (var list = getClass().getResourceAsStream("etcd-flags.txt")) {
            var theirs =
                    new String(list.readAllBytes(), UTF_8)
                            .lines()
                            .filter(line -> !line.startsWith("#"))
                            .map(line -> line.replaceFirst(" 3\\..*", ""))
                            .toList();
            assertThat(ours).containsAll(theirs);
        }
        assertThat(EtcdFlagTable.ALL).extracting(EtcdFlag::name).doesNotHaveDuplicates();
    }

    @Test
    void otherNamesLeadToAFlag() {
        for (var flag : flags(Renamed.class)) {
            var current = EtcdFlagTable.find(((Renamed) flag.treatment()).current());
            assertThat(current).as(flag.name()).extracting(EtcdFlag::type).isEqualTo(flag.type());
        }
        assertThat(EtcdFlagTable.ALL)
                .extracting(EtcdFlag::name)
                .containsAll(EtcdConfigFile.FLAGS.values());
    }

    @Test
    void everyFlagThatASettingNamesIsImplemented() {
        var implemented =
                Stream.of(Copied.class, EtcdFlag.Translated.class)
                        .flatMap(each -> flags(each).stream());

        assertThat(implemented.map(EtcdFlag::name))
                .containsAll(
                        Settings.all().stream()
                                .map(Setting::etcdFlag)
                                .filter(Objects::nonNull)
                                .toList());
    }

    @Test
    void noSwitchSwallowsTheNextFlag() {
        for (var flag : EtcdFlagTable.ALL) {
            if (!flag.type().needsValue()) {
                var flags = EtcdFlags.of(List.of("--" + flag.name(), "--name=a"), Map.of());
                assertThat(flags.take("name")).as(flag.name()).isEqualTo("a");
            }
        }
    }

    @Test
    void noValueThatMeansOffIsRefused() throws ConfigException {
        for (var flag : EtcdFlagTable.ALL) {
            // A member cannot do without these.
            if (!flag.name().matches("listen-(peer|client)-urls|initial-advertise-peer-urls")) {
                ConfigReader.read(null, settings(flag, off(flag)).overrides(Map.of()));
            }
        }
    }

    @Test
    void aRefusalNamesTheAlternative() {
        for (var flag : flags(Refused.class)) {
            assertThatThrownBy(() -> settings(flag, on(flag)))
                    .hasMessageStartingWith("--" + flag.name())
                    .hasMessageEndingWith(((Refused) flag.treatment()).alternative());
        }
    }

    @Test
    void aRemovedFlagIsRefusedOnlyOnTheCommandLine() {
        for (var flag : flags(Removed.class)) {
            assertThatThrownBy(() -> settings(flag, on(flag))).hasMessageContaining("v3 API");

            var flags = EtcdFlags.of(List.of(), Map.of(flag.variable(), on(flag)));
            EtcdSettings.of(flags);
            assertThat(flags.warnings()).singleElement().asString().startsWith(flag.variable());
        }
    }

    @Test
    void aFlagWithoutMeaningIsLoggedOnce() {
        for (var flag : flags(Ignored.class)) {
            assertThat(settings(flag, on(flag)).notes())
                    .filteredOn(note -> note.startsWith("--" + flag.name() + " has no effect: "))
                    .hasSize(1);
        }
    }

    @Test
    void aNumberBeyondTheMaximumOfItsSettingIsLowered() throws ConfigException {
        for (var flag : flags(Copied.class)) {
            var setting = requireNonNull(Settings.ofEtcdFlag(flag.name()));
            if (setting.type().max() < Long.MAX_VALUE) {
                var huge = flag.type() == EtcdValueType.DURATION ? "9999h" : "" + Long.MAX_VALUE;
                var settings = settings(flag, huge);

                assertThat(settings.values()).containsEntry(setting, setting.type().max());
                assertThat(settings.notes()).anyMatch(note -> note.contains("is lowered"));
                var _ = setting.type().parser().apply(setting.type().max());
            }
        }
    }

    @Test
    void theDocumentationHasTheSameTable() throws IOException {
        var flags = new LinkedHashMap<String, List<String>>();
        EtcdFlagTable.ALL.stream()
                .filter(it -> it.description().matches("(no effect|refused).*"))
                .sorted(Comparator.comparing(EtcdFlag::name))
                .forEach(it ->
                        flags.computeIfAbsent(it.description(), _ -> new ArrayList<>())
                                .add("--" + it.name()));
        var rows = new StringBuilder();
        flags.forEach((effect, names) ->
                rows.append(markdown("| %s | %s |\n".formatted(String.join(", ", names), effect))));
        var page = Files.readString(PAGE);
        var expected = page.substring(0, page.indexOf(HEAD)) + HEAD + rows;
        if (System.getProperty("golden.rewrite") != null) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).as("-Dgolden.rewrite updates the page").content().isEqualTo(expected);
    }

    /// Sets flags and keys as code.
    private static String markdown(String text) {
        return text.replaceAll("--[a-z0-9.-]+|\\b[a-z_]+\\.[a-z_]+\\b", "`$0`");
    }
}
