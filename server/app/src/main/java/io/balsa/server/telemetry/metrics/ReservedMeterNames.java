package io.balsa.server.telemetry.metrics;

import java.util.Map;
import java.util.regex.Pattern;

/// Names that dashboards expect, but Prometheus' library does not allow, because it reserves the
/// endings `_total` and `_created`. Such meters have another name inside.
final class ReservedMeterNames {
    /// The inner name of each meter, and the outer one.
    private static final Map<String, String> NAMES =
            Map.of(
                    "storage_keys", "storage_keys_total",
                    "storage_snapshots_built_total", "storage_snapshots_created_total");

    private static final Pattern INSIDE =
            Pattern.compile(
                    "^((?:# (?:HELP|TYPE) )?)(%s)(?=[ {])"
                            .formatted(String.join("|", NAMES.keySet())),
                    Pattern.MULTILINE);

    private ReservedMeterNames() {}

    /// The text of all meters, with their outer names.
    static String restored(String text) {
        return INSIDE.matcher(text).replaceAll(found -> found.group(1) + NAMES.get(found.group(2)));
    }
}
