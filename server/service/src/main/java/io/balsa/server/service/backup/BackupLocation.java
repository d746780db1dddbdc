package io.balsa.server.service.backup;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/// Where a backup is kept.
///
/// @param url `s3://BUCKET/PATH`, or a directory
/// @param keyFile has the age identities that encrypt it; null if it is not encrypted
public record BackupLocation(String url, @Nullable Path keyFile) {}
