package io.balsa.kv.store.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.LoggedStore;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;

import org.junit.jupiter.api.Test;

class SessionsTest {
    private static final SessionLimits SMALL = new SessionLimits(2, 3, 1 << 20);

    private final LoggedStore store = new LoggedStore(SMALL);

    @Test
    void aRetryGetsTheFirstResponseAndChangesNothing() {
        var first = put("a", 1);
        store.put("other", "v");

        assertThat(put("a", 1)).isEqualTo(first);
        assertThat(store.store.revision()).isEqualTo(3);
    }

    @Test
    void aRetryGetsTheFirstResponseEvenIfItWasARejection() {
        var missing = new Put(Bytes.of("k"), null, false);
        var sessionSerial = new SessionSerial(Bytes.of("a"), 1, true, 0);
        var first = store.apply(missing, sessionSerial);
        store.put("k", "v");

        assertThat(first).isEqualTo(new Rejected(1, Problem.KEY_NOT_FOUND));
        assertThat(store.apply(missing, sessionSerial)).isEqualTo(first);
    }

    @Test
    void serialsMayComeInAnyOrder() {
        var third = put("a", 3);
        var first = put("a", 1);
        var second = put("a", 2);

        assertThat(put("a", 1)).isEqualTo(first);
        assertThat(put("a", 2)).isEqualTo(second);
        assertThat(put("a", 3)).isEqualTo(third);
        assertThat(store.store.revision()).isEqualTo(4);
    }

    @Test
    void eachSessionHasItsOwnSerials() {
        assertThat(put("a", 1)).isNotEqualTo(put("b", 1));
    }

    @Test
    void anAcknowledgedSerialIsDiscardedAndRejected() {
        put("a", 1);
        send("a", 2, true, 2);

        assertThat(put("a", 1)).isEqualTo(rejected(Problem.SERIAL_FORGOTTEN));
        assertThat(store.store.revision()).isEqualTo(3);
    }

    @Test
    void aCommandCannotAcknowledgeItsOwnResponse() {
        assertThat(send("a", 5, true, 99)).isEqualTo(send("a", 5, true, 99));
    }

    @Test
    void evictsTheResponsesWithTheLowestSerials() {
        for (var serial = 1; serial <= 4; serial++) {
            put("a", serial);
        }

        assertThat(put("a", 1)).isEqualTo(rejected(Problem.SERIAL_FORGOTTEN));
        put("a", 2);
        assertThat(store.store.revision()).isEqualTo(5);
    }

    @Test
    void evictsTheLeastRecentlyUsedSession() {
        put("a", 1);
        put("b", 1);
        put("a", 2);
        put("c", 1);

        assertThat(send("b", 2, false, 0)).isEqualTo(rejected(Problem.SESSION_UNKNOWN));
        put("a", 1);
        assertThat(store.store.revision()).isEqualTo(5);
    }

    @Test
    void anUnopenedSessionIsUnknown() {
        assertThat(send("a", 1, false, 0)).isEqualTo(rejected(Problem.SESSION_UNKNOWN));
        assertThat(store.store.revision()).isEqualTo(1);
    }

    @Test
    void aSessionNeedsANameOfBoundedLengthAndSerialsThatAreNotNegative() {
        assertThat(put("", 1)).isEqualTo(rejected(Problem.BAD_SESSION));
        assertThat(put("x".repeat(65), 1)).isEqualTo(rejected(Problem.BAD_SESSION));
        assertThat(put("a", Long.MAX_VALUE)).isEqualTo(rejected(Problem.BAD_SESSION));
        assertThat(put("a", -1)).isEqualTo(rejected(Problem.BAD_SESSION));
        assertThat(store.store.revision()).isEqualTo(1);
    }

    @Test
    void withoutASessionACommandIsAppliedEachTime() {
        store.put("k", "v");
        store.put("k", "v");

        assertThat(store.store.revision()).isEqualTo(3);
    }

    private KvResult put(String session, long serial) {
        return send(session, serial, true, 0);
    }

    private KvResult send(String session, long serial, boolean opens, long acknowledgedBelow) {
        return store.apply(
                new Put(Bytes.of("k"), Bytes.of(session + serial), true),
                new SessionSerial(Bytes.of(session), serial, opens, acknowledgedBelow));
    }

    private Rejected rejected(Problem problem) {
        return new Rejected(store.store.revision(), problem);
    }
}
