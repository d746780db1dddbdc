package io.balsa.server.main.config;

import io.balsa.server.main.config.Values.Given;
import io.balsa.server.main.config.Values.Source;
import io.balsa.server.setting.Setting;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Settings outside the file, which override it: command line options first, then environment
/// variables. An option for a single key overrides `--set`, and a key's variable overrides its
/// short one. Empty variables are ignored.
public final class Overrides {
    private final Map<String, Given> options = new LinkedHashMap<>();
    private final SortedMap<String, String> variables = new TreeMap<>();

    /// No overrides.
    public static Overrides none() {
        return new Overrides();
    }

    /// Overrides by key, with the highest priority.
    public static Overrides of(Map<String, String> values) {
        var overrides = new Overrides();
        values.forEach((key, value) ->
                overrides.options.put(
                        key, new Given(value, Source.OPTION, key + ", set as an override")));
        return overrides;
    }

    /// Adds environment variables.
    public Overrides variables(Map<String, String> environment) {
        variables.putAll(environment);
        variables.values().removeIf(String::isEmpty);
        return this;
    }

    /// Adds the value of `--set key=value`, unless `key` already has one.
    public Overrides set(String key, String value) {
        options.putIfAbsent(key, new Given(value, Source.OPTION, "--set " + key));
        return this;
    }

    /// Adds the value of an option.
    ///
    /// @param name the option's name, for messages
    /// @param value its text, or a literal; null if it was not given
    public Overrides option(String name, Setting<?> setting, @Nullable Object value) {
        if (value != null) {
            options.put(setting.key(), new Given(value, Source.OPTION, name));
        }
        return this;
    }

    /// Null if there is no override.
    @Nullable Given find(Setting<?> setting) {
        var option = options.get(setting.key());
        var name =
                variables.containsKey(setting.variable())
                        ? setting.variable()
                        : setting.shortVariable();
        var variable = name == null ? null : variables.get(name);
        return option != null || name == null || variable == null
                ? option
                : new Given(variable, Source.VARIABLE, name);
    }

    Map<String, Given> options() {
        return options;
    }

    Set<String> variableNames() {
        return variables.keySet();
    }
}
