package io.balsa.server.telemetry.metrics;

import java.util.Map;
import java.util.regex.Pattern;

/// Names that dashboards expect but the Prometheus client forbids, because it reserves the suffixes
/// `_total` and `_created`. Such meters are registered under an internal name.
final class ReservedMeterNames {
    /// Maps each internal name to its exposed name.
    private static final Map<String, String> NAMES =
            Map.of(
                    "storage_keys", "storage_keys_total",
                    "storage_snapshots_built_total", "storage_snapshots_created_total");

    private static final Pattern INSIDE =
            Pattern.compile(
                    "^((?:# (?:HELP|TYPE) )?)(%s)(?=[ {])"
                            .formatted(String.join("|", NAMES.keySet())),
                    Pattern.MULTILINE);

    /// Micrometer adds a gauge of the maximum to each histogram, which inherits its invalid unit.
    private static final Pattern MAXIMUM =
            Pattern.compile("^(# (HELP|TYPE) )?\\w+_ms_max[ {].*\n", Pattern.MULTILINE);

    private ReservedMeterNames() {}

    /// Replaces the internal names in a scrape with the exposed ones.
    static String restored(String text) {
        return INSIDE.matcher(MAXIMUM.matcher(text).replaceAll(""))
                .replaceAll(found -> found.group(1) + NAMES.get(found.group(2)));
    }
}
