package io.balsa.simulator.property.lock;

import io.balsa.simulator.property.Property;

/// At most one client holds a lock. Its key stays first in the queue for as long as it does, so
/// that no other client can be granted the lock.
public final class MutualExclusion implements Property, LockHistory.Listener {
    private final LockHistory history;

    public MutualExclusion(LockHistory history) {
        this.history = history;
        history.listen(this);
    }

    @Override
    public void onAcquired(LockHistory.Grant grant) {
        history.world().count("locks: acquired");
        var holders = history.holders();
        if (holders.size() > 1) {
            fail(
                    "%s acquires the lock while %s holds it"
                            .formatted(grant.client(), holders.getFirst().client()));
        }
        var first = history.headsSince(Long.MAX_VALUE).getFirst().keyValue();
        if (first == null || first.lease() != grant.lease()) {
            fail(grant.client() + " acquires the lock, but its key is not first in the queue");
        }
    }

    @Override
    public void onDequeued(long lease) {
        for (var holder : history.holders()) {
            if (holder.lease() == lease) {
                fail("the key of %s is deleted while it holds the lock".formatted(holder.client()));
            }
        }
    }

    private void fail(String message) {
        history.world().fail(getClass(), message);
    }
}
