package io.balsa.server.main.config;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import io.balsa.server.main.config.ConfigException.Problem;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingType;
import io.balsa.server.setting.SettingValues;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The value of each [Setting], with its source. Only [ConfigReader] changes it, and collects its
/// errors here, so that all are reported at once. An invalid value is replaced by the default.
public final class Values implements SettingValues.Draft {
    /// The variables that Kubernetes injects for each Service, which may be named balsa.
    private static final Pattern KUBERNETES_SERVICE =
            Pattern.compile(".*_(SERVICE_(HOST|PORT.*)|PORT(_\\d+_.*)?)");

    private static final int SPELLING_DISTANCE_MAX = 5;

    private final TomlFile file;
    private final Map<Setting<?>, Given> given = new HashMap<>();
    private final Map<Setting<?>, Object> parsed = new HashMap<>();
    private final List<Problem> problems = new ArrayList<>();

    /// Each overrides those before it.
    enum Source {
        DEFAULT,
        FILE,
        VARIABLE,
        OPTION
    }

    /// A value as it was written.
    ///
    /// @param place the file and line, variable or option
    record Given(Object literal, Source source, String place) {}

    /// The value that a member uses.
    ///
    /// @param value in TOML's syntax; empty if there is none
    /// @param place the file and line, variable or option, or "default"
    public record Effective(Setting<?> setting, String value, String place) {}

    Values(TomlFile file, Overrides overrides) {
        this.file = file;
        for (var setting : Settings.all()) {
            var override = overrides.find(setting);
            var inFile = file.literals().get(setting.key());
            if (override != null) {
                var literal =
                        override.literal instanceof String text
                                ? setting.type().kind().literal(text)
                                : override.literal;
                put(setting, new Given(literal, override.source, override.place));
            } else if (inFile != null) {
                put(setting, new Given(inFile, Source.FILE, file.place(setting.key())));
            }
            var byDefault = setting.byDefault();
            if (byDefault != null) {
                derive(setting, byDefault);
            }
        }
        rejectUnknown(overrides);
    }

    private void put(Setting<?> setting, Given value) {
        given.put(setting, value);
        var problem = parse(setting, value.literal, result -> parsed.put(setting, result));
        if (problem != null) {
            var items = value.literal instanceof List<?> list ? list : List.of();
            var wrong =
                    IntStream.range(0, items.size())
                            .filter(at ->
                                    problem.equals(
                                            parse(setting, items.subList(at, at + 1), _ -> {})));
            reject(setting, wrong.findFirst().orElse(-1), problem);
        }
    }

    /// Returns why `literal` is invalid, or null.
    private static @Nullable String parse(
            Setting<?> setting, Object literal, Consumer<Object> result) {
        try {
            result.accept(setting.type().parser().apply(literal));
            return null;
        } catch (SettingType.Invalid invalid) {
            return invalid.about(setting.label());
        } catch (IllegalArgumentException invalid) {
            return setting.key() + ": " + invalid.getMessage();
        }
    }

    @Override
    public void derive(Setting<?> setting, Object literal) {
        given.putIfAbsent(setting, new Given(literal, Source.DEFAULT, "default"));
        parsed.computeIfAbsent(setting, _ -> setting.type().parser().apply(literal));
    }

    /// Sets the default that follows from `basis`, whose place is shown as its source.
    void derive(Setting<?> setting, Object literal, Setting<?> basis) {
        var place = requireNonNull(given.get(basis)).place;
        given.putIfAbsent(setting, new Given(literal, Source.DEFAULT, place));
        derive(setting, literal);
    }

    /// Replaces a value on behalf of the setting `decisive`.
    void replace(Setting<?> setting, Object literal, Setting<?> decisive) {
        var origin = requireNonNull(given.get(decisive));
        put(setting, new Given(literal, origin.source, origin.place));
    }

    @Override
    @SuppressWarnings("unchecked") // The setting's own type has parsed it.
    public <T> @Nullable T find(Setting<T> setting) {
        return (T) parsed.get(setting);
    }

    /// Whether it is set, validly or not.
    public boolean has(Setting<?> setting) {
        return source(setting) != Source.DEFAULT;
    }

    Source source(Setting<?> setting) {
        var value = given.get(setting);
        return value == null ? Source.DEFAULT : value.source;
    }

    /// In the order of the table, without the internal settings that are not set.
    List<Effective> effective() {
        return Settings.all().stream()
                .filter(setting -> !setting.isInternal() || has(setting))
                .map(this::effective)
                .toList();
    }

    Effective effective(Setting<?> setting) {
        var value = given.get(setting);
        return value == null
                ? new Effective(setting, "", "default")
                : new Effective(setting, SettingType.format(value.literal), value.place);
    }

    // ---- Errors ----

    @Override
    public void reject(Setting<?> setting, String message) {
        problems.add(new Problem(has(setting) ? effective(setting).place : file.name(), message));
    }

    /// Rejects one item of a list.
    void reject(Setting<?> setting, int item, String message) {
        var place =
                source(setting) == Source.FILE
                        ? file.place("%s[%d]".formatted(setting, item), setting.key())
                        : effective(setting).place;
        problems.add(new Problem(place, message));
    }

    void throwProblems() throws ConfigException {
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }

    private void rejectUnknown(Overrides overrides) {
        var keys = Settings.all().stream().map(Setting::key).toList();
        file.literals().keySet().forEach(key -> expectKnown(file.place(key), "key", key, keys));
        overrides.options().forEach((key, option) -> expectKnown(option.place, "key", key, keys));
        var variables = Settings.all().stream().map(Setting::variable).toList();
        var sections =
                keys.stream()
                        .map(key ->
                                "BALSA_" + key.replaceFirst("\\..*", "_").toUpperCase(Locale.ROOT))
                        .collect(toSet());
        for (var name : overrides.variableNames()) {
            if (sections.stream().anyMatch(name::startsWith)
                    && !KUBERNETES_SERVICE.matcher(name).matches()) {
                expectKnown(name, "variable", name, variables);
            }
        }
    }

    private void expectKnown(String place, String kind, String word, List<String> known) {
        if (!known.contains(word)) {
            var hint = nearest(word, known).map("; did you mean %s?"::formatted).orElse("");
            problems.add(new Problem(place, "unknown %s %s%s".formatted(kind, word, hint)));
        }
    }

    /// The most similar candidate, if it is similar enough.
    private static Optional<String> nearest(String word, List<String> candidates) {
        var stutter = word.replaceFirst("^BALSA_NODE_", "BALSA_NODE_NODE_");
        if (candidates.contains(stutter)) { // The section is repeated in node.node_id.
            return Optional.of(stutter);
        }
        var allowed = Math.min(SPELLING_DISTANCE_MAX, word.length() * 2 / 5);
        return candidates.stream()
                .min(Comparator.comparingInt(candidate -> distance(word, candidate)))
                .filter(candidate -> distance(word, candidate) <= allowed);
    }

    /// The Levenshtein distance between `from` and `to`.
    private static int distance(String from, String to) {
        var row = IntStream.rangeClosed(0, to.length()).toArray();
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
