package io.balsa.simulator.property.lock;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import org.jspecify.annotations.Nullable;

/// Each holder of a lock has a higher fencing token than the holder before it. The token is
/// `leader.rev` after `Campaign`, and the revision of the response after `Lock`.
public final class FencingTokensGrow implements Property, LockHistory.Listener {
    private final World world;
    private LockHistory.@Nullable Grant last;

    public FencingTokensGrow(LockHistory history) {
        this.world = history.world();
        history.listen(this);
    }

    @Override
    public void onAcquired(LockHistory.Grant grant) {
        if (last != null && grant.token() <= last.token()) {
            world.fail(
                    getClass(),
                    "%s has token %d, after %s had token %d"
                            .formatted(grant.client(), grant.token(), last.client(), last.token()));
        }
        last = grant;
    }
}
