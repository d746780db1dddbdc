package io.balsa.server.config;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.StoreOptions;
import io.balsa.server.config.ServerConfig.LogKind;
import io.balsa.server.config.ServerConfig.Storage;
import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.service.memory.HeapPart;

import org.jspecify.annotations.Nullable;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads the `storage` section.
final class StorageConfigReader {
    private static final long DAY_SECONDS = 86_400;
    private static final long FILE_BYTES_MAX = 1 << 30;
    private static final String COMPRESSION = "storage.enable_compression";
    private static final String FLUSH_INTERVAL = "storage.flush_interval_ms";

    private final Settings settings;

    StorageConfigReader(Settings settings) {
        this.settings = settings;
    }

    Storage storage() {
        settings.rejectIfSet(
                "storage.engine", "there is one storage engine, which keeps values on disk");
        return new Storage(
                settings.choice("storage.log", LogKind.SEGMENTED),
                logDirectory(),
                store(),
                scrubIntervalNanos(),
                unusedKeys());
    }

    private @Nullable Path logDirectory() {
        var key = "storage.log_dir";
        var directory = settings.text(key, "");
        try {
            return directory.isBlank() ? null : Path.of(directory);
        } catch (InvalidPathException invalid) {
            settings.addError(key, "log_dir is not a valid path: " + invalid.getMessage());
            return null;
        }
    }

    private StoreOptions store() {
        var defaults = StoreOptions.DEFAULT;
        var heapBytes = Runtime.getRuntime().maxMemory();
        var cache = new Bounds(0, heapBytes / 2, "cache_bytes cannot be negative");
        var file = new Bounds(1, FILE_BYTES_MAX, "file_bytes must be greater than 0");
        var cacheBytes = Math.min(defaults.cacheBytes(), HeapPart.CACHE.bytes(heapBytes));
        return defaults.withCacheBytes(settings.number("storage.cache_bytes", cacheBytes, cache))
                .withFileBytes(settings.number("storage.file_bytes", defaults.fileBytes(), file));
    }

    private long scrubIntervalNanos() {
        var bounds =
                new Bounds(
                        0,
                        366 * DAY_SECONDS,
                        "scrub_interval_secs cannot be negative; 0 means never");
        var seconds = settings.number("storage.scrub_interval_secs", DAY_SECONDS, bounds);
        return seconds == 0 ? Long.MAX_VALUE : SECONDS.toNanos(seconds);
    }

    /// The configuration files of compatible servers have these keys.
    private List<String> unusedKeys() {
        settings.flag(COMPRESSION, true);
        settings.number(
                FLUSH_INTERVAL,
                1_000,
                new Bounds(1, 1_000 * DAY_SECONDS, "flush_interval_ms must be greater than 0"));
        return Stream.of(COMPRESSION, FLUSH_INTERVAL).filter(settings::has).toList();
    }
}
