package io.balsa.server.service.backup.archive;

import static java.util.stream.Collectors.joining;

import io.balsa.server.service.backup.archive.Timeline.Kind;
import io.balsa.server.service.backup.snapshot.Progress;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// Reads states from a timeline, as it was when the reader was opened. Not thread-safe.
///
/// A state is restored from the latest checkpoint before it. If an object turns out to be missing
/// or damaged, an earlier checkpoint is tried. The reader never returns another state than the one
/// that was requested: it fails, and names the latest one that it has read successfully instead.
public final class BackupReader {
    /// After this many, the cause is rather a wrong key than damage.
    private static final int DAMAGED_OBJECTS_MAX = 20;

    private final Timeline timeline;
    private final List<ObjectName> checkpoints;
    private final List<ObjectName> changes;

    /// What is wrong with the objects that could not be read, by name.
    private final Map<String, String> damage = new LinkedHashMap<>();

    /// Every revision from that of `first` to that of `last` can be restored, if the objects are
    /// intact.
    ///
    /// @param interruption why later objects do not continue it; null if there are none
    public record Span(ObjectName first, ObjectName last, @Nullable String interruption) {}

    /// Uses a state.
    @FunctionalInterface
    public interface PointReader<T, X extends Exception> {
        /// Is called again, for the same state, after it has thrown a [DamagedObjectException].
        T read(RestorePoint point) throws IOException, X;
    }

    /// A checkpoint, and the objects to replay.
    private record Plan(ObjectName checkpoint, List<ObjectName> changes) {}

    /// Lists the objects of a timeline.
    public BackupReader(Timeline timeline) throws IOException {
        this.timeline = timeline;
        this.checkpoints = timeline.checkpoints();
        this.changes = timeline.changesAfter(null);
    }

    /// Opens the only timeline in a store.
    ///
    /// @throws IOException if there is none, or several. The newest would be a bad guess: it may be
    ///   that of an empty cluster that was started in place of the lost one
    public static BackupReader open(ObjectStore store) throws IOException {
        return open(Timeline.findAll(store));
    }

    /// Like [#open(ObjectStore)], among the timelines that were found.
    public static BackupReader open(List<Timeline> timelines) throws IOException {
        if (timelines.size() > 1) {
            throw new IOException(
                    ("it contains the backups of several clusters: %s. Compare them with 'balsa"
                                    + " backup list', and append one to the path of the URL")
                            .formatted(
                                    timelines.stream().map(Timeline::name).collect(joining(", "))));
        }
        return new BackupReader(timelines.getFirst());
    }

    /// What can be restored, oldest first, judged by the names of the objects.
    public List<Span> spans() {
        var spans = new ArrayList<Span>();
        for (var checkpoint : unexpiredCheckpoints()) {
            if (isIntact(Kind.CHECKPOINTS, checkpoint)
                    && (spans.isEmpty() || spans.getLast().last.compareTo(checkpoint) < 0)) {
                var chain = chain(checkpoint);
                var last = chain.isEmpty() ? checkpoint : chain.getLast();
                spans.add(new Span(checkpoint, last, interruption(last)));
            }
        }
        return spans;
    }

    /// A checkpoint whose upload has timed out may appear after its values have expired. Expiry
    /// deletes the change object of the same name first, and keeps that of the oldest checkpoint.
    private List<ObjectName> unexpiredCheckpoints() {
        var unexpired =
                checkpoints.stream()
                        .dropWhile(name -> Collections.binarySearch(changes, name) < 0)
                        .toList();
        return unexpired.isEmpty() ? checkpoints : unexpired;
    }

    private boolean isIntact(Kind kind, ObjectName name) {
        return damage.isEmpty() || !damage.containsKey(timeline.path(kind, name));
    }

    private List<ObjectName> changesAfter(ObjectName name) {
        var found = Collections.binarySearch(changes, name);
        return changes.subList(found < 0 ? -found - 1 : found + 1, changes.size());
    }

    /// The change objects that can be replayed after a checkpoint.
    private List<ObjectName> chain(ObjectName checkpoint) {
        var intact = changesAfter(checkpoint).stream().filter(name -> isIntact(Kind.CHANGES, name));
        return Timeline.chain(checkpoint, intact.toList());
    }

    private @Nullable String interruption(ObjectName last) {
        var later = changesAfter(last);
        if (later.isEmpty()) {
            // Expiry never deletes all change objects.
            return changes.isEmpty() || checkpoints.getLast().compareTo(last) > 0
                    ? "the changes after revision %d are missing".formatted(last.revision())
                    : null;
        }
        var next = later.getFirst();
        if (next.continues(last)) {
            return damage.get(timeline.path(Kind.CHANGES, next));
        }
        return next.after() == ObjectName.GAP
                ? "the changes after revision %d and before %d were never uploaded"
                        .formatted(last.revision(), next.revision())
                : timeline.path(Kind.CHANGES, next.predecessor(last)) + "* is missing";
    }

