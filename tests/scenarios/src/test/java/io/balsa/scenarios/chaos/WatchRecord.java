package io.balsa.scenarios.chaos;

import io.balsa.client.Bytes;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyChanges.Change;
import io.balsa.client.KeyRange;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Everything that one watch received from a revision on, across reconnects. Thread-safe.
final class WatchRecord {
    private final String name;
    private final KeyRange keys;
    private long startRevision;
    private final List<KeyChanges> responses = new ArrayList<>();

    /// @param keys one key, or a range with an end
    /// @param startRevision 0 to take it from the first response
    WatchRecord(String name, KeyRange keys, long startRevision) {
        this.name = name;
        this.keys = keys;
        this.startRevision = startRevision;
    }

    synchronized void add(KeyChanges response) {
        if (startRevision == 0) {
            startRevision = response.revision() + 1;
        }
        responses.add(response);
    }

    /// The revision up to which it has received all events.
    synchronized long revision() {
        if (responses.isEmpty()) {
            return startRevision - 1;
        }
        var last = responses.getLast();
        return last.changes().isEmpty()
                ? last.revision()
                : last.changes().getLast().current().modRevision();
    }

    synchronized long startRevision() {
        return startRevision;
    }

    synchronized List<Change> events() {
        return responses.stream().flatMap(each -> each.changes().stream()).toList();
    }

    /// The violations of the watch guarantees.
    ///
    /// @param all every event, as other watches saw it
    List<String> violations(List<Change> all) {
        var violations = new ArrayList<String>();
        violations.addAll(orderViolations());
        violations.addAll(previousValueViolations());
        var first = startRevision();
        var last = revision();
        var expected =
                all.stream()
                        .filter(event -> isWanted(event.current().key()))
                        .filter(event -> event.current().modRevision() >= first)
                        .filter(event -> event.current().modRevision() <= last)
                        .toList();
        difference(events(), expected).ifPresent(violations::add);
        violations.replaceAll(what -> name + ": " + what);
        return violations;
    }

    private boolean isWanted(Bytes key) {
        return keys.end().isEmpty()
                ? key.equals(keys.first())
                : key.compareTo(keys.first()) >= 0 && key.compareTo(keys.end()) < 0;
    }

    /// Revisions increase from response to response and never span two. No event is older than a
    /// progress notification before it, and no revision changes a key twice.
    private synchronized List<String> orderViolations() {
        var violations = new ArrayList<String>();
        var received = startRevision - 1;
        for (var response : responses) {
            var seen = new HashSet<String>();
            var latest = received;
            for (var event : response.changes()) {
                var kv = event.current();
                var revision = kv.modRevision();
                if (revision <= received) {
                    violations.add("revision %d comes after %d".formatted(revision, received));
                }
                if (revision < latest) {
                    violations.add("revision %d is behind %d".formatted(revision, latest));
                }
                if (!seen.add(revision + " " + kv.key().text())) {
                    violations.add("revision %d changes a key twice".formatted(revision));
                }
                latest = revision;
            }
            received = Math.max(latest, response.revision());
        }
        return violations;
    }

    /// The previous value of each event must be the result of the key's preceding event.
    private List<String> previousValueViolations() {
        var violations = new ArrayList<String>();
        Map<Bytes, Change> latest = new HashMap<>();
        for (var event : events()) {
            var kv = event.current();
            var before = latest.put(kv.key(), event);
            if (before != null && !before.isDeletion()) {
                if (event.previous().isPresent()
                        && !event.previous().get().equals(before.current())) {
                    violations.add("before %s there was %s".formatted(event, before));
                }
            } else if (before != null && event.previous().isPresent()) {
                violations.add("before %s there was nothing".formatted(event));
            }
            if (event.previous().isPresent() && kv.createRevision() == kv.modRevision()) {
                violations.add("%s is a creation but has a previous value".formatted(event));
            }
        }
        return violations;
    }

    private static Optional<String> difference(List<Change> received, List<Change> expected) {
        var at = 0;
        while (at < Math.min(received.size(), expected.size())
                && isSame(received.get(at), expected.get(at))) {
            at++;
        }
        return at == received.size() && at == expected.size()
                ? Optional.empty()
                : Optional.of(
                        "%d events instead of %d; the first difference is at %d: %s instead of %s"
                                .formatted(
                                        received.size(),
                                        expected.size(),
                                        at,
                                        at(received, at),
                                        at(expected, at)));
    }

    /// A watch that receives an event after a compaction may lack its previous value.
    private static boolean isSame(Change one, Change other) {
        var isOneLate = one.previous().isEmpty() || other.previous().isEmpty();
        return isOneLate ? one.current().equals(other.current()) : one.equals(other);
    }

    private static String at(List<Change> events, int index) {
        return index < events.size() ? events.get(index).toString() : "nothing";
    }
}
