package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ContractAssertions.assertBreaks;
import static io.balsa.raft.testkit.contract.ExampleEntries.randomBytes;
import static io.balsa.raft.testkit.contract.ExampleEntries.voters;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.testkit.checker.CheckedSnapshotStore;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Checks that the run-time check of snapshot stores names each broken rule.
class CheckedSnapshotRulesTest {
    private static final SnapshotMetadata MARK = SnapshotStoreFixture.metadata(1, 10);
    private static final byte[] CONTENT = randomBytes(100);

    private final MisbehavingSnapshotStore unruled = new MisbehavingSnapshotStore();
    private final CheckedSnapshotStore store = new CheckedSnapshotStore(unruled);

    private void write() throws IOException {
        try (var draft = store.begin(MARK)) {
            draft.stream().write(CONTENT);
            draft.finish();
        }
    }

    private IncomingSnapshot receive() throws IOException {
        var checksum = SnapshotStoreFixture.checksum(CONTENT);
        return store.receive(new SnapshotId(MARK.last(), CONTENT.length, checksum), MARK);
    }

    private static SnapshotId ofAnotherEntry(SnapshotId id) {
        return new SnapshotId(new EntryId(1, 11), id.bytes(), id.checksum());
    }

    private static SnapshotId ofOtherBytes(SnapshotId id) {
        return new SnapshotId(id.last(), id.bytes(), id.checksum() + 1);
    }

    @Test
    void aSnapshotCoversTheMembershipItReports() {
        var early = new MembershipEntry(new EntryId(1, 11), voters(1));
        var rule = "including that of its membership";
        assertBreaks(rule, () -> store.begin(new SnapshotMetadata(MARK.last(), early)));
    }

    @Test
    void aClosedStoreIsNotUsed() throws IOException {
        store.close();
        assertBreaks("a closed store", () -> store.begin(MARK));
        assertBreaks("a closed store", store::open);
        assertBreaks("a closed store", this::receive);
    }

    @Test
    void theLatestNeverGoesBack() throws IOException {
        write();
        unruled.forgetsTheLatest = true;
        assertBreaks("the latest snapshot never regresses", store::latest);
        assertBreaks("the latest snapshot never regresses", store::open);
    }

    @Test
    void whatWasFinishedIsTheLatest() throws IOException {
        unruled.forgetsTheLatest = true;
        var rule = "a finished snapshot is the latest, or older";
        assertBreaks(rule, this::write);
        try (var incoming = receive()) {
            incoming.write(ByteBuffer.wrap(CONTENT));
            assertBreaks(rule, incoming::finish);
        }
    }

    @Test
    void whatIsFinishedIsWhatWasWritten() {
        unruled.id = CheckedSnapshotRulesTest::ofOtherBytes;
        assertBreaks("the finished snapshot matches what was written", this::write);
    }

    @Test
    void anEndedDraftIsNotUsed() throws IOException {
        var rule = "a failed, finished or closed draft";
        var finished = store.begin(MARK);
        finished.finish();
        assertBreaks(rule, finished::finish);
        assertBreaks(rule, () -> finished.stream().write(1));
        var closed = store.begin(MARK);
        closed.close();
        assertBreaks(rule, closed::finish);
    }

    @Test
    void oneThreadWritesADraftAtATime() throws IOException {
        try (var draft = store.begin(MARK)) {
            unruled.meanwhile =
                    () -> assertBreaks("one thread at a time writes a draft", draft::finish);
            draft.stream().write(1);
        }
    }

    @Test
    void theIncomingSnapshotIsTheRequestedOne() {
        unruled.id = CheckedSnapshotRulesTest::ofOtherBytes;
        assertBreaks("the incoming snapshot is the requested one", this::receive);
    }

    @Test
    void noMoreIsReceivedThanThereIs() throws IOException {
        var rule = "the received bytes do not exceed";
        unruled.received = bytes -> bytes + CONTENT.length + 1;
        assertBreaks(rule, this::receive);
        unruled.received = bytes -> -1;
        assertBreaks(rule, this::receive);
    }

    @Test
    void allThatIsGivenIsReceived() throws IOException {
        try (var incoming = receive()) {
            unruled.movesHalfOfTheBytes = true;
            assertBreaks(
                    "a write consumes all its bytes",
                    () -> incoming.write(ByteBuffer.wrap(CONTENT)));
        }
    }

    @Test
    void anEndedIncomingSnapshotIsNotUsed() throws IOException {
        var rule = "a failed, finished or closed incoming snapshot";
        var closed = receive();
        closed.close();
        assertBreaks(rule, () -> closed.write(ByteBuffer.wrap(CONTENT)));
        var finished = receive();
        finished.write(ByteBuffer.wrap(CONTENT));
        finished.finish();
        assertBreaks(rule, finished::finish);
    }

    @Test
    void oneThreadReceivesAtATime() throws IOException {
        try (var incoming = receive()) {
            unruled.meanwhile =
                    () -> assertBreaks("one thread at a time receives", incoming::finish);
            incoming.write(ByteBuffer.wrap(CONTENT));
        }
    }

    @Test
    void theIdOfAFileMatchesItsMetadata() throws IOException {
        write();
        unruled.id = CheckedSnapshotRulesTest::ofAnotherEntry;
        assertBreaks("a file's id matches its metadata", store::open);
    }

    @Test
    void aReadFillsItsTargetOrEndsWithTheContent() throws IOException {
        write();
        try (var file = requireNonNull(store.open())) {
            file.read(90, ByteBuffer.allocate(20));
            unruled.movesHalfOfTheBytes = true;
            assertBreaks(
                    "a read fills its target, or ends with the content",
                    () -> file.read(0, ByteBuffer.allocate(20)));
        }
    }

    @Test
    void aClosedFileIsNotRead() throws IOException {
        write();
        var file = requireNonNull(store.open());
        file.close();
        assertBreaks("a closed file", () -> file.read(0, ByteBuffer.allocate(1)));
    }

    @Test
    void oneThreadReadsFromAFileAtATime() throws IOException {
        write();
        try (var file = requireNonNull(store.open())) {
            unruled.meanwhile =
                    () ->
                            assertBreaks(
                                    "one thread at a time reads from an open file",
                                    () -> file.read(0, ByteBuffer.allocate(1)));
            file.read(0, ByteBuffer.allocate(1));
        }
    }
}
