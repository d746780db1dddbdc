package io.balsa.server.features.backup.archive;

import static java.util.stream.Collectors.toSet;

import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.features.backup.archive.Timeline.Notice;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// The names of the objects of one history. A timeline has one, unless two writers have added to it
/// before they noticed each other.
///
/// @param name that of the timeline; if that has several, with the id of the last object
/// @param changes in order, each number once; some may be missing
public record Branch(
        Timeline timeline,
        String name,
        List<ObjectName> checkpoints,
        List<ObjectName> changes,
        List<Notice> notices) {
    /// The [#forkOf] objects that have one writer.
    public static final long NO_FORK = Long.MAX_VALUE;

    /// Lists a timeline.
    static List<Branch> findAll(Timeline timeline) throws IOException {
        var checkpoints = timeline.list(Kind.CHECKPOINTS, 0, Long.MAX_VALUE).names();
        var listing = timeline.list(Kind.CHANGES, 0, Long.MAX_VALUE);
        var changes = listing.names();
        var all = new Branch(timeline, timeline.name(), checkpoints, changes, listing.notices());
        var fork = forkOf(changes);
        if (fork == NO_FORK) {
            return all.last() == null && all.notices.isEmpty() ? List.of() : List.of(all);
        }
        var parents = changes.stream().map(ObjectName::parent).collect(toSet());
        return changes.stream()
                .filter(each -> each.number() >= fork && !parents.contains(each.id()))
                .map(leaf -> all.endingWith(leaf, fork))
                .toList();
    }

    /// The first number for which change objects, in order, name different ids.
    public static long forkOf(List<ObjectName> changes) {
        for (var i = 1; i < changes.size(); i++) {
            var previous = changes.get(i - 1);
            var next = changes.get(i);
            if (next.number() == previous.number()
                    ? next.id() != previous.id()
                    : next.number() == previous.number() + 1 && next.parent() != previous.id()) {
                return previous.number();
            }
        }
        return NO_FORK;
    }

    private Branch endingWith(ObjectName leaf, long fork) {
        var ancestors = new HashSet<>(Set.of(leaf.id()));
        for (var each : changes.reversed()) {
            if (each.number() >= fork && ancestors.contains(each.id())) {
                ancestors.add(each.parent());
            }
        }
        Predicate<ObjectName> isOwn = each -> each.number() < fork || ancestors.contains(each.id());
        return new Branch(
                timeline,
                name + "@" + HexFormat.of().toHexDigits(leaf.id()),
                checkpoints.stream().filter(isOwn).toList(),
                changes.stream().filter(isOwn).toList(),
                notices);
    }

    /// The change objects with a higher number than `other`.
    List<ObjectName> changesAfter(ObjectName other) {
        var found =
                Collections.binarySearch(
                        changes, other, Comparator.comparingLong(ObjectName::number));
        return changes.subList(found < 0 ? -found - 1 : found + 1, changes.size());
    }

    /// The object with the latest state; null if there is none.
    @Nullable ObjectName last() {
        var checkpoint = checkpoints.isEmpty() ? null : checkpoints.getLast();
        return changes.isEmpty()
                        || (checkpoint != null && checkpoint.number() > changes.getLast().number())
                ? checkpoint
                : changes.getLast();
    }

    @Override
    public String toString() {
        var last = last();
        return last == null
                ? name + ": empty"
                : "%s: up to revision %d, at %s".formatted(name, last.revision(), last.time());
    }
}
