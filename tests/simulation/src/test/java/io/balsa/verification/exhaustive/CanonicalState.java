package io.balsa.verification.exhaustive;

import static java.util.stream.Collectors.joining;

import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// A canonical text form of all the state that determines an object's future behavior: two objects
/// with the same text behave identically from now on. Reads private fields, so that a new field of
/// the core is included without being listed here; only exclusions are listed.
final class CanonicalState {
    /// Counters, external inputs and clock readings: see the package documentation.
    private static final Set<String> LEFT_OUT =
            Set.of(
                    "CoreState.now",
                    "CoreState.config",
                    "CoreState.freshNumber",
                    "CoreState.heardAt",
                    "FollowerState.campaignAt",
                    "FollowerState.stickyUntil",
                    "FollowerState.mayLeaderHoldLease",
                    "CandidateState.retryAt",
                    "CandidateState.isBehind",
                    "LeaderState.heartbeatAt",
                    "LeaderState.stamp",
                    "LeaderState.stampLead",
                    "CampaignPolicy.random",
                    "RaftLog.reportedSizes",
                    "RaftLog.freshSizes",
                    "Progress.heardAt",
                    "Progress.lastProgressAt",
                    "Progress.sentStamp",
                    "Progress.matchedStamp",
                    "Progress.lostStamp",
                    "ReadQueue.retryAt",
                    "LeaderReads.confirmedStamp",
                    "Waiting.stamp",
                    "Durability.lastSequence",
                    "Write.sequence",
                    "Persist.sequence");

    /// Instants of which it only matters whether they have passed.
    private static final Set<String> INSTANTS =
            Set.of(
                    "Progress.acknowledgedStamp",
                    "LearnerCatchUp.giveUpAt",
                    "Unproven.sinceStamp",
                    "RemovalNotice.giveUpAt",
                    "LeadershipTransfer.giveUpAt",
                    "LeadershipTransfer.timeoutNowAt");

    /// Stamps of which it only matters whether they are set.
    private static final Set<String> MARKS =
            Set.of(
                    "LearnerCatchUp.committedStamp",
                    "RemovalNotice.notifiedStamp",
                    "LeaderReads.roundStamp");

    /// Lists whose order means nothing.
    private static final Set<String> UNORDERED = Set.of("Persist.then");

    /// Where nested types are found.
    private static final List<String> NESTS =
            List.of(
                    "",
                    "Effect$",
                    "Durability$",
                    "Followers$",
                    "FollowerLogTrust$",
                    "FollowerReads$",
                    "LeaderReads$");

    private static final Map<Class<?>, List<Part>> PARTS = new ConcurrentHashMap<>();

    private enum Kind {
        VALUE,
        INSTANT,
        MARK,
        UNORDERED_LIST
    }

    private record Part(Field field, Kind kind) {
        static Part of(Field field) {
            field.setAccessible(true);
            var name = name(field);
            if (UNORDERED.contains(name)) {
                return new Part(field, Kind.UNORDERED_LIST);
            }
            if (MARKS.contains(name)) {
                return new Part(field, Kind.MARK);
            }
            return new Part(field, INSTANTS.contains(name) ? Kind.INSTANT : Kind.VALUE);
        }
    }

    private final long[] names;
    private final StringBuilder text = new StringBuilder();
    private final long now;

    /// What was added already. Values are added as often as they occur.
    private final Set<Object> seen;

    private CanonicalState(long[] names, long now, Set<Object> seen) {
        this.names = names;
        this.now = now;
        this.seen = seen;
    }

    /// @param names what to call each member: `names[1]` is the new name of member 1
    /// @param now the member's own time
    static String of(Object value, long[] names, long now) {
        var canonicalState =
                new CanonicalState(names, now, Collections.newSetFromMap(new IdentityHashMap<>()));
        canonicalState.add(value);
        return canonicalState.text.toString();
    }

    /// The names above that no longer exist in the core, and must be removed.
    static List<String> unknownNames() {
        return Stream.of(LEFT_OUT, INSTANTS, MARKS)
                .flatMap(Set::stream)
                .filter(name -> !isField(name))
                .sorted()
                .toList();
    }

    private static boolean isField(String name) {
        var parts = name.split("\\.", -1);
        for (var owner : NESTS) {
            try {
                var type = Class.forName("io.balsa.raft.core." + owner + parts[0]);
                if (Stream.of(type.getDeclaredFields())
                        .anyMatch(field -> field.getName().equals(parts[1]))) {
                    return true;
                }
            } catch (ClassNotFoundException _) {
                // It is nested in another type, or in none.
            }
        }
        return false;
    }

    private void add(@Nullable Object value) {
        switch (value) {
            case null -> text.append('-');
            case MemberId member -> text.append('m').append(names[(int) member.value()]);
            case Number _, Boolean _, CharSequence _, Enum<?> _ -> text.append(value);
            case Map<?, ?> map -> addMap(map);
            case Set<?> set -> addSorted(set);
            case Collection<?> collection -> addOrdered(collection);
            default -> addFields(value);
        }
    }

    private void addMap(Map<?, ?> map) {
        text.append(
                map.entrySet().stream()
                        .map(entry -> of(entry.getKey()) + "=" + of(entry.getValue()))
                        .sorted()
                        .collect(joining(",", "{", "}")));
    }

    private void addSorted(Collection<?> values) {
        text.append(values.stream().map(this::of).sorted().collect(joining(",", "{", "}")));
    }

    private void addOrdered(Collection<?> values) {
        text.append('[');
        for (var value : values) {
            add(value);
            text.append(',');
        }
        text.append(']');
    }

    /// As a separate string.
    private String of(@Nullable Object value) {
        var part = new CanonicalState(names, now, seen);
        part.add(value);
        return part.text.toString();
    }

    private void addFields(Object value) {
        if (!(value instanceof Record) && !seen.add(value)) {
            text.append('^');
            return;
        }
        text.append(value.getClass().getSimpleName()).append('(');
        try {
            for (var part : PARTS.computeIfAbsent(value.getClass(), CanonicalState::parts)) {
                addPart(value, part);
                text.append(';');
            }
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException(closed);
        }
        text.append(')');
    }

    private void addPart(Object value, Part part) throws IllegalAccessException {
        switch (part.kind) {
            case VALUE -> add(part.field.get(value));
            case UNORDERED_LIST -> addSorted((Collection<?>) part.field.get(value));
            case INSTANT -> addInstant(part.field.getLong(value));
            case MARK -> {
                var stamp = part.field.getLong(value);
                add(stamp == Long.MAX_VALUE || stamp == Long.MIN_VALUE);
            }
        }
    }

    private void addInstant(long instant) {
        if (instant == Long.MAX_VALUE || instant <= now) {
            text.append(instant <= now ? "past" : "never");
        } else {
            text.append(instant - now <= Stepper.HEARTBEAT ? "soon" : "far");
        }
    }

    private static List<Part> parts(Class<?> type) {
        if (!type.getName().startsWith("io.balsa.")) {
            throw new IllegalStateException("no canonical form is known for " + type);
        }
        var parts = new ArrayList<Part>();
        for (var field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !LEFT_OUT.contains(name(field))) {
                parts.add(Part.of(field));
            }
        }
        return parts;
    }

    private static String name(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }
}
