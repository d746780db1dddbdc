package io.balsa.server.features.backup.archive;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.RestorePoint.Goal;
import io.balsa.server.features.backup.archive.RestorePoint.Plan;
import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.service.backup.format.Contents;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Reads states from a history, as it was when it was listed. Not thread-safe.
///
/// A state is restored from the latest checkpoint before it. If an object turns out to be missing
/// or damaged, earlier checkpoints are tried. Unless it is asked to, the reader never returns
/// another state than the requested one: it fails, and names the latest one that it has read
/// successfully instead.
public final class BackupReader {
    /// How many damaged objects a message names.
    private static final int PROBLEMS_SHOWN = 5;

    private final Branch branch;
    private final Timeline timeline;

    /// What is wrong with the objects that could not be read, by name.
    private final Map<String, String> damage = new LinkedHashMap<>();

    private boolean needsOtherKey;

    /// Every revision from that of `first` to that of `last` can be restored, if the objects are
    /// intact.
    ///
    /// @param interruption why later objects do not continue it; null if there are none
    public record Span(ObjectName first, ObjectName last, @Nullable String interruption) {}

    /// Uses a state.
    @FunctionalInterface
    public interface PointReader<T, X extends Exception> {
        /// Is called again after it has thrown a [DamagedObjectException].
        T read(RestorePoint point) throws IOException, X;
    }

    public BackupReader(Branch branch) {
        this.branch = branch;
        this.timeline = branch.timeline();
    }

    public Branch branch() {
        return branch;
    }

    /// What can be restored, oldest first, judged by the names of the objects.
    public List<Span> spans() {
        var spans = new ArrayList<Span>();
        for (var checkpoint : unexpiredCheckpoints()) {
            if (isIntact(Kind.CHECKPOINTS, checkpoint)
                    && (spans.isEmpty() || spans.getLast().last.number() < checkpoint.number())) {
                var chain = chain(checkpoint);
                var last = chain.isEmpty() ? checkpoint : chain.getLast();
                spans.add(new Span(checkpoint, last, interruption(last)));
            }
        }
        return spans;
    }

    /// A checkpoint whose upload has timed out may appear after its values have expired. Expiry
    /// deletes the change object of the same number first, and keeps that of the oldest checkpoint.
    private List<ObjectName> unexpiredCheckpoints() {
        var first = branch.changes().isEmpty() ? 0 : branch.changes().getFirst().number();
        var unexpired =
                branch.checkpoints().stream().filter(name -> name.number() >= first).toList();
        return unexpired.isEmpty() ? branch.checkpoints() : unexpired;
    }

    private boolean isIntact(Kind kind, ObjectName name) {
        return damage.isEmpty() || !damage.containsKey(timeline.path(kind, name));
    }

    /// The change objects that can be replayed after a checkpoint.
    private List<ObjectName> chain(ObjectName checkpoint) {
        var later = branch.changesAfter(checkpoint);
        var count = 0;
        while (count < later.size()
                && later.get(count).continues(count == 0 ? checkpoint : later.get(count - 1))
                && isIntact(Kind.CHANGES, later.get(count))) {
            count++;
        }
        return later.subList(0, count);
    }

    private @Nullable String interruption(ObjectName last) {
        var later = branch.changesAfter(last);
        if (later.isEmpty()) {
            // Expiry never deletes all change objects.
            return branch.changes().isEmpty()
                            || requireNonNull(branch.last()).number() > last.number()
                    ? "the changes after revision %d are missing".formatted(last.revision())
                    : null;
        }
        var next = later.getFirst();
        if (next.continues(last)) {
            return damage.get(timeline.path(Kind.CHANGES, next));
        }
        return next.isGap() && next.number() == last.number() + 1
                ? "the changes after revision %d and before %d were never uploaded"
                        .formatted(last.revision(), next.revision())
                : timeline.path(Kind.CHANGES, ObjectName.prefix(last.number() + 1))
                        + "* is missing";
    }

    /// Passes the state at `target` to `reader`.
    ///
    /// @throws IOException if that is impossible; the message says why, and what is possible
    public <T, X extends Exception> T read(
            RestoreTarget target, Progress progress, PointReader<T, X> reader)
            throws IOException, X {
        return read(target, false, progress, reader);
    }

