package io.balsa.cli.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

import io.balsa.cli.terminal.CommandLineFailure;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates etcd's flags for logging, metrics and tracing.
final class EtcdTelemetry {
    private static final String ROTATION = "log-rotation-config-json";
    private static final long ROTATION_MEBIBYTES = 100;

    private final EtcdFlags flags;
    private final Map<String, String> settings;
    private final List<String> notes;

    /// Consumes its flags from `flags`, and adds to `settings` and `notes`.
    EtcdTelemetry(EtcdFlags flags, Map<String, String> settings, List<String> notes) {
        this.flags = flags;
        this.settings = settings;
        this.notes = notes;
    }

    void translate() {
        level();
        format();
        outputs();
        if (flags.take("metrics", "basic").equals("extensive")) {
            settings.put("metrics.extensive", "true");
        }
        if (flags.takeSwitch("enable-log-rotation", false)) {
            rotation();
        }
        if (flags.takeSwitch("enable-distributed-tracing", false)) {
            tracing();
        }
    }

    private void level() {
        var given = flags.take("log-level", "").toLowerCase(Locale.ROOT);
        var level =
                switch (given) {
                    case "", "debug", "info", "warn", "error" -> given;
                    case "warning" -> "warn";
                    case "dpanic", "panic", "fatal" -> "error";
                    default ->
                            throw CommandLineFailure.usage(
                                    "--log-level must be debug, info, warn, error, panic or fatal,"
                                            + " not '%s'".formatted(given));
                };
        if (flags.takeSwitch("debug", false)) {
            settings.put("logging.level", "debug");
        } else if (!level.isEmpty()) {
            settings.put("logging.level", level);
        }
    }

    private void format() {
        var format = flags.take("log-format", "");
        switch (format) {
            case "" -> {}
            case "json" -> settings.put("logging.format", "json");
            case "console" -> settings.put("logging.format", "text");
            default ->
                    throw CommandLineFailure.usage(
                            "--log-format must be json or console, not '%s'".formatted(format));
        }
    }

    /// systemd writes a service's stderr to the journal.
    private void outputs() {
        var outputs = flags.take("log-outputs", "");
        if (!outputs.isBlank()) {
            settings.put(
                    "logging.outputs",
                    Stream.of(outputs.split(",", -1))
                            .map(each -> each.matches("default|systemd/journal") ? "stderr" : each)
                            .collect(Collectors.joining(",")));
        }
    }

    private void rotation() {
        var config = json(flags.take(ROTATION, "{}"));
        var size = config.path("maxsize").asLong();
        settings.put("logging.file_bytes_max", "" + ((size > 0 ? size : ROTATION_MEBIBYTES) << 20));
        settings.put("logging.retention_days", "" + config.path("maxage").asLong());
        settings.put("logging.retention_files", "" + config.path("maxbackups").asLong());
        if (config.path("compress").asBoolean()) {
            notes.add("--%s: rotated files are not compressed".formatted(ROTATION));
        }
    }

    /// Go matches keys regardless of case.
    private static JsonNode json(String text) {
        try {
            return new JsonMapper().readTree(text.toLowerCase(Locale.ROOT));
        } catch (JsonProcessingException invalid) {
            throw CommandLineFailure.usage(
                    "--%s is not valid JSON: %s".formatted(ROTATION, invalid.getOriginalMessage()));
        }
    }

    /// etcd exports by OTLP/gRPC, and Balsa by OTLP/HTTP, which collectors serve on the next port.
    private void tracing() {
        var address = flags.take("distributed-tracing-address", "localhost:4317");
        var endpoint = "http://%s/v1/traces".formatted(address.replaceFirst(":4317$", ":4318"));
        var perMillion = Long.parseLong(flags.take("distributed-tracing-sampling-rate", "0"));
        settings.put("tracing.enabled", "true");
        settings.put("tracing.endpoint", endpoint);
        settings.put("tracing.sample_ratio", BigDecimal.valueOf(perMillion, 6).toPlainString());
        settings.put(
                "tracing.service_name", flags.take("distributed-tracing-service-name", "etcd"));
        notes.add("traces are sent by OTLP/HTTP, not OTLP/gRPC, to " + endpoint);
    }
}
