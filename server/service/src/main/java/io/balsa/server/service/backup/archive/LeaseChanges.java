package io.balsa.server.service.backup.archive;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// How the leases differ from those at the end of the previous change object. Renewals are left
/// out, because a restored lease starts with its full TTL.
///
/// @param ttlMillis of each lease that is new or has changed; 0 if it is revoked, but has keys left
/// @param isComplete whether `ttlMillis` has all leases, and any others have ended
public record LeaseChanges(Map<Long, Long> ttlMillis, List<Long> ended, boolean isComplete) {
    /// The changes between two states.
    ///
    /// @param before null if it is unknown
    public static LeaseChanges between(@Nullable LeaseTtls before, LeaseTtls after) {
        if (before == null) {
            return new LeaseChanges(after, List.of(), true);
        }
        var changed = after.only(id -> !Objects.equals(after.get(id), before.get(id)));
        var ended = before.keySet().stream().filter(id -> !after.containsKey(id)).toList();
        return new LeaseChanges(changed, ended, false);
    }

    void applyTo(Map<Long, Long> leases) {
        if (isComplete) {
            leases.clear();
        }
        ended.forEach(leases::remove);
        leases.putAll(ttlMillis);
    }
}
