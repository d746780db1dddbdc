package io.balsa.server.config;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;

import io.balsa.server.service.membership.Address;

import org.jspecify.annotations.Nullable;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The values and errors of a configuration while it is being read. Tracks which keys were
/// requested; any other key in the file is an error.
final class Settings {
    private final TomlFile file;
    private final Overrides overrides;
    private final TreeSet<String> known = new TreeSet<>();
    private final Map<String, EffectiveSetting> configured = new LinkedHashMap<>();
    private final List<ConfigProblem> problems = new ArrayList<>();

    /// @param overrides values that override the file, by key
    Settings(TomlFile file, Overrides overrides) {
        this.file = file;
        this.overrides = overrides;
    }

    /// Whether `key` is set.
    boolean has(String key) {
        return layer(key) != SettingSource.DEFAULT;
    }

    /// The source of the value of `key`.
    SettingSource layer(String key) {
        known.add(key);
        var override = overrides.find(key);
        if (override != null) {
            return override.layer();
        }
        return file.values().containsKey(key) ? SettingSource.FILE : SettingSource.DEFAULT;
    }

    /// The override for `key`, as it was written. The file's value is then ignored.
    Optional<String> override(String key) {
        known.add(key);
        var override = overrides.find(key);
        if (override == null) {
            return Optional.empty();
        }
        file.values().keySet().stream()
                .filter(other -> other.startsWith(key + "["))
                .forEach(known::add);
        return Optional.of(override.value());
    }

    String text(String key, String defaultValue) {
        var override = override(key);
        var value =
                override.isPresent()
                        ? TextNode.valueOf(override.get())
                        : find(key, JsonNode::isTextual, "a quoted string");
        var text = value == null ? defaultValue : value.textValue();
        recordValue(key, quoted(text));
        return text;
    }

    /// Null if it is not set.
    @Nullable Path path(String key) {
        if (!has(key)) {
            recordValue(key, "");
            return null;
        }
        var text = text(key, "");
        if (text.isBlank()) {
            addError(key, key + " cannot be empty: specify a file, or remove the key");
            return null;
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException invalid) {
            addError(key, "%s is not a valid path: %s".formatted(key, invalid.getMessage()));
            return null;
        }
    }

