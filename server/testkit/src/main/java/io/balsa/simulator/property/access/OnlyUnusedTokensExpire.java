package io.balsa.simulator.property.access;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.fault.ClusterFaults;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// A token that a member has just accepted is accepted by all others, unless a fault or a change of
/// users intervenes. One that has not been used for a TTL is rejected.
///
/// It judges the consecutive linearizable reads of one client that has a token of its own. Nothing
/// is judged once a member has had the wrong time of day.
public final class OnlyUnusedTokensExpire implements Property {
    /// The TTL that the members must have.
    public static final long TTL_SECONDS = 1;

    /// Members round the TTL up by an eighth, and the first expiry of a token to seconds.
    public static final long EXPIRED_NANOS =
            SECONDS.toNanos(TTL_SECONDS + 1) + MILLISECONDS.toNanos(200);

    private final SimulatedCluster cluster;
    private final ClusterFaults faults;
    private final AccessHistory history;
    private final World world;
    private @Nullable Use previous;

    /// A request that has timed out may still arrive, at any time.
    private boolean isRequestLost;

    /// @param calm what must not have changed for the next use to succeed; null if it may fail
    private record Use(long sentAt, long endedAt, @Nullable Calm calm) {}

    private record Calm(long authRevision, List<Object> processesAndTerms) {}

    public OnlyUnusedTokensExpire(
            SimulatedCluster cluster, ClusterFaults faults, AccessHistory history) {
        this.cluster = cluster;
        this.faults = faults;
        this.history = history;
        this.world = cluster.world();
    }

    /// The client sends a request. It must pass the outcome to the result.
    public Consumer<Status> onRequest() {
        var sentAt = world.now();
        var revision = history.latest().revision();
        var calm = calm();
        return status -> {
            var isRejected = status.getCode() == Status.Code.UNAUTHENTICATED;
            var isChecked = history.since(revision).allMatch(AccessRules::isEnabled);
            if (previous != null && isChecked && !faults.hasSetAWallClock()) {
                judge(previous, sentAt, status);
            }
            isRequestLost |= !status.isOk() && !isRejected;
            previous = new Use(sentAt, world.now(), status.isOk() && isChecked ? calm : null);
        };
    }

    private void judge(Use earlier, long sentAt, Status status) {
        var idleMillis = NANOSECONDS.toMillis(sentAt - earlier.endedAt);
        if (sentAt - earlier.endedAt >= EXPIRED_NANOS && !isRequestLost) {
            world.count("users: a token is unused for its TTL");
            if (status.isOk()) {
                world.fail(getClass(), "a token is accepted after %d ms".formatted(idleMillis));
            }
        } else if (world.now() - earlier.sentAt < SECONDS.toNanos(TTL_SECONDS)
                && earlier.calm != null
                && earlier.calm.equals(calm())) {
            world.count("users: a token is in use");
            if (status.getCode() == Status.Code.UNAUTHENTICATED) {
                world.fail(getClass(), "a token is rejected after %d ms".formatted(idleMillis));
            }
        }
    }

    private @Nullable Calm calm() {
        if (!faults.hasEnded() || !cluster.isHealthy()) {
            return null;
        }
        return new Calm(
                history.latest().revision(),
                cluster.members().stream()
                        .filter(SimulatedServer::isUp)
                        .<Object>map(up -> List.of(up.running().process(), up.state().term()))
                        .toList());
    }
}
