package io.balsa.server.kernel.space;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.time.Backoff;
import io.balsa.kv.store.command.Command.DeclareLost;
import io.balsa.kv.store.files.OtherFiles;
import io.balsa.kv.store.files.OtherFiles.Pending;
import io.balsa.kv.store.files.Rebuild;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.Upkeep.Statistics;
import io.balsa.kv.store.model.ValueAddress.Range;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.Role;
import io.balsa.server.kernel.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// Repairs the damaged revision files, one [Rebuild] at a time, in rounds that repeat with backoff
/// until nothing is damaged.
///
/// Records that are damaged on every member in several rounds in a row are declared lost, through
/// the log. A member that does not respond may have them, and one that is catching up may get them.
final class Repair implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

    private static final Backoff BACKOFF =
            new Backoff(MILLISECONDS.toNanos(250), SECONDS.toNanos(10));
    private static final int ROUNDS_UNTIL_LOST = 3;
    private static final int STEPS_PER_FILE = 4;

    private final Upkeep files;
    private final ReplicatedStore store;
    private final ManagedMember<?> node;
    private final Runnable wake;

    /// The files that this round has yet to try.
    private final Deque<String> untried = new ArrayDeque<>();

    /// For each file, in how many rounds in a row it had records that no member has.
    private final Map<String, Integer> lostRounds = new HashMap<>();

    private @Nullable Rebuild rebuild;
    private long roundAt;
    private int pauses;
    private String logged = "";
    private final AtomicLong replacedFiles = new AtomicLong();

    /// @param wake makes the owner call [#advance] soon
    Repair(Upkeep files, ReplicatedStore store, ManagedMember<?> node, Runnable wake, long now) {
        this.files = files;
        this.store = store;
        this.node = node;
        this.wake = wake;
        this.roundAt = now;
    }

    /// Returns whether there is more to do.
    boolean advance(Statistics statistics, long now) {
        if (statistics.damaged().isEmpty() && rebuild == null && !store.isWaitingForValue()) {
            pauses = 0;
            untried.clear();
            lostRounds.clear();
            return false;
        }
        if (rebuild == null && untried.isEmpty()) {
            if (now - roundAt < 0) {
                return true;
            }
            untried.addAll(files.recheck());
        }
        if (rebuild != null || !untried.isEmpty()) {
            step();
        }
        if (rebuild == null && untried.isEmpty()) {
            if (store.isWaitingForValue() && pauses > 1) {
                skipCommand();
            }
            roundAt = now + BACKOFF.nanos(pauses++);
        }
        return true;
    }

    private void step() {
        try {
            if (rebuild == null) {
                rebuild = files.rebuild(untried.remove(), others());
            }
            var current = rebuild;
            var outcome =
                    current == null
                            ? null
                            : current.advance(files.fileBytes() / STEPS_PER_FILE + 1);
            if (current != null && outcome != null) {
                close();
                onEnd(current.toString(), outcome);
            }
            wake.run();
        } catch (Pending pending) {
            var _ = pending.arrival().whenComplete((_, _) -> wake.run());
        } catch (IOException problem) {
            warnOnce("could not repair a revision file: " + problem.getMessage());
            close();
        }
    }

    private List<OtherFiles> others() {
        var state = store.state();
        return state.membership().members().stream()
                .filter(member -> !member.equals(state.member()))
                .map(member ->
                        new OtherFiles((file, position, bytes) ->
                                node.readFile(member, file, position, bytes)))
                .toList();
    }

    private void onEnd(String file, Rebuild.Outcome outcome) {
        var unreadable = outcome.unreadable();
        if (!outcome.isLost()) {
            lostRounds.remove(file);
        }
        if (unreadable.isEmpty()) {
            replacedFiles.incrementAndGet();
            pauses = 0;
            LOG.info("repaired the revision file {}", file);
        } else if (outcome.isCleanedElsewhere()
                || unreadable.stream().allMatch(files.lost()::covers)) {
            // It can be completed once a checkpoint has the others' compaction, or their
            // declaration.
            var _ = node.trigger().snapshot();
        } else if (!outcome.isLost()) {
            var why = outcome.problems().isEmpty() ? "no member has them" : outcome.problems();
            var state = outcome.isMissing() ? "missing" : "damaged";
            warnOnce(
                    "%s is %s, and %s cannot be repaired yet: %s"
                            .formatted(file, state, brief(unreadable), why));
        } else if (lostRounds.merge(file, 1, Integer::sum) >= ROUNDS_UNTIL_LOST) {
            lostRounds.remove(file);
            declareLost(file, unreadable);
        }
    }

    /// The file is replaced once a checkpoint has the declaration.
    private void declareLost(String file, List<Range> ranges) {
        warnOnce("%s is damaged, and no member has %s".formatted(file, brief(ranges)));
        if (!store.isWaitingForValue()) {
            pauses = 0;
            var _ =
                    store.executeAsCluster(new DeclareLost(first(ranges, DeclareLost.RANGES_MAX)))
                            .thenCompose(_ -> node.trigger().snapshot());
        }
    }

    /// The others may have applied the command that this member waits at, and have since dropped or
    /// lost its value. Then only their snapshot helps.
    private void skipCommand() {
        if (store.state().role() instanceof Role.Leader) {
            var _ = node.membership().transferLeadershipIfLeader();
        } else {
            node.fetchSnapshot();
        }
    }

    private static List<Range> first(List<Range> ranges, int count) {
        return ranges.subList(0, Math.min(ranges.size(), count));
    }

    private static String brief(List<Range> ranges) {
        return ranges.getFirst()
                + (ranges.size() > 1 ? " and %d more".formatted(ranges.size() - 1) : "");
    }

    private void warnOnce(String problem) {
        if (!problem.equals(logged)) {
            logged = problem;
            LOG.warn("{}", problem);
        }
    }

    long replacedFiles() {
        return replacedFiles.get();
    }

    /// Abandons the rebuild in progress.
    @Override
    public void close() {
        try (var _ = rebuild) {
            rebuild = null;
        } catch (IOException problem) {
            LOG.warn("could not delete an unfinished repair: {}", problem.getMessage());
        }
    }
}
