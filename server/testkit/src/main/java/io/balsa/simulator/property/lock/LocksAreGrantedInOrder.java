package io.balsa.simulator.property.lock;

import io.balsa.simulator.property.Property;

/// A lock is granted to the client that has been queued longest, as of the revision in the
/// response.
public final class LocksAreGrantedInOrder implements Property, LockHistory.Listener {
    private final LockHistory history;

    public LocksAreGrantedInOrder(LockHistory history) {
        this.history = history;
        history.listen(this);
    }

    @Override
    public void onGranted(LockHistory.Grant grant) {
        var first = history.headsSince(grant.revision()).getFirst().keyValue();
        if (first == null || first.lease() != grant.lease()) {
            history.world()
                    .fail(
                            getClass(),
                            "%s is granted the lock at revision %d, when the queue %s"
                                    .formatted(
                                            grant.client(),
                                            grant.revision(),
                                            first == null
                                                    ? "was empty"
                                                    : "began with " + first.key()));
        } else if (first.createRevision() < grant.revision()) {
            history.world().count("locks: granted after waiting");
        }
    }
}
