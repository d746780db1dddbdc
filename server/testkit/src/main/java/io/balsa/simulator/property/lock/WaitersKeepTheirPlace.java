package io.balsa.simulator.property.lock;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.grpc.Status;

import java.net.ConnectException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// While its lease is alive, a client leaves the queue only if it releases the lock, or if one of
/// its requests is cancelled, disconnected or fails. A member that shuts down is no such failure:
/// its waiters keep their places, and can retry on another member. Nor is a member that has too
/// many pending reads.
///
/// Each release and each request accounts for at most one deletion of the client's key. A request
/// stops doing so when it ends in a way that must not cost the place.
public final class WaitersKeepTheirPlace implements Property, LockHistory.Listener {
    private final World world;
    private final Map<Long, Integer> deletionsAllowed = new HashMap<>();

    public WaitersKeepTheirPlace(LockHistory history) {
        this.world = history.world();
        history.listen(this);
    }

    @Override
    public Consumer<Status> onRequested(long lease) {
        allow(lease, 1);
        return status -> {
            var isShutdown = "etcdserver: server stopped".equals(status.getDescription());
            var isConsequence = "mutex: session is expired".equals(status.getDescription());
            var isUnsent = status.getCause() instanceof ConnectException;
            var isOverload = "etcdserver: too many requests".equals(status.getDescription());
            if (isShutdown) {
                world.count("locks: a waiter's member shuts down");
            }
            if (status.isOk() || isShutdown || isConsequence || isUnsent || isOverload) {
                allow(lease, -1);
            }
        };
    }

    @Override
    public void onReleased(long lease) {
        allow(lease, 1);
    }

    @Override
    public void onDequeued(long lease) {
        allow(lease, -1);
    }

    private void allow(long lease, int deletions) {
        if (deletionsAllowed.merge(lease, deletions, Integer::sum) < 0) {
            world.fail(
                    getClass(),
                    "the client with lease %x has lost its place in the queue".formatted(lease));
        }
    }
}
