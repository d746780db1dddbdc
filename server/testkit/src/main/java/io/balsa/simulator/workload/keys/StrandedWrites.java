package io.balsa.simulator.workload.keys;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.keys.NoNeedlessDoubt;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.function.Consumer;

/// Leaves writes without a response from the leader. First, the leader accepts a forwarded write,
/// its response is lost, and it is deposed. Then writes time out at a member that has lost its
/// leader. The member is paused just before, so that their retries and their timeouts are due at
/// the same instant.
final class StrandedWrites {
    /// With two election timeouts, this is less than the timeout of a client.
    private static final long BASE_TIMEOUT_NANOS = MILLISECONDS.toNanos(100);

    private static final long POLL_NANOS = MILLISECONDS.toNanos(25);
    private static final long DEAF_NANOS = MILLISECONDS.toNanos(50);
    private static final long DEPOSITION_NANOS = MILLISECONDS.toNanos(150);
    private static final long ISOLATION_NANOS = MILLISECONDS.toNanos(1_500);
    private static final long PAUSE_NANOS =
            MILLISECONDS.toNanos(NoNeedlessDoubt.PAUSE_MILLIS_MAX - 20);
    private static final int WRITES = 5;

    private final WorkloadContext context;
    private final Consumer<String> write;

    /// @param write sends a write to an address
    StrandedWrites(WorkloadContext context, Consumer<String> write) {
        this.context = context;
        this.write = write;
        context.cluster().tune(tuning -> tuning.withBaseTimeoutNanos(BASE_TIMEOUT_NANOS));
    }

    void start() {
        withFollower(this::loseResponse);
    }

    private void loseResponse(SimulatedServer follower) {
        context.faults().deafen(follower, DEAF_NANOS);
        write.accept(follower.address());
        after(2 * DEAF_NANOS, () -> context.faults().deposeLeaderUnnoticed(DEPOSITION_NANOS));
        after(2 * DEAF_NANOS + DEPOSITION_NANOS, () -> withFollower(this::strand));
    }

    private void strand(SimulatedServer follower) {
        context.faults().isolate(follower, ISOLATION_NANOS);
        writeWithoutLeader(follower);
    }

    private void withFollower(Consumer<SimulatedServer> step) {
        if (context.faults().hasEnded()) {
            return;
        }
        var follower = context.anyFollower();
        if (follower == null) {
            after(POLL_NANOS, () -> withFollower(step));
        } else {
            step.accept(follower);
        }
    }

    private void writeWithoutLeader(SimulatedServer member) {
        if (context.faults().hasEnded() || !member.isUp()) {
            return;
        }
        if (member.state().leader() != null) {
            after(POLL_NANOS, () -> writeWithoutLeader(member));
            return;
        }
        for (var number = 0; number < WRITES; number++) {
            after(context.random().nextLong(PAUSE_NANOS / 2), () -> write.accept(member.address()));
        }
        var timeout = BASE_TIMEOUT_NANOS + 2 * member.config().electionNanos();
        after(timeout - PAUSE_NANOS / 4, () -> context.faults().pause(member, PAUSE_NANOS));
    }

    private void after(long nanos, Runnable task) {
        context.world().time().after(nanos, task);
    }
}
