package io.balsa.scenarios.hostile;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// What the hostile user does. [Floods] and [Intrusions] have the details.
enum Attack {
    SILENT_STREAMS,
    SEARCH,
    RANGE_COMPARES,
    OVERLAPPING_WATCHES,
    LARGE_SESSIONS,
    UNKNOWN_FIELDS,
    UNREAD_STATE,
    PASSWORD_GUESSING,
    FORGED_TOKENS,
    FOREIGN_HOST;

    /// @param labels `all`, `none`, or labels separated by commas
    static List<Attack> parse(String labels) {
        return switch (labels) {
            case "all" -> List.of(values());
            case "none" -> List.of();
            default -> Arrays.stream(labels.split(",", -1)).map(Attack::labeled).toList();
        };
    }

    private static Attack labeled(String label) {
        for (var attack : values()) {
            if (attack.label().equals(label)) {
                return attack;
            }
        }
        var labels = Arrays.stream(values()).map(Attack::label).toList();
        throw new IllegalArgumentException("'%s' is not one of %s".formatted(label, labels));
    }

    /// Such as `silent-streams`.
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Starts the attack in the background. It continues until `run` is stopped.
    void start(AttackRun run) {
        switch (this) {
            case SILENT_STREAMS -> Floods.silentStreams(run);
            case SEARCH -> Floods.search(run);
            case RANGE_COMPARES -> Floods.rangeCompares(run);
            case OVERLAPPING_WATCHES -> Floods.overlappingWatches(run);
            case LARGE_SESSIONS -> Floods.largeSessions(run);
            case UNKNOWN_FIELDS -> Floods.unknownFields(run);
            case UNREAD_STATE -> Floods.unreadState(run);
            case PASSWORD_GUESSING -> Intrusions.passwordGuessing(run);
            case FORGED_TOKENS -> Intrusions.forgedTokens(run);
            case FOREIGN_HOST -> Intrusions.foreignHost(run);
        }
    }
}
