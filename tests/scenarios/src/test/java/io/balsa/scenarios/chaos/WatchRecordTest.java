package io.balsa.scenarios.chaos;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.client.KeyChanges;
import io.balsa.client.KeyChanges.Change;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/// What checks the promises of a watch notices when each of them is broken.
class WatchRecordTest {
    private static final Change FIRST = put("a", 2, 2, 1);
    private static final Change SECOND = after(put("a", 2, 3, 2), FIRST);
    private static final Change OTHER = put("b", 3, 3, 1);
    private static final Change THIRD = after(delete("a", 4), SECOND);
    private static final Change FOURTH = put("a", 5, 5, 1);
    private static final List<Change> ALL = List.of(FIRST, SECOND, OTHER, THIRD, FOURTH);

    private final WatchRecord record = new WatchRecord("test", KeyRange.of(copyFromUtf8("a")), 2);

    @Test
    void findsNothingWrongWithWhatIsRight() {
        show(2, FIRST);
        show(4, SECOND, THIRD);
        show(4);
        show(5, FOURTH);
        assertThat(record.wrong(ALL)).isEmpty();
    }

    @Test
    void noticesWhatIsMissing() {
        show(2, FIRST);
        show(5, FOURTH);
        assertThat(record.wrong(ALL)).anyMatch(what -> what.contains("2 events instead of 4"));
    }

    @Test
    void noticesWhatComesTwiceOrTooLate() {
        show(2, FIRST);
        show(4, SECOND, THIRD);
        show(4, THIRD);
        assertThat(record.wrong(ALL)).contains("test: revision 4 comes after 4");
    }

    @Test
    void noticesWhatComesInTheWrongOrder() {
        show(4, FIRST, THIRD, SECOND);
        assertThat(record.wrong(ALL)).contains("test: revision 3 is behind 4");
    }

    @Test
    void noticesWhatComesAfterItWasSaidThatThereIsNothing() {
        show(3);
        show(3, FIRST, SECOND);
        assertThat(record.wrong(ALL)).contains("test: revision 2 comes after 3");
    }

    @Test
    void noticesARevisionInTwoResponses() {
        var both = new WatchRecord("test", new KeyRange(copyFromUtf8("a"), copyFromUtf8("c")), 2);
        both.add(response(2, FIRST));
        both.add(response(3, SECOND));
        both.add(response(3, OTHER));
        assertThat(both.wrong(ALL)).containsExactly("test: revision 3 comes after 3");
    }

    @Test
    void noticesWhatWasNotAskedFor() {
        show(3, FIRST, SECOND, OTHER);
        assertThat(record.wrong(ALL)).anyMatch(what -> what.contains("3 events instead of 2"));
    }

    @Test
    void noticesAWrongPreviousPair() {
        show(2, FIRST);
        show(3, after(put("a", 2, 3, 2), OTHER));
        assertThat(record.wrong(ALL)).anyMatch(what -> what.startsWith("test: before "));
    }

    private void show(long revision, Change... events) {
        record.add(response(revision, events));
    }

    private static KeyChanges response(long revision, Change... changes) {
        return new KeyChanges(revision, List.of(changes));
    }

    private static Change put(String key, long created, long modified, long version) {
        var pair = new KeyValue(copyFromUtf8(key), ByteString.EMPTY, created, modified, version, 0);
        return new Change(pair, Optional.empty());
    }

    private static Change delete(String key, long revision) {
        return put(key, 0, revision, 0);
    }

    private static Change after(Change change, Change before) {
        return new Change(change.current(), Optional.of(before.current()));
    }
}