    /// A path whose default is derived from the key `decisive`.
    @Nullable Path path(String key, @Nullable Path defaultValue, String decisive) {
        if (has(key) || defaultValue == null) {
            return path(key);
        }
        recordValue(key, quoted(defaultValue.toString()), decisive);
        return defaultValue;
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    boolean flag(String key, boolean defaultValue) {
        var value = find(key, JsonNode::isBoolean, "true or false");
        var flag = value == null ? defaultValue : value.booleanValue();
        recordValue(key, Boolean.toString(flag));
        return flag;
    }

    long number(String key, long defaultValue, Bounds bounds) {
        var number = checked(key, defaultValue, bounds);
        recordValue(key, Long.toString(number));
        return number;
    }

    /// An optional number.
    Optional<Long> numberIfAny(String key, Bounds bounds) {
        if (!has(key)) {
            recordValue(key, "");
            return Optional.empty();
        }
        return Optional.of(number(key, 0, bounds));
    }

    private long checked(String key, long defaultValue, Bounds bounds) {
        var value = find(key, Settings::isInteger, "an integer");
        if (value == null) {
            return defaultValue;
        }
        var number = value.longValue();
        if (number < bounds.min) {
            addError(key, bounds.tooSmall);
        } else if (number > bounds.max) {
            addError(key, "%s must be at most %d, not %d".formatted(key, bounds.max, number));
        } else {
            return number;
        }
        return defaultValue;
    }

    /// A number from 0 to less than 1.
    double fraction(String key, double defaultValue) {
        return fraction(key, defaultValue, Math.nextDown(1.0), "from 0 to less than 1");
    }

    /// A number from 0 to 1.
    double ratio(String key, double defaultValue) {
        return fraction(key, defaultValue, 1, "from 0 to 1");
    }

    private double fraction(String key, double defaultValue, double max, String range) {
        var value = find(key, JsonNode::isNumber, "a number");
        var fraction = value == null ? defaultValue : value.doubleValue();
        if (!(fraction >= 0 && fraction <= max)) {
            addError(key, "%s must be %s, not %s".formatted(key, range, value));
            return defaultValue;
        }
        recordValue(key, Double.toString(fraction));
        return fraction;
    }

    /// An enum value, case-insensitive.
    <E extends Enum<E>> E choice(String key, E defaultValue) {
        var text = text(key, word(defaultValue));
        var words = new ArrayList<String>();
        for (var choice : defaultValue.getDeclaringClass().getEnumConstants()) {
            if (word(choice).equalsIgnoreCase(text)) {
                return choice;
            }
            words.add(word(choice));
        }
        addError(
                key,
                "%s must be one of %s, not \"%s\"".formatted(key, String.join(", ", words), text));
        return defaultValue;
    }

    /// `read-only` for `READ_ONLY`.
    private static String word(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// @param whenEmpty the error message for an empty string
    Address address(String key, Address defaultValue, String whenEmpty) {
        var text = text(key, defaultValue.toString());
        if (!has(key)) {
            return defaultValue;
        }
        if (text.isBlank()) {
            addError(key, whenEmpty);
            return defaultValue;
        }
        try {
            return Address.parse(text);
        } catch (IllegalArgumentException invalid) {
            addError(key, String.valueOf(invalid.getMessage()));
            return defaultValue;
        }
    }

    /// An optional address.
    @Nullable Address addressIfAny(String key) {
        if (!has(key)) {
            recordValue(key, "");
            return null;
        }
        return address(key, new Address("nowhere", 0), key + " cannot be empty");
    }

    /// The paths of the tables of an array, such as `cluster.peers[0]`.
    List<String> tables(String array) {
        known.add(array);
        var single = file.values().get(array);
        if (single != null && !(single.isArray() && single.isEmpty())) {
            addError(
                    array,
                    "%s must be an array of tables, each under [[%s]]".formatted(array, array));
        }
        var tables = new ArrayList<String>();
        while (true) {
            var table = "%s[%d]".formatted(array, tables.size());
            if (file.values().keySet().stream().noneMatch(key -> key.startsWith(table + "."))) {
                return tables;
            }
            tables.add(table);
        }
    }

    /// Records the effective value of `key`.
    void recordValue(String key, String value) {
        recordValue(key, value, key);
    }

    /// Records the effective value of `key`, which is derived from that of `decisive`.
    void recordValue(String key, String value, String decisive) {
        configured.put(key, new EffectiveSetting(key, value, layer(decisive), place(decisive)));
    }

    /// Reports a key that no longer exists, with a better message than for an unknown one.
    void rejectIfSet(String key, String reason) {
        if (overrides.find(key) != null || file.values().containsKey(key)) {
            known.add(key);
            addError(key, "%s has been removed: %s. Delete this setting".formatted(key, reason));
        }
    }

    void addError(String key, String message) {
        problems.add(new ConfigProblem(placeOrFile(key), message));
    }

    private String place(String key) {
        return layer(key) == SettingSource.DEFAULT ? "default" : placeOrFile(key);
    }

    private String placeOrFile(String key) {
        var override = overrides.find(key);
        return override != null ? override.place() : file.place(key);
    }

    /// All requested settings, in request order.
    ///
    /// @throws ConfigException if there were errors or unknown keys
    List<EffectiveSetting> finish() throws ConfigException {
        for (var key : file.values().keySet()) {
            if (!known.contains(key)) {
                addError(key, SpellingSuggestions.unknown("key", key, known));
            }
        }
        overrides
                .unknown(known)
                .forEach((place, message) -> problems.add(new ConfigProblem(place, message)));
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
        return List.copyOf(configured.values());
    }

    private static boolean isInteger(JsonNode value) {
        return value.isIntegralNumber() && value.canConvertToLong();
    }

    /// The value of `key`; null if it is missing or has the wrong type.
    private @Nullable JsonNode find(String key, Predicate<JsonNode> type, String wanted) {
        var value = override(key).map(Settings::valueOf).orElse(file.values().get(key));
        if (value != null && !type.test(value)) {
            addError(key, "%s must be %s, not %s".formatted(key, wanted, value));
            return null;
        }
        return value;
    }

    private static JsonNode valueOf(String text) {
        if (text.equals("true") || text.equals("false")) {
            return BooleanNode.valueOf(text.equals("true"));
        }
        try {
            return LongNode.valueOf(Long.parseLong(text));
        } catch (NumberFormatException _) {
            return fractionOrText(text);
        }
    }

    private static JsonNode fractionOrText(String text) {
        try {
            return DoubleNode.valueOf(Double.parseDouble(text));
        } catch (NumberFormatException _) {
            return TextNode.valueOf(text);
        }
    }

    /// The allowed range of a number.
    ///
    /// @param tooSmall the message for a number below `min`
    record Bounds(long min, long max, String tooSmall) {}
}