    /// Passes the state at `target` to `reader`.
    ///
    /// @throws IOException if that is impossible; the message says why, and what is possible
    public <T, X extends Exception> T read(
            RestoreTarget target, Progress progress, PointReader<T, X> reader)
            throws IOException, X {
        for (var plan = plan(target); plan != null; plan = plan(target)) {
            try {
                return reader.read(open(plan, target, progress));
            } catch (DamagedObjectException found) {
                exclude(plan, found);
            }
        }
        throw unrestorable(target, progress);
    }

    private RestorePoint open(Plan plan, RestoreTarget target, Progress progress)
            throws IOException {
        var checkpoint = timeline.readCheckpoint(plan.checkpoint);
        for (var values : checkpoint.values()) {
            var path = timeline.path(Kind.VALUES, values.fileName());
            if (damage.containsKey(path)) {
                throw DamagedObjectException.missing(path);
            }
        }
        return RestorePoint.open(timeline, checkpoint, plan.changes, target, progress);
    }

    /// A damaged value object makes its checkpoint useless.
    private void exclude(Plan plan, DamagedObjectException found) throws IOException {
        var problem = damage.computeIfAbsent(found.name(), _ -> String.valueOf(found.getMessage()));
        if (found.name().startsWith(timeline.path(Kind.VALUES, ""))) {
            damage.put(timeline.path(Kind.CHECKPOINTS, plan.checkpoint), problem);
        }
        if (problems().size() > DAMAGED_OBJECTS_MAX) {
            throw new IOException(
                    "%s, and %d other objects cannot be read either"
                            .formatted(problems().getFirst(), DAMAGED_OBJECTS_MAX),
                    found);
        }
    }

    /// What is wrong with the objects that [#read] could not use.
    public List<String> problems() {
        return damage.values().stream().distinct().toList();
    }

    private @Nullable Plan plan(RestoreTarget target) {
        for (var checkpoint : checkpoints.reversed()) {
            if (!isIntact(Kind.CHECKPOINTS, checkpoint) || precedes(target, checkpoint)) {
                continue;
            }
            var chain = chain(checkpoint);
            var before = (int) chain.stream().takeWhile(name -> !precedes(target, name)).count();
            var last = before == 0 ? checkpoint : chain.get(before - 1);
            if (before < chain.size()) {
                return new Plan(checkpoint, chain.subList(0, before + 1));
            } else if (endsAt(target, last)) {
                return new Plan(checkpoint, chain);
            }
        }
        return null;
    }

    private static boolean precedes(RestoreTarget target, ObjectName name) {
        return target.precedes(name.revision(), name.time());
    }

    /// Whether the end of a chain is the target. An idle cluster uploads nothing, so the end of the
    /// last chain stands for all later times.
    private boolean endsAt(RestoreTarget target, ObjectName last) {
        return switch (target) {
            case RestoreTarget.Revision(var revision) -> revision == last.revision();
            case RestoreTarget.Time(var time) ->
                    time.equals(last.time()) || interruption(last) == null;
            case RestoreTarget.Latest _ -> interruption(last) == null;
        };
    }

    private IOException unrestorable(RestoreTarget target, Progress progress) throws IOException {
        var span = lastSpanBefore(target);
        var reasons = new LinkedHashSet<>(problems());
        if (span != null && span.interruption != null) {
            reasons.add(span.interruption);
        } else if (reasons.isEmpty() && checkpoints.isEmpty()) {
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
                "%s cannot be restored: %s. %s"
                        .formatted(
                                target,
                                String.join("; ", reasons),
                                readable == null
                                        ? "Nothing before it can be restored"
                                        : "The latest restorable point before it is "
                                                + describe(readable)));
    }

    private static String describe(ObjectName name) {
        return "revision %d, at %s".formatted(name.revision(), name.time());
    }

    private @Nullable Span lastSpanBefore(RestoreTarget target) {
        return spans().reversed().stream()
                .filter(span -> !precedes(target, span.first))
                .findFirst()
                .orElse(null);
    }

    /// Reads the ends of ever earlier spans, until one is intact.
    private @Nullable ObjectName latestReadable(RestoreTarget target, Progress progress)
            throws IOException {
        for (var span = lastSpanBefore(target); span != null; span = lastSpanBefore(target)) {
            var end = new RestoreTarget.Revision(span.last.revision());
            var plan = plan(end);
            if (plan == null) {
                return null;
            }
            try {
                open(plan, end, progress).keyValues(_ -> {});
                return span.last;
            } catch (DamagedObjectException found) {
                exclude(plan, found);
            }
        }
        return null;
    }
}
