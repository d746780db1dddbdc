package io.balsa.server.service.quota;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.server.service.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// On the leader, replicates this member's quota if the store's differs. A store that never had a
/// quota gets it only when its size approaches it. On every member, logs when `NOSPACE` begins and
/// ends.
///
/// A leader whose disk is nearly full stops all puts, and then hands over its leadership. If the
/// next leader has space, its quota lets them resume; otherwise it keeps the leadership.
public final class QuotaReplication {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaReplication.class);

    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);

    private final ReplicatedStore store;
    private final BooleanSupplier isDiskFull;
    private final Runnable transferLeadership;
    private final Scheduler clock;

    // Confined to the scheduler thread.
    private boolean isBusy;
    private long comparedAt = -1;
    private @Nullable Problem logged;

    public QuotaReplication(
            ReplicatedStore store,
            BooleanSupplier isDiskFull,
            Runnable transferLeadership,
            Scheduler clock) {
        this.store = store;
        this.isDiskFull = isDiskFull;
        this.transferLeadership = transferLeadership;
        this.clock = clock;
    }

    /// Starts the periodic check, which runs until the scheduler shuts down.
    public void start() {
        clock.repeat(this::poll, PERIOD_NANOS);
    }

    private void poll() {
        logChange();
        var state = store.state();
        var current = store.quota();
        var wanted = store.ownQuota().withDiskFull(isDiskFull.getAsBoolean());
        if (isBusy || current.equals(wanted) || !state.member().equals(state.leader())) {
            return;
        }
        var isUrgent = !current.equals(Quota.NONE) || wanted.isDiskFull();
        var applied = state.appliedIndex();
        if (!isUrgent && applied == comparedAt) {
            return;
        }
        isBusy = true;
        var _ =
                store.queryAsCluster(replica -> isUrgent || isNear(replica), Consistency.LOCAL)
                        .thenCompose(isDue ->
                                isDue
                                        ? replace(current, wanted, state.term())
                                        : completedFuture(true))
                        .whenCompleteAsync((_, failure) -> onEnd(applied, failure == null), clock);
    }

    private boolean isNear(KvStore replica) {
        return store.ownQuota().isNear(replica.space().sizeBytes(), replica.space().indexBytes());
    }

    private CompletableFuture<Boolean> replace(Quota current, Quota wanted, long term) {
        return store.executeInTerm(new SetQuota(wanted), term)
                .thenApplyAsync(
                        _ -> {
                            if (wanted.isDiskFull() && !current.isDiskFull()) {
                                transferLeadership.run();
                            }
                            return true;
                        },
                        clock);
    }

    private void onEnd(long applied, boolean isDone) {
        isBusy = false;
        if (isDone) {
            comparedAt = applied;
        }
    }

    private void logChange() {
        var problem = store.noSpace();
        if (problem == logged) {
            return;
        }
        logged = problem;
        if (problem == null) {
            LOG.info("NOSPACE has ended: puts are accepted again");
        } else {
            LOG.warn("NOSPACE: puts and lease grants are rejected: {}", problem.message());
        }
    }
}
