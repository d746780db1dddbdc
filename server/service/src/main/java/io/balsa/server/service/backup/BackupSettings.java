package io.balsa.server.service.backup;

import java.time.Duration;

/// The settings of the continuous backup.
///
/// @param interval between uploads
/// @param retention how far back a restore can go
public record BackupSettings(BackupLocation location, Duration interval, Duration retention) {}
