package io.balsa.server.service.quota;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.StoreSpace;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftState;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.service.upkeep.DiskSpace;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Replicates this voter's quota, including whether its disk is nearly full, so that the cluster
/// rejects puts before a majority runs out of heap or disk. Every member logs when `NOSPACE` begins
/// and ends.
///
/// The store counts the voters by their quotas. So the leader adds [Quota#UNKNOWN] for each voter
/// that has none, and removes those of former voters. A voter replicates its own only once all are
/// counted, because it would otherwise stop the others.
///
/// A learner has no quota that counts. If it cannot hold a store that the voters can, it fails,
/// rather than become a voter that is short of space from the start.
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
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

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

    /// Completes with the cause if this member is a learner that cannot hold the store.
    public CompletableFuture<Throwable> failure() {
        return failure;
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
        var corrections = corrections(quotas, state);
        if (!corrections.isEmpty() && state.member().equals(state.leader())) {
            track(
                    CompletableFuture.allOf(
                            corrections.stream()
                                    .map(command -> store.executeInTerm(command, state.term()))
                                    .toArray(CompletableFuture<?>[]::new)));
        } else if (!state.membership().isVoter(state.member())) {
            var awaitsPromotion = state.membership().promotable().contains(state.member());
            track(
                    store.queryAsCluster(
                                    replica -> lacking(replica.space(), awaitsPromotion),
                                    Consistency.LOCAL)
                            .thenAccept(reason ->
                                    reason.map(IllegalStateException::new)
                                            .ifPresent(failure::complete)));
        } else if (quotas.keySet().containsAll(state.membership().voters())) {
            replicate(state.member(), quotas.getOrDefault(state.member(), Quota.NONE));
        }
    }

    private void replicate(MemberId member, Quota current) {
        var configured = settings.get();
        var previous = current.equals(Quota.UNKNOWN) ? Quota.NONE : current;
        var bytes = QuotaSizing.bytes(configured, disk.capacityBytes(), previous);
        if (bytes != loggedBytes) {
            loggedBytes = bytes;
            LOG.info("the quota is now {} MiB of data and history", bytes >> 20);
        }
        var wanted = new Quota(bytes, configured.indexBytes(), disk.isFull());
        if (!wanted.equals(current)) {
            track(store.executeAsCluster(new SetQuota(member, wanted)));
        }
    }

    /// Why this learner cannot hold the store. One that stays a learner outlasts a full disk.
    private Optional<String> lacking(StoreSpace space, boolean awaitsPromotion) {
        var limit = settings.get().indexBytes();
        if (space.isFull()) {
            return Optional.empty();
        }
        if (limit > 0 && space.indexBytes() >= limit) {
            return Optional.of(
                    ("this learner cannot hold the store: the index takes %,d bytes, but its"
                                    + " limits.index_bytes_max is %,d. Restart it with a larger"
                                    + " heap or limit")
                            .formatted(space.indexBytes(), limit));
        }
        if (awaitsPromotion && disk.isFull()) {
            return Optional.of(
                    ("this learner cannot hold the store: only %d MiB of disk space are free."
                                    + " Restart it with a larger disk, or free disk space")
                            .formatted(disk.freeBytes() >> 20));
        }
        return Optional.empty();
    }

    /// The commands that make `quotas` list exactly the voters.
    private static List<SetQuota> corrections(Map<MemberId, Quota> quotas, RaftState state) {
        var added =
                state.membership().voters().stream()
                        .filter(voter -> !quotas.containsKey(voter))
                        .map(voter -> new SetQuota(voter, Quota.UNKNOWN));
        var removed =
                quotas.keySet().stream()
                        .filter(member -> !state.membership().isVoter(member))
                        .filter(member -> !state.committed().membership().isVoter(member))
                        .map(member -> new SetQuota(member, Quota.NONE));
        return Stream.concat(added, removed).toList();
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
