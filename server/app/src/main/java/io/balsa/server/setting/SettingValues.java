package io.balsa.server.setting;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/// The value of each [Setting].
public interface SettingValues {
    /// The value of a setting that has a default.
    default <T> T get(Setting<T> setting) {
        return requireNonNull(find(setting), setting.key());
    }

    /// Null if it is not set, and has no default.
    <T> @Nullable T find(Setting<T> setting);

    /// The values while the configuration is being read.
    interface Draft extends SettingValues {
        /// Sets a default that depends on other settings.
        ///
        /// @param literal as in a file
        void derive(Setting<?> setting, Object literal);

        /// Reports an error at the place where `setting` is set.
        void reject(Setting<?> setting, String message);
    }
}
