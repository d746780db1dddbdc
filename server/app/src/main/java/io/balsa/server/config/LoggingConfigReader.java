package io.balsa.server.config;

import io.balsa.server.config.ServerConfig.Audit;
import io.balsa.server.config.ServerConfig.Format;
import io.balsa.server.config.ServerConfig.Level;
import io.balsa.server.config.ServerConfig.LogRotation;
import io.balsa.server.config.ServerConfig.Logging;
import io.balsa.server.config.Settings.Bounds;

import java.util.List;
import java.util.stream.Stream;

/// Reads the `logging` section.
final class LoggingConfigReader {
    private static final int RETENTION_MAX = 100_000;

    private final Settings settings;

    LoggingConfigReader(Settings settings) {
        this.settings = settings;
    }

    Logging logging() {
        return new Logging(
                settings.choice("logging.level", Level.INFO),
                settings.choice("logging.format", Format.TEXT),
                settings.choice("logging.audit", Audit.OFF),
                outputs(),
                new LogRotation(
                        orNever("file_bytes_max", LimitConfigReader.BYTES_MAX),
                        (int) orNever("retention_days", RETENTION_MAX),
                        (int) orNever("retention_files", RETENTION_MAX)));
    }

    private List<String> outputs() {
        var key = "logging.outputs";
        var outputs =
                Stream.of(settings.text(key, "stderr").split(",", -1))
                        .map(String::strip)
                        .filter(output -> !output.isEmpty())
                        .distinct()
                        .toList();
        if (outputs.isEmpty()) {
            settings.addError(key, key + " must list stderr, stdout or files");
        }
        return outputs;
    }

    private long orNever(String key, long max) {
        var bounds = new Bounds(0, max, key + " cannot be negative; 0 means never");
        return settings.number("logging." + key, 0, bounds);
    }
}
