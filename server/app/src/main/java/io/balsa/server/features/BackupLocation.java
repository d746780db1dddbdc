package io.balsa.server.features;

import io.balsa.server.setting.SettingType;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/// Where a backup is kept.
///
/// @param url `s3://BUCKET/PATH`, or a directory
/// @param keyFile has the age identities that encrypt it; null if it is not encrypted
public record BackupLocation(String url, @Nullable Path keyFile) {
    /// The type of a setting that holds such a URL.
    public static final SettingType<String> URL =
            SettingType.TEXT
                    .map(String::strip)
                    .that(
                            url -> url.startsWith("s3://") || !url.contains("://"),
                            "s3://BUCKET/PATH, or a directory");
}
