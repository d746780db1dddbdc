package io.balsa.server.config;

/// The effective value of a key, and its source.
///
/// @param value in TOML syntax; empty if it is unset and has no default
/// @param place the file and line, environment variable or option, or "default"
public record EffectiveSetting(String key, String value, SettingSource layer, String place) {}
