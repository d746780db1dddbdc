package io.balsa.server.service.quota;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftState;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.server.service.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Replicates this member's quota, including whether its disk is nearly full, so that the cluster
/// rejects puts before any member runs out of heap or disk. A member that never had a quota in the
/// store sets it only when the store's size approaches it. The leader also removes the quotas of
/// removed members. Every member logs when `NOSPACE` begins and ends.
///
/// It compares what is replicated with what should be, so a command that is lost, or applied late,
/// is corrected by a later check.
public final class QuotaReplication {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaReplication.class);

    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);

    private final ReplicatedStore store;
    private final BooleanSupplier isDiskFull;
    private final Scheduler clock;

    // Confined to the scheduler thread.
    private boolean isBusy;
    private long comparedAt = -1;
    private @Nullable Problem logged;

    public QuotaReplication(ReplicatedStore store, BooleanSupplier isDiskFull, Scheduler clock) {
        this.store = store;
        this.isDiskFull = isDiskFull;
        this.clock = clock;
    }

    /// Starts the periodic check, which runs until the scheduler shuts down.
    public void start() {
        clock.repeat(this::poll, PERIOD_NANOS);
    }

    private void poll() {
        logChange();
        var quotas = store.quotas();
        var state = store.state();
        if (isBusy || state.leader() == null || !state.membership().isMember(state.member())) {
            return;
        }
        var current = quotas.get(state.member());
        var wanted = store.ownQuota().withDiskFull(isDiskFull.getAsBoolean());
        var removed = removedMember(quotas.keySet(), state);
        if (removed != null) {
            track(store.executeInTerm(new SetQuota(removed, Quota.NONE), state.term()));
        } else if (current == null && !wanted.isDiskFull()) {
            setIfNear(new SetQuota(state.member(), wanted), state.appliedIndex());
        } else if (!wanted.equals(current)) {
            track(store.executeAsCluster(new SetQuota(state.member(), wanted)));
        }
    }

    /// On the leader, one of `members` whose removal is committed. Otherwise null.
    private static @Nullable MemberId removedMember(Set<MemberId> members, RaftState state) {
        if (!state.member().equals(state.leader())) {
            return null;
        }
        return members.stream()
                .filter(member -> !state.membership().isMember(member))
                .filter(member -> !state.committed().membership().isMember(member))
                .findFirst()
                .orElse(null);
    }

    private void setIfNear(SetQuota command, long applied) {
        if (applied == comparedAt) {
            return;
        }
        track(
                store.queryAsCluster(this::isNear, Consistency.LOCAL)
                        .thenCompose(isNear ->
                                isNear
                                        ? store.executeAsCluster(command).thenApply(_ -> true)
                                        : completedFuture(true))
                        .thenRunAsync(() -> comparedAt = applied, clock));
    }

    private boolean isNear(KvStore replica) {
        return store.ownQuota().isNear(replica.space().sizeBytes(), replica.space().indexBytes());
    }

    private void track(CompletableFuture<?> request) {
        isBusy = true;
        var _ = request.whenCompleteAsync((_, _) -> isBusy = false, clock);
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
            var member = store.fullMember();
            LOG.warn(
                    "NOSPACE{}: puts and lease grants are rejected: {}",
                    member == null ? "" : " on member " + member,
                    problem.message());
        }
    }
}