    /// Like [#read(RestoreTarget, Progress, PointReader)].
    ///
    /// @param acceptsPartial whether, as a last resort, all that is intact will do; see
    ///   [RestorePoint#missing]
    public <T, X extends Exception> T read(
            RestoreTarget target,
            boolean acceptsPartial,
            Progress progress,
            PointReader<T, X> reader)
            throws IOException, X {
        var goal = goal(target, acceptsPartial);
        for (var plan = plan(goal); plan != null; plan = plan(goal)) {
            try {
                return reader.read(open(plan, progress));
            } catch (DamagedObjectException found) {
                exclude(plan, found);
            }
        }
        if (goal == null || !acceptsPartial) {
            throw unrestorable(target, progress);
        }
        var checkpoint = readableCheckpoint(goal);
        var changes = upTo(goal, checkpoint, branch.changesAfter(checkpoint));
        return reader.read(
                new RestorePoint(timeline, new Plan(goal, checkpoint, changes, true), progress));
    }

    private RestorePoint open(Plan plan, Progress progress) throws IOException {
        if (!damage.isEmpty()) {
            // Checkpoints share values, so this spares reading the changes for each.
            for (var values : timeline.open(Kind.CHECKPOINTS, plan.checkpoint()).values()) {
                if (!isIntact(Kind.VALUES, values.name())) {
                    throw DamagedObjectException.missing(timeline.path(Kind.VALUES, values.name()));
                }
            }
        }
        return new RestorePoint(timeline, plan, progress);
    }

    private ObjectName readableCheckpoint(Goal goal) throws IOException {
        for (var checkpoint : branch.checkpoints().reversed()) {
            try {
                if (goal.includes(checkpoint)) {
                    timeline.read(Kind.CHECKPOINTS, checkpoint);
                    return checkpoint;
                }
            } catch (DamagedObjectException found) {
                note(found);
            }
        }
        return ObjectName.ROOT;
    }

    /// Any damage but that of a change object makes the checkpoint useless.
    private void exclude(Plan plan, DamagedObjectException found) {
        var problem = note(found);
        if (plan.changes().stream().allMatch(name -> isIntact(Kind.CHANGES, name))) {
            damage.put(timeline.path(Kind.CHECKPOINTS, plan.checkpoint()), problem);
        }
    }

    private String note(DamagedObjectException found) {
        needsOtherKey |= found.needsOtherKey();
        return damage.computeIfAbsent(found.name(), _ -> String.valueOf(found.getMessage()));
    }

    /// What is wrong with the objects that [#read] could not use.
    public List<String> problems() {
        var all = damage.values().stream().distinct().toList();
        return all.size() <= PROBLEMS_SHOWN
                ? all
                : Stream.concat(
                                all.stream().limit(PROBLEMS_SHOWN),
                                Stream.of(
                                        "%d more objects cannot be read"
                                                .formatted(all.size() - PROBLEMS_SHOWN)))
                        .toList();
    }

    /// Null if the backup does not tell which state that is.
    private @Nullable Goal goal(RestoreTarget target, boolean acceptsPartial) throws IOException {
        var last = branch.last();
        return switch (target) {
            case RestoreTarget.Latest _ ->
                    last == null || (branch.changes().isEmpty() && !acceptsPartial)
                            ? null
                            : new Goal(last.revision(), last.number(), null);
            case RestoreTarget.Revision(var revision) -> new Goal(revision, Goal.ANY, null);
            case RestoreTarget.Time(var time) -> goalAt(time, acceptsPartial);
        };
    }

    /// The names tell which objects precede the time, and the marks in the next ones which
    /// revisions do. An idle cluster uploads nothing, so the last object stands for all later
    /// times.
    private @Nullable Goal goalAt(Instant time, boolean acceptsPartial) throws IOException {
        var millis = time.toEpochMilli();
        var names = branch.changes().isEmpty() ? branch.checkpoints() : branch.changes();
        var candidates = RevisionTimes.lastBefore(names, ObjectName::millis, millis);
        if (candidates.isEmpty()) {
            return null;
        } else if (RevisionTimes.isAmbiguous(names, ObjectName::millis, candidates)) {
            throw new IOException(
                    ("%s is in doubt, because the cluster's clocks went back: use"
                                    + " --revision. Candidates: %s")
                            .formatted(
                                    time,
                                    candidates.stream()
                                            .map(i -> "" + names.get(i).revision())
                                            .collect(joining(", "))));
        }
        // The last object of an upload has the time at which it began, so times need not increase.
        var before = names.get(Collections.max(candidates));
        var goal = new Goal(before.revision(), before.number(), null);
        var previous = before;
        for (var next : branch.changesAfter(before)) {
            var marks = next.continues(previous) ? marksOf(next) : null;
            if (marks == null) {
                var doubt = "the backup does not tell what happened after " + previous.time();
                return acceptsPartial
                        ? new Goal(goal.revision(), goal.number(), doubt)
                        : millis <= previous.millis() ? goal : null;
            }
            for (var mark : marks) {
                if (mark.getUntilUnixMs() > millis) {
                    return new Goal(goal.revision(), goal.number(), doubt(goal, mark, millis));
                }
                var revision = Math.clamp(mark.getRevision(), goal.revision(), next.revision());
                goal = new Goal(revision, goal.number(), null);
            }
            if (marks.isEmpty()) {
                break;
            }
            previous = next;
        }
        return goal;
    }

