package io.balsa.server.config;

/// The value in effect for a key, and its source.
///
/// @param value as written in TOML; empty if it is not set and has no default
/// @param place the file with its line, the variable or the option, or "default"
public record EffectiveSetting(String key, String value, SettingSource layer, String place) {}
