package io.balsa.simulator.property.access;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.concurrent.CompletableFuture;

/// While authentication is disabled, a Java client that has the admin token is never rejected as
/// unauthenticated, even if it still has the token of an earlier login.
public record AdminTokenIsAccepted(World world, AccessHistory history) implements Property {
    /// Judges a call that such a client has just started.
    public void onCall(CompletableFuture<?> call) {
        var rules = history.latest();
        world.whenDone(
                call,
                (_, failure) -> {
                    if (rules.isEnabled() || history.latest().revision() != rules.revision()) {
                        return;
                    }
                    if (failure == null) {
                        world.count("users: the admin token is accepted again");
                    } else if (failure instanceof CallFailure known
                            && known.reason() == FailureReason.UNAUTHENTICATED) {
                        world.fail(
                                getClass(),
                                "a call with the admin token has failed: " + known.getMessage());
                    }
                });
    }
}
