package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.Bytes;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyChanges.Change;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/// The checker detects a violation of each watch guarantee.
class WatchRecordTest {
    private static final Change FIRST = put("a", 2, 2, 1);
    private static final Change SECOND = after(put("a", 2, 3, 2), FIRST);
    private static final Change OTHER = put("b", 3, 3, 1);
    private static final Change THIRD = after(delete("a", 4), SECOND);
    private static final Change FOURTH = put("a", 5, 5, 1);
    private static final List<Change> ALL = List.of(FIRST, SECOND, OTHER, THIRD, FOURTH);

    private final WatchRecord record = new WatchRecord("test", KeyRange.of(Bytes.of("a")), 2);

    @Test
    void acceptsACorrectHistory() {
        receive(2, FIRST);
        receive(4, SECOND, THIRD);
        receive(4);
        receive(5, FOURTH);
        assertThat(record.violations(ALL)).isEmpty();
    }

    @Test
    void detectsMissingEvents() {
        receive(2, FIRST);
        receive(5, FOURTH);
        assertThat(record.violations(ALL)).anyMatch(what -> what.contains("2 events instead of 4"));
    }

    @Test
    void detectsDuplicateEvents() {
        receive(2, FIRST);
        receive(4, SECOND, THIRD);
        receive(4, THIRD);
        assertThat(record.violations(ALL)).contains("test: revision 4 comes after 4");
    }

    @Test
    void detectsReorderedEvents() {
        receive(4, FIRST, THIRD, SECOND);
        assertThat(record.violations(ALL)).contains("test: revision 3 is behind 4");
    }

    @Test
    void detectsEventsBehindAProgressNotification() {
        receive(3);
        receive(3, FIRST, SECOND);
        assertThat(record.violations(ALL)).contains("test: revision 2 comes after 3");
    }

    @Test
    void detectsARevisionInTwoResponses() {
        var both = new WatchRecord("test", new KeyRange(Bytes.of("a"), Bytes.of("c")), 2);
        both.add(response(2, FIRST));
        both.add(response(3, SECOND));
        both.add(response(3, OTHER));
        assertThat(both.violations(ALL)).containsExactly("test: revision 3 comes after 3");
    }

    @Test
    void detectsEventsOutsideTheRange() {
        receive(3, FIRST, SECOND, OTHER);
        assertThat(record.violations(ALL)).anyMatch(what -> what.contains("3 events instead of 2"));
    }

    @Test
    void detectsAWrongPreviousValue() {
        receive(2, FIRST);
        receive(3, after(put("a", 2, 3, 2), OTHER));
        assertThat(record.violations(ALL)).anyMatch(what -> what.startsWith("test: before "));
    }

    private void receive(long revision, Change... events) {
        record.add(response(revision, events));
    }

    private static KeyChanges response(long revision, Change... changes) {
        return new KeyChanges(revision, List.of(changes));
    }

    private static Change put(String key, long created, long modified, long version) {
        var kv = new KeyValue(Bytes.of(key), Bytes.EMPTY, created, modified, version, 0);
        return new Change(kv, Optional.empty());
    }

    private static Change delete(String key, long revision) {
        return put(key, 0, revision, 0);
    }

    private static Change after(Change change, Change before) {
        return new Change(change.current(), Optional.of(before.current()));
    }
}
