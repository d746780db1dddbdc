package io.balsa.server.service.quota;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.RaftState;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.service.upkeep.DiskSpace;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Replicates this member's quota, including whether its disk is nearly full, so that the cluster
/// rejects puts before any member runs out of heap or disk. The leader also removes the quotas of
/// removed members. Every member logs when `NOSPACE` begins and ends.
///
/// It compares what is replicated with what should be, so a command that is lost, or applied late,
/// is corrected by a later check.
public final class QuotaReplication {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaReplication.class);

    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);

    private final ReplicatedStore store;
    private final Supplier<Quota> settings;
    private final DiskSpace disk;
    private final Scheduler clock;

    // Confined to the scheduler thread.
    private boolean isBusy;
    private long loggedBytes;
    private @Nullable Problem logged;

    /// @param settings supplies the configured quota, whose `bytes` are 0 for the default
    public QuotaReplication(
            ReplicatedStore store, Supplier<Quota> settings, DiskSpace disk, Scheduler clock) {
        this.store = store;
        this.settings = settings;
        this.disk = disk;
        this.clock = clock;
        this.loggedBytes = store.initialQuota().bytes();
    }

    /// Starts the periodic check, which runs until the scheduler shuts down.
    public void start() {
        clock.repeat(this::poll, PERIOD_NANOS);
    }

    private void poll() {
        logChange();
        var state = store.state();
        if (isBusy || state.leader() == null || !state.membership().isMember(state.member())) {
            return;
        }
        if (!store.hasCaughtUp()) { // It may not know yet what it has replicated before.
            track(store.catchUp());
            return;
        }
        var quotas = store.quotas();
        var removed = removedMember(quotas.keySet(), state);
        if (removed != null) {
            track(store.executeInTerm(new SetQuota(removed, Quota.NONE), state.term()));
        } else {
            replicate(state.member(), quotas.getOrDefault(state.member(), Quota.NONE));
        }
    }

    private void replicate(MemberId member, Quota current) {
        var configured = settings.get();
        var bytes = QuotaSizing.bytes(configured, disk.capacityBytes(), current);
        if (bytes != loggedBytes) {
            loggedBytes = bytes;
            LOG.info("the quota is now {} MiB of data and history", bytes >> 20);
        }
        var wanted = new Quota(bytes, configured.indexBytes(), disk.isFull());
        if (!wanted.equals(current)) {
            track(store.executeAsCluster(new SetQuota(member, wanted)));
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
