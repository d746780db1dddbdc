package io.balsa.server.config;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Settings outside the file, which override it: command line options first, then environment
/// variables.
///
/// Every key has a variable, such as `BALSA_RAFT_ELECTION_TIMEOUT_MS` for
/// `raft.election_timeout_ms`. A few also have a short one, which the long one overrides. An option
/// for a single key overrides `--set`. Empty variables are ignored.
///
/// `cluster.peers`, the only key with a list, is written as `2=127.0.0.1:22380,3=127.0.0.1:32380`.
public final class Overrides {
    private static final String PREFIX = "BALSA_";

    /// The short variables, by key.
    private static final Map<String, String> SHORT =
            new TreeMap<>(
                    Map.of(
                            "node.node_id", "NODE_ID",
                            "node.listen_addr", "LISTEN_ADDR",
                            "node.data_dir", "DATA_DIR",
                            "http.port", "HTTP_PORT",
                            "logging.level", "LOG_LEVEL"));

    /// The variables that Kubernetes injects for each Service, which may be named balsa.
    private static final Pattern KUBERNETES_SERVICE =
            Pattern.compile(".*_(SERVICE_(HOST|PORT.*)|PORT(_\\d+_.*)?)");

    private final Map<String, Given> options = new LinkedHashMap<>();
    private final SortedMap<String, String> variables = new TreeMap<>();

    /// A value as it was written.
    ///
    /// @param place the option or the variable
    record Given(String value, SettingSource layer, String place) {}

    /// No overrides.
    public static Overrides none() {
        return new Overrides();
    }

    /// Overrides by key, with the highest priority.
    public static Overrides of(Map<String, String> values) {
        var overrides = new Overrides();
        values.forEach((key, value) -> overrides.option(key + ", set as an override", key, value));
        return overrides;
    }

    /// Adds environment variables.
    public Overrides variables(Map<String, String> environment) {
        environment.forEach((name, value) -> {
            if (!value.isEmpty()) {
                variables.put(name, value);
            }
        });
        return this;
    }

    /// Adds the value of `--set key=value`, unless `key` already has one.
    public Overrides set(String key, String value) {
        options.putIfAbsent(key, new Given(value, SettingSource.OPTION, "--set " + key));
        return this;
    }

    /// Adds the option for `key`; null if it was not given.
    ///
    /// @param name the option's name, for messages
    public Overrides option(String name, String key, @Nullable String value) {
        if (value != null) {
            options.put(key, new Given(value, SettingSource.OPTION, name));
        }
        return this;
    }

    /// The override for `key`, or null if there is none.
    @Nullable Given find(String key) {
        var option = options.get(key);
        return option != null ? option : ofVariable(variable(key), SHORT.get(key));
    }

    private @Nullable Given ofVariable(String name, @Nullable String shortName) {
        var value = variables.get(name);
        if (value != null) {
            return new Given(value, SettingSource.VARIABLE, name);
        }
        var other = shortName == null ? null : variables.get(shortName);
        return other == null
                ? null
                : new Given(other, SettingSource.VARIABLE, String.valueOf(shortName));
    }

    /// The variable of a key.
    static String variable(String key) {
        return PREFIX + key.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /// Overrides for keys that do not exist, with a message for each.
    Map<String, String> unknown(Set<String> known) {
        var unknown = new LinkedHashMap<String, String>();
        options.forEach((key, given) -> {
            if (!known.contains(key)) {
                unknown.put(given.place, SpellingSuggestions.unknown("key", key, known));
            }
        });
        var names = new TreeSet<String>();
        var sections = new TreeSet<String>();
        for (var key : known) {
            names.add(variable(key));
            sections.add(variable(key.replaceFirst("\\..*", "")) + "_");
        }
        for (var name : variables.keySet()) {
            var isOurs = sections.stream().anyMatch(name::startsWith);
            if (isOurs && !names.contains(name) && !KUBERNETES_SERVICE.matcher(name).matches()) {
                unknown.put(name, SpellingSuggestions.unknown("variable", name, names));
            }
        }
        return unknown;
    }
}
