package io.balsa.server.config;

/// The source of a setting. Each overrides those before it.
public enum SettingSource {
    DEFAULT,
    FILE,
    VARIABLE,
    OPTION
}
