package io.balsa.cli.member;

import org.jspecify.annotations.Nullable;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The connection settings from one place: flags, environment variables, or a context.
///
/// @param place how a message refers to a setting of this source, such as `BALSA_USER`
public record ConnectionSource(
        Function<ConnectionSetting, String> place, Map<ConnectionSetting, String> values) {
    /// The flags that begin with `prefix`, such as `--`.
    ///
    /// @param values returns null for a flag that was not given
    public static ConnectionSource ofFlags(
            String prefix, Function<ConnectionSetting, @Nullable Object> values) {
        return of(setting -> prefix + setting.key(), values);
    }

    /// The variables that begin with `prefix`, such as `BALSA_`. Empty ones are ignored.
    public static ConnectionSource ofVariables(String prefix, Map<String, String> environment) {
        return of(
                setting -> prefix + setting.name(),
                setting -> {
                    var value = environment.getOrDefault(prefix + setting.name(), "");
                    return value.isEmpty() ? null : value;
                });
    }

    private static ConnectionSource of(
            Function<ConnectionSetting, String> place,
            Function<ConnectionSetting, @Nullable Object> values) {
        var given = new EnumMap<ConnectionSetting, String>(ConnectionSetting.class);
        for (var setting : ConnectionSetting.values()) {
            var value = values.apply(setting);
            if (value != null) {
                given.put(setting, value.toString());
            }
        }
        return new ConnectionSource(place, given);
    }

    public boolean has(ConnectionSetting setting) {
        return values.containsKey(setting);
    }

    /// The value; empty if there is none.
    public String get(ConnectionSetting setting) {
        return values.getOrDefault(setting, "");
    }

    /// The user without the password; empty if there is none.
    public String userName() {
        return get(ConnectionSetting.USER).split(":", 2)[0];
    }

    /// Only the password, if this source does not select a cluster or a user of its own.
    ConnectionSource password() {
        var isOwn = has(ConnectionSetting.ENDPOINTS) || has(ConnectionSetting.USER);
        var passwords = Set.of(ConnectionSetting.PASSWORD, ConnectionSetting.PASSWORD_FILE);
        return of(
                place,
                setting -> !isOwn && passwords.contains(setting) ? values.get(setting) : null);
    }

    /// A setting of a connection. Its flag, variables and key in a context are named after it.
    public enum ConnectionSetting {
        ENDPOINTS,
        TLS_DIR,
        CACERT,
        CERT,
        KEY,
        USER,
        PASSWORD,
        PASSWORD_FILE,
        ADMIN_TOKEN_FILE;

        /// Its name in a context, and as a flag without the dashes.
        public String key() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// Whether its value is the path of a file or a directory.
        public boolean isPath() {
            return this != ENDPOINTS && this != USER && this != PASSWORD;
        }
    }
}
