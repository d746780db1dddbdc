package io.balsa.server.setting;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/// One key of the configuration. The methods that complete it are only called where it is declared.
///
/// @param <T> the value, as the code uses it
public final class Setting<T> {
    /// The section of test hooks, and of what only etcd's flags set. It is not documented, and may
    /// change in any release.
    private static final String INTERNAL = "internal.";

    private final String key;
    private final SettingType<T> type;
    private final String text;
    private @Nullable Object byDefault;
    private @Nullable String option;
    private @Nullable String shortVariable;
    private @Nullable String etcdFlag;
    private String label;
    private boolean isReloadable;
    private @Nullable Setting<?> reloadableWhileSame;
    private boolean isShared;

    public Setting(String key, SettingType<T> type, String text) {
        this.key = key;
        this.type = type;
        this.text = text;
        label = key;
    }

    /// A setting that is not documented.
    public static <T> Setting<T> internal(String name, SettingType<T> type) {
        return new Setting<>(INTERNAL + name, type, "");
    }

    /// Sets the default.
    ///
    /// @param literal as in a file
    public Setting<T> or(Object literal) {
        byDefault = literal instanceof Integer small ? (Object) small.longValue() : literal;
        return this;
    }

    /// Gives it an option of `balsa serve`.
    ///
    /// @param synopsis such as `--data-dir DIR`
    public Setting<T> option(String synopsis) {
        option = synopsis;
        return this;
    }

    public Setting<T> variable(String shortName) {
        shortVariable = shortName;
        return this;
    }

    public Setting<T> etcd(String flag) {
        etcdFlag = flag;
        return this;
    }

    /// Errors call it by this name instead of its key, as the OpenRaft store does.
    public Setting<T> called(String name) {
        label = name;
        return this;
    }

    public Setting<T> reloadable() {
        isReloadable = true;
        return this;
    }

    /// Reloadable, unless `other` has changed too.
    public Setting<T> reloadableWhileSame(Setting<?> other) {
        reloadableWhileSame = other;
        return reloadable();
    }

    public Setting<T> shared() {
        isShared = true;
        return this;
    }

    /// Such as `raft.priority`.
    public String key() {
        return key;
    }

    public SettingType<T> type() {
        return type;
    }

    /// What it does, in Markdown, with links relative to the reference page.
    public String text() {
        return text;
    }

    /// The text without its markup.
    public String plainText() {
        return text.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1").replace("`", "");
    }

    /// A literal; null if there is none, or if it depends on other settings.
    public @Nullable Object byDefault() {
        return byDefault;
    }

    /// That literal in TOML's syntax; empty if there is none.
    public String defaultText() {
        return byDefault == null ? "" : SettingType.format(byDefault);
    }

    /// Its own option of `balsa serve`, with the name of the parameter.
    public @Nullable String option() {
        return option;
    }

    /// Such as `BALSA_RAFT_PRIORITY`.
    public String variable() {
        return "BALSA_" + key.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    public @Nullable String shortVariable() {
        return shortVariable;
    }

    /// The flag that sets it under `balsa etcd`, without dashes.
    public @Nullable String etcdFlag() {
        return etcdFlag;
    }

    public String label() {
        return label;
    }

    /// Whether a change takes effect without a restart.
    public boolean isReloadable() {
        return isReloadable;
    }

    /// The setting that must keep its value for this one to be reloaded; null if there is none.
    public @Nullable Setting<?> reloadCondition() {
        return reloadableWhileSame;
    }

    /// Whether a cluster is unsafe or unpredictable if its members disagree on it. They compare
    /// these values, and anyone may read them.
    public boolean isShared() {
        return isShared;
    }

    public boolean isInternal() {
        return key.startsWith(INTERNAL);
    }

    @Override
    public String toString() {
        return key;
    }
}
