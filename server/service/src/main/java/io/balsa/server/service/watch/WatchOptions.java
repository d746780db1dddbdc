package io.balsa.server.service.watch;

import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyRange;

/// The options that a client created a watch with.
///
/// @param startRevision the first revision to send; 0 means the next one
/// @param filter events to omit
/// @param previous whether to include the previous key-value in each event
/// @param progress whether to send periodic progress notifications while there are no events
/// @param fragments whether to split large responses
public record WatchOptions(
        KeyRange keys,
        long startRevision,
        Filter filter,
        boolean previous,
        boolean progress,
        boolean fragments) {

    /// Events to leave out.
    public enum Filter {
        NOTHING,
        PUTS,
        DELETES,
        EVERYTHING;

        /// The filter for these two options.
        ///
        /// @param noPuts leave puts out
        /// @param noDeletes leave deletions out
        public static Filter of(boolean noPuts, boolean noDeletes) {
            if (noPuts) {
                return noDeletes ? EVERYTHING : PUTS;
            }
            return noDeletes ? DELETES : NOTHING;
        }

        boolean passes(KeyChange change) {
            return switch (this) {
                case NOTHING -> true;
                case PUTS -> change.isDelete();
                case DELETES -> !change.isDelete();
                case EVERYTHING -> false;
            };
        }
    }

    /// All changes of some keys, from a revision on.
    public static WatchOptions of(KeyRange keys, long startRevision) {
        return new WatchOptions(keys, startRevision, Filter.NOTHING, false, false, false);
    }
}
