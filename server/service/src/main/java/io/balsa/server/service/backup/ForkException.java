package io.balsa.server.service.backup;

import io.balsa.server.service.backup.archive.Branch;
import io.balsa.server.service.backup.archive.ObjectName;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The timeline has an object that this cluster has not recorded, unless leadership was lost.
final class ForkException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private ForkException() {
        super("another writer uses the timeline");
    }

    /// @param listed change objects, in order
    /// @param own some of this cluster's, which must fit among them
    static void check(List<ObjectName> listed, List<ObjectName> own) {
        var all = new ArrayList<>(listed);
        all.addAll(own);
        all.sort(Comparator.comparingLong(ObjectName::number));
        if (Branch.forkOf(all) != Branch.NO_FORK) {
            throw new ForkException();
        }
    }

    /// @param listed change objects, in order
    static void checkEnd(List<ObjectName> listed, ObjectName latest) {
        if (!listed.isEmpty() && listed.getLast().number() > latest.number()) {
            throw new ForkException();
        }
    }
}