    private static @Nullable String doubt(Goal goal, Contents.Mark next, long millis) {
        return next.getAfterUnixMs() >= millis - RevisionTimes.SKEW_MILLIS_MAX
                ? null
                : ("the times of the revisions after %d, up to %d, are only known to be before %s:"
                                + " some may precede the requested time")
                        .formatted(
                                goal.revision(),
                                next.getRevision(),
                                Instant.ofEpochMilli(next.getUntilUnixMs()));
    }

    /// Null if the object is damaged.
    private @Nullable List<Contents.Mark> marksOf(ObjectName name) throws IOException {
        try {
            return timeline.read(Kind.CHANGES, name).contents().getMarksList();
        } catch (DamagedObjectException found) {
            note(found);
            return null;
        }
    }

    private @Nullable Plan plan(@Nullable Goal goal) {
        for (var checkpoint : branch.checkpoints().reversed()) {
            if (goal != null
                    && isIntact(Kind.CHECKPOINTS, checkpoint)
                    && goal.includes(checkpoint)) {
                var changes = upTo(goal, checkpoint, chain(checkpoint));
                if (goal.isReachedBy(changes.isEmpty() ? checkpoint : changes.getLast())) {
                    return new Plan(goal, checkpoint, changes, false);
                }
            }
        }
        return null;
    }

    private static List<ObjectName> upTo(
            Goal goal, ObjectName checkpoint, List<ObjectName> changes) {
        var count = 0;
        while (count < changes.size()
                && (goal.includes(changes.get(count))
                        || !goal.isReachedBy(count == 0 ? checkpoint : changes.get(count - 1)))) {
            count++;
        }
        return changes.subList(0, count);
    }

    private IOException unrestorable(RestoreTarget target, Progress progress) throws IOException {
        var span = lastSpanBefore(target);
        var reasons = new LinkedHashSet<>(problems());
        if (span != null && span.interruption != null) {
            reasons.add(span.interruption);
        } else if (reasons.isEmpty() && branch.checkpoints().isEmpty()) {
            reasons.add("no checkpoint has been completed");
        } else if (reasons.isEmpty()) {
            reasons.add(
                    span == null
                            ? "the backup begins at " + describe(unexpiredCheckpoints().getFirst())
                            : "the backup ends before it");
        }
        var readable = latestReadable(target, progress);
        reasons.addAll(problems());
        return new IOException(
                "%s cannot be restored: %s. %s%s"
                        .formatted(
                                target,
                                String.join("; ", reasons),
                                readable == null && needsOtherKey
                                        ? "The backup may be intact"
                                        : readable == null
                                                ? "Nothing before it can be restored"
                                                : "The latest restorable point before it is "
                                                        + describe(readable),
                                needsOtherKey
                                                || (damage.isEmpty()
                                                        && (span == null
                                                                || span.interruption == null))
                                        ? ""
                                        : ". 'balsa restore --partial' restores all"
                                                + " that is intact"));
    }

    private static String describe(ObjectName name) {
        return "revision %d, at %s".formatted(name.revision(), name.time());
    }

    private @Nullable Span lastSpanBefore(RestoreTarget target) {
        Predicate<ObjectName> isBefore =
                switch (target) {
                    case RestoreTarget.Latest _ -> _ -> true;
                    case RestoreTarget.Time(var time) -> name -> !name.time().isAfter(time);
                    case RestoreTarget.Revision(var revision) ->
                            name -> name.revision() <= revision;
                };
        return spans().reversed().stream()
                .filter(span -> isBefore.test(span.first))
                .findFirst()
                .orElse(null);
    }

    /// Reads the ends of ever earlier spans, until one is intact.
    private @Nullable ObjectName latestReadable(RestoreTarget target, Progress progress)
            throws IOException {
        for (var span = lastSpanBefore(target); span != null; span = lastSpanBefore(target)) {
            var plan = plan(new Goal(span.last.revision(), span.last.number(), null));
            if (plan == null) {
                return null;
            }
            try {
                open(plan, progress).keyValues(_ -> {});
                return span.last;
            } catch (DamagedObjectException found) {
                exclude(plan, found);
            }
        }
        return null;
    }
}
