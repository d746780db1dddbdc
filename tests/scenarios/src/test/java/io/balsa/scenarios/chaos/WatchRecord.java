package io.balsa.scenarios.chaos;

import com.google.protobuf.ByteString;

import io.balsa.client.KeyChanges;
import io.balsa.client.KeyChanges.Change;
import io.balsa.client.KeyRange;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// All that one watch was shown from a revision on, whatever became of its connections and members.
/// Any thread may add to it.
final class WatchRecord {
    private final String name;
    private final KeyRange keys;
    private long startRevision;
    private final List<KeyChanges> responses = new ArrayList<>();

    /// @param keys one key, or a range with an end
    /// @param startRevision 0 when the first response tells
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

    /// Up to this revision it has been shown everything.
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

    /// What it was not promised.
    ///
    /// @param all every event there was, as another watch saw it
    List<String> wrong(List<Change> all) {
        var wrong = new ArrayList<String>();
        wrong.addAll(disorder());
        wrong.addAll(falsePrevious());
        var first = startRevision();
        var last = revision();
        var expected =
                all.stream()
                        .filter(event -> isWanted(event.current().key()))
                        .filter(event -> event.current().modRevision() >= first)
                        .filter(event -> event.current().modRevision() <= last)
                        .toList();
        difference(events(), expected).ifPresent(wrong::add);
        wrong.replaceAll(what -> name + ": " + what);
        return wrong;
    }

    private boolean isWanted(ByteString key) {
        var order = ByteString.unsignedLexicographicalComparator();
        return keys.end().isEmpty()
                ? key.equals(keys.first())
                : order.compare(key, keys.first()) >= 0 && order.compare(key, keys.end()) < 0;
    }

    /// Revisions go up from response to response, so that none is in two; none comes after it was
    /// said that there was nothing more; and no key changes twice in one.
    private synchronized List<String> disorder() {
        var wrong = new ArrayList<String>();
        var shown = startRevision - 1;
        for (var response : responses) {
            var seen = new HashSet<String>();
            var latest = shown;
            for (var event : response.changes()) {
                var pair = event.current();
                var revision = pair.modRevision();
                if (revision <= shown) {
                    wrong.add("revision %d comes after %d".formatted(revision, shown));
                }
                if (revision < latest) {
                    wrong.add("revision %d is behind %d".formatted(revision, latest));
                }
                if (!seen.add(revision + " " + pair.key().toStringUtf8())) {
                    wrong.add("revision %d changes a key twice".formatted(revision));
                }
                latest = revision;
            }
            shown = Math.max(latest, response.revision());
        }
        return wrong;
    }

    /// Each event begins where the one before it of that key has ended.
    private List<String> falsePrevious() {
        var wrong = new ArrayList<String>();
        Map<ByteString, Change> latest = new HashMap<>();
        for (var event : events()) {
            var pair = event.current();
            var before = latest.put(pair.key(), event);
            if (before != null && !before.isDeletion()) {
                if (event.previous().isPresent()
                        && !event.previous().get().equals(before.current())) {
                    wrong.add("before %s there was %s".formatted(event, before));
                }
            } else if (before != null && event.previous().isPresent()) {
                wrong.add("before %s there was nothing".formatted(event));
            }
            if (event.previous().isPresent() && pair.createRevision() == pair.modRevision()) {
                wrong.add("%s is no creation".formatted(event));
            }
        }
        return wrong;
    }

    private static Optional<String> difference(List<Change> shown, List<Change> expected) {
        var at = 0;
        while (at < Math.min(shown.size(), expected.size())
                && isSame(shown.get(at), expected.get(at))) {
            at++;
        }
        return at == shown.size() && at == expected.size()
                ? Optional.empty()
                : Optional.of(
                        "%d events instead of %d; the first difference is at %d: %s instead of %s"
                                .formatted(
                                        shown.size(),
                                        expected.size(),
                                        at,
                                        at(shown, at),
                                        at(expected, at)));
    }

    /// What was there before the compacted revision is no longer known to those who see it late.
    private static boolean isSame(Change one, Change other) {
        var isOneLate = one.previous().isEmpty() || other.previous().isEmpty();
        return isOneLate ? one.current().equals(other.current()) : one.equals(other);
    }

    private static String at(List<Change> events, int index) {
        return index < events.size() ? events.get(index).toString() : "nothing";
    }
}
