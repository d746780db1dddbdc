package io.balsa.server.kernel.space;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.StoreSpace;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.RuntimeSwitches;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.DiskSpace;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Replicates this voter's quota, including whether its disk is nearly full, so that the cluster
/// rejects puts before a majority runs out of heap or disk. Every member logs when `NOSPACE` begins
/// and ends.
///
/// The store counts the voters by their quotas. So the leader adds [Quota#UNKNOWN] for each voter
/// that has none, and removes those of former voters. A voter replicates its own only once all are
/// counted, because it would otherwise stop the others. While a disk is nearly full, the leader
/// also marks the voters that it cannot replicate to. Each removes that mark when it is back.
///
/// A learner has no quota that counts. It declines its automatic promotion until it has applied the
/// store and found that it fits. If its heap cannot hold a store that the voters can, it fails. It
/// waits for disk space, which cleaning or another program may free at any moment.
///
/// It compares what is replicated with what should be, so a command that is lost, or applied late,
/// is corrected by a later check.
public final class QuotaReplication {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaReplication.class);

    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(1);

    /// A shorter absence may be that of a new leader's first probe.
    private static final int ABSENT_POLLS = 10;

    private final ReplicatedStore store;
    private final Supplier<Quota> settings;
    private final DiskSpace disk;
    private final RuntimeSwitches switches;
    private final Scheduler clock;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    // Confined to the apply thread.
    private boolean hasWarned;

    // Confined to the scheduler thread.
    private final Map<MemberId, Integer> absentPolls = new TreeMap<>();
    private long loggedBytes;
    private @Nullable Problem logged;

    /// @param settings supplies the configured quota, whose `bytes` are 0 for the default
    public QuotaReplication(
            ReplicatedStore store,
            Supplier<Quota> settings,
            DiskSpace disk,
            RuntimeSwitches switches,
            Scheduler clock) {
        this.store = store;
        this.settings = settings;
        this.disk = disk;
        this.switches = switches;
        this.clock = clock;
        this.loggedBytes = store.initialQuota().bytes();
    }

    /// Starts the periodic check, which runs until the scheduler shuts down.
    public void start() {
        clock.repeat(this::logChange, PERIOD_NANOS);
        clock.repeatUnlessBusy(this::poll, PERIOD_NANOS);
    }

    /// Completes with the cause if this member is a learner whose heap cannot hold the store.
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    private @Nullable CompletableFuture<?> poll() {
        var state = store.state();
        if (state.leader() == null || !state.membership().isMember(state.member())) {
            return null;
        }
        if (!store.hasCaughtUp()) { // It may not know yet what it has replicated before.
            return store.catchUp();
        }
        var quotas = store.quotas();
        var corrections =
                Stream.concat(corrections(quotas, state), absences(quotas, state)).toList();
        if (!corrections.isEmpty() && state.member().equals(state.leader())) {
            return CompletableFuture.allOf(
                    corrections.stream()
                            .map(command -> store.executeInTerm(command, state.term()))
                            .toArray(CompletableFuture<?>[]::new));
        } else if (!state.membership().isVoter(state.member())) {
            return checkLearner(state.membership().promotable().contains(state.member()));
        } else if (quotas.keySet().containsAll(state.membership().voters())) {
            return replicate(state.member(), quotas.getOrDefault(state.member(), Quota.NONE));
        }
        return null;
    }

    private @Nullable CompletableFuture<?> replicate(MemberId member, Quota current) {
        var configured = settings.get();
        var previous = current.equals(Quota.UNKNOWN) ? Quota.NONE : current;
        var bytes = QuotaSizing.bytes(configured, disk.capacityBytes(), previous);
        if (bytes != loggedBytes) {
            loggedBytes = bytes;
            LOG.info("the quota is now {} MiB of data and history", bytes >> 20);
        }
        var wanted = new Quota(bytes, configured.indexBytes(), disk.isFull());
        return wanted.equals(current) ? null : store.executeAsCluster(new SetQuota(member, wanted));
    }

    /// The store that counts is the leader's, so a promotion waits until this learner has applied
    /// what is committed, and has measured its disk after that.
    private CompletableFuture<?> checkLearner(boolean awaitsPromotion) {
        var isCurrent =
                awaitsPromotion
                        ? store.confirm(CONFIRM_TIMEOUT)
                                .thenCompose(_ -> disk.measure())
                                .handle((_, problem) -> problem == null)
                        : CompletableFuture.completedFuture(false);
        return isCurrent.thenCompose(mayPromote ->
                store.queryAsCluster(
                                replica -> checkFit(replica.space(), awaitsPromotion),
                                Consistency.LOCAL)
                        .thenAccept(fits -> switches.promote(mayPromote && fits)));
    }

    /// Whether this learner has as much space as the voters. It fails if it lacks heap space while
    /// they accept puts. One that stays a learner only needs the heap.
    private boolean checkFit(StoreSpace space, boolean awaitsPromotion) {
        var configured = settings.get();
        var own =
                new Quota(
                        awaitsPromotion
                                ? QuotaSizing.bytes(configured, disk.capacityBytes(), Quota.NONE)
                                : 0,
                        configured.indexBytes(),
                        awaitsPromotion && disk.isFull());
        var problem = own.problem(space.sizeBytes(), space.indexBytes());
        if (problem == null || problem == space.noSpace()) {
            return true;
        }
        var reason = "this learner cannot hold the store: " + lacking(problem, space, own);
        if (!space.isFull() && problem == Problem.INDEX_FULL) {
            failure.complete(new IllegalStateException(reason));
        } else if (awaitsPromotion && !hasWarned) {
            hasWarned = true;
            LOG.warn("the promotion must wait, because {}", reason);
        }
        return false;
    }

    private String lacking(Problem problem, StoreSpace space, Quota own) {
        if (problem == Problem.INDEX_FULL) {
            return ("the index takes %,d bytes, but its limits.index_bytes_max is %,d. Restart it"
                            + " with a larger heap or limit")
                    .formatted(space.indexBytes(), own.indexBytes());
        }
        if (problem == Problem.STORE_FULL) {
            return ("data and history take %,d bytes, but its limits.store_bytes_max is %,d."
                            + " Restart it with a larger disk or limit")
                    .formatted(space.sizeBytes(), own.bytes());
        }
        return "only %d MiB of disk space are free. Free disk space, or give it a larger disk"
                .formatted(disk.freeBytes() >> 20);
    }

    /// The commands that make `quotas` list exactly the voters.
    private static Stream<SetQuota> corrections(Map<MemberId, Quota> quotas, RaftState state) {
        var added =
                state.membership().voters().stream()
                        .filter(voter -> !quotas.containsKey(voter))
                        .map(voter -> new SetQuota(voter, Quota.UNKNOWN));
        var removed =
                quotas.keySet().stream()
                        .filter(member -> !state.membership().isVoter(member))
                        .filter(member -> !state.committed().membership().isVoter(member))
                        .map(member -> new SetQuota(member, Quota.NONE));
        return Stream.concat(added, removed);
    }

    /// The commands that mark absent voters, if that matters. The count of a marked voter starts
    /// again, because it may remove the mark before this leader's state shows that it is back.
    private Stream<SetQuota> absences(Map<MemberId, Quota> quotas, RaftState state) {
        absentPolls.keySet().retainAll(state.followers().keySet());
        state.followers()
                .forEach((member, follower) -> {
                    if (follower.progress().phase() == Phase.REPLICATING
                            || quotas.getOrDefault(member, Quota.NONE).isAbsent()) {
                        absentPolls.remove(member);
                    } else {
                        absentPolls.merge(
                                member, 1, (polls, _) -> Math.min(polls + 1, ABSENT_POLLS));
                    }
                });
        if (quotas.values().stream().noneMatch(Quota::isDiskFull)) {
            return Stream.empty();
        }
        var marks =
                quotas.entrySet().stream()
                        .filter(each -> state.membership().isVoter(each.getKey()))
                        .filter(each -> absentPolls.getOrDefault(each.getKey(), 0) == ABSENT_POLLS)
                        .filter(each ->
                                !each.getValue().isAbsent()
                                        && !each.getValue().equals(Quota.UNKNOWN))
                        .map(each -> new SetQuota(each.getKey(), each.getValue().absent()))
                        .toList();
        marks.forEach(mark -> absentPolls.remove(mark.member()));
        return marks.stream();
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

    /// Fits the quota to a member's disk.
    public static final class QuotaSizing {
        private static final Logger LOG = LoggerFactory.getLogger(QuotaSizing.class);

        private static final long DEFAULT_BYTES_MAX = 16L << 30;

        /// The default is a multiple of this, so that similar disks get the same quota, and it
        /// seldom changes.
        private static final long STEP_BYTES = 256L << 20;

        /// For the Raft log, the snapshots of the index, and the file that is being cleaned.
        private static final long OTHER_FILES_BYTES = 1L << 30;

        /// The revision files take up to this many times the logical size.
        private static final int SPACE_AMPLIFICATION = 2;

        private QuotaSizing() {}

        /// The quota of this member at startup. Warns if the disk cannot hold it.
        ///
        /// @param configured its `bytes` are 0 for the default
        /// @param capacityBytes the free space plus the size of the revision files
        public static Quota fit(Quota configured, long capacityBytes) {
            var bytes = bytes(configured, capacityBytes, Quota.NONE);
            if (bytes > fittingBytes(capacityBytes)) {
                LOG.warn(
                        "the quota may not be met: it needs up to {} MiB of disk space, but"
                                + " {} MiB are available. Puts are rejected when the disk is nearly"
                                + " full. Use a larger disk, or lower limits.store_bytes_max",
                        (SPACE_AMPLIFICATION * bytes + OTHER_FILES_BYTES) >> 20,
                        capacityBytes >> 20);
            }
            return new Quota(bytes, configured.indexBytes());
        }

        /// The limit on data and history. The default grows with the disk, but never falls below
        /// what the member has `replicated`: other files may fill the disk only for a while, and a
        /// disk that is nearly full stops puts anyway.
        static long bytes(Quota configured, long capacityBytes, Quota replicated) {
            if (configured.bytes() > 0) {
                return configured.bytes();
            }
            var fitting = fittingBytes(capacityBytes);
            var bytes = Math.max(fitting - fitting % STEP_BYTES, replicated.bytes());
            return Math.clamp(bytes, STEP_BYTES, DEFAULT_BYTES_MAX);
        }

        private static long fittingBytes(long capacityBytes) {
            return Math.max(0, capacityBytes - OTHER_FILES_BYTES) / SPACE_AMPLIFICATION;
        }
    }
}
