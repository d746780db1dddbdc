package io.balsa.raft.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.DiskFullException;
import io.balsa.raft.log.snapshot.IncomingSnapshot;
import io.balsa.raft.log.snapshot.MemorySnapshots;
import io.balsa.raft.log.snapshot.SnapshotChain;
import io.balsa.raft.log.snapshot.SnapshotDraft;
import io.balsa.raft.log.snapshot.SnapshotFile;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.PeerMessage.SnapshotChunk;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.metrics.Observer;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;

/// Checks each message when a snapshot is received, including wrong messages and disk failures.
class SnapshotReceiverTest {
    private static final MemberId ONE = MemberId.of(1);
    private static final long TERM = 3;

    private static final SnapshotMetadata MARK =
            new SnapshotMetadata(
                    new EntryId(2, 9),
                    new MembershipEntry(new EntryId(1, 1), LocalGroup.voters(3)));

    private final byte[] content = new byte[3_000];
    private final SnapshotId id;
    private final LimitedStore store = new LimitedStore();
    private final List<SnapshotAck> responses = new ArrayList<>();
    private final List<Event> reports = new ArrayList<>();
    private final SnapshotReceiver receiver =
            new SnapshotReceiver(
                    store,
                    new FileReceiver(null),
                    new RecordingLink(),
                    reports::add,
                    Observer.NONE);

    SnapshotReceiverTest() {
        new SplittableRandom(1).nextBytes(content);
        var sum = new CRC32C();
        sum.update(content);
        id = new SnapshotId(MARK.last(), content.length, (int) sum.getValue());
    }

    @Test
    void receivesChunkByChunkAndReportsCompletion() {
        receive(chunk(0, 0));
        receive(chunk(0, 1_000));
        assertThat(responses)
                .containsExactly(ack(0, Outcome.RECEIVED), ack(1_000, Outcome.RECEIVED));

        receive(chunk(1_000, 3_000));

        assertThat(responses.getLast()).isEqualTo(ack(3_000, Outcome.COMPLETE));
        assertThat(reports).containsExactly(new Event.SnapshotReceived(ONE, TERM, MARK));
        assertThat(store.latest()).isEqualTo(MARK);
    }

    @Test
    void requestsACorruptChunkAgain() {
        receive(chunk(0, 1_000));
        var corrupt = content.clone();
        corrupt[1_500] ^= 1;
        var intact = chunk(1_000, 2_000);
        receive(
                new SnapshotChunk(
                        TERM,
                        id,
                        MARK,
                        1_000,
                        ByteBuffer.wrap(corrupt, 1_000, 1_000),
                        intact.checksum()));
        assertThat(responses.getLast()).isEqualTo(ack(1_000, Outcome.MISSING));

        receive(intact);
        receive(chunk(2_000, 3_000));

        assertThat(responses.getLast()).isEqualTo(ack(3_000, Outcome.COMPLETE));
    }

    @Test
    void reportsGapsAndIgnoresDuplicates() {
        receive(chunk(0, 1_000));
        receive(chunk(2_000, 3_000));
        assertThat(responses.getLast()).isEqualTo(ack(1_000, Outcome.MISSING));

        receive(chunk(0, 1_000));

        assertThat(responses.getLast()).isEqualTo(ack(1_000, Outcome.RECEIVED));
    }

    /// The received part stays, and the transfer continues when there is space again.
    @Test
    void rejectsChunksWhileTheDiskIsFullAndResumesLater() {
        receive(chunk(0, 1_000));
        store.hasSpace = false;
        receive(chunk(1_000, 2_000));
        assertThat(responses.getLast().outcome()).isEqualTo(Outcome.REJECTED);
        assertThat(reports).isEmpty();

        store.hasSpace = true;
        receive(chunk(0, 0));
        assertThat(responses.getLast()).isEqualTo(ack(1_000, Outcome.RECEIVED));
        receive(chunk(1_000, 3_000));

        assertThat(responses.getLast()).isEqualTo(ack(3_000, Outcome.COMPLETE));
    }

    /// Every chunk can be valid although the whole does not match the snapshot's id.
    @Test
    void rejectsASnapshotThatDoesNotMatchItsIdAndRestarts() {
        var right = content[2_999];
        content[2_999] ^= 1;
        receive(chunk(0, 3_000));
        assertThat(responses.getLast()).isEqualTo(ack(0, Outcome.REJECTED));
        assertThat(store.latest()).isNull();

        content[2_999] = right;
        receive(chunk(0, 0));
        assertThat(responses.getLast()).isEqualTo(ack(0, Outcome.RECEIVED));
        receive(chunk(0, 3_000));

        assertThat(responses.getLast()).isEqualTo(ack(3_000, Outcome.COMPLETE));
    }

    @Test
    void rejectsDeltasThatContinueASnapshotThatItLacks() {
        var deltas = new SnapshotId(5, id.last(), id.bytes(), id.checksum());
        receive(SnapshotChunk.of(TERM, deltas, MARK, 0, bytes(0, 3_000)));
        assertThat(responses)
                .containsExactly(new SnapshotAck(TERM, deltas, 0, Outcome.REJECTED, 0));
        assertThat(reports).isEmpty();
    }

    @Test
    void ignoresALeaderOfAnEarlierTerm() {
        receive(chunk(0, 1_000));
        responses.clear();

        receive(SnapshotChunk.of(TERM - 1, id, MARK, 1_000, bytes(1_000, 2_000)));

        assertThat(responses).isEmpty();
    }

    @Test
    void acknowledgesASnapshotThatItAlreadyHas() {
        receive(chunk(0, 3_000));
        responses.clear();

        receive(chunk(0, 0));

        assertThat(responses).containsExactly(ack(3_000, Outcome.COMPLETE));
    }

    private void receive(SnapshotChunk chunk) {
        receiver.onChunk(ONE, chunk);
    }

    private SnapshotChunk chunk(int from, int to) {
        return SnapshotChunk.of(TERM, id, MARK, from, bytes(from, to));
    }

    private ByteBuffer bytes(int from, int to) {
        return ByteBuffer.wrap(content, from, to - from).slice();
    }

    private SnapshotAck ack(long received, Outcome outcome) {
        var latestIndex = outcome == Outcome.COMPLETE ? MARK.last().index() : 0;
        return new SnapshotAck(TERM, id, received, outcome, latestIndex);
    }

    private final class RecordingLink implements Transport.Link {
        @Override
        public void send(MemberId to, PeerMessage message) {
            assertThat(to).isEqualTo(ONE);
            responses.add((SnapshotAck) message);
        }

        @Override
        public void close() {}
    }

    /// Accepts snapshots while it has space.
    private static final class LimitedStore implements SnapshotStore {
        private final MemorySnapshots store = new MemorySnapshots();
        private boolean hasSpace = true;

        @Override
        public @Nullable SnapshotMetadata latest() {
            return store.latest();
        }

        @Override
        public @Nullable SnapshotFile open() {
            return store.open();
        }

        @Override
        public SnapshotDraft begin(SnapshotMetadata metadata) {
            return store.begin(metadata);
        }

        @Override
        public SnapshotDraft extend(SnapshotMetadata metadata) throws IOException {
            return store.extend(metadata);
        }

        @Override
        public SnapshotChain chain() {
            return store.chain();
        }

        @Override
        public IncomingSnapshot receive(SnapshotId id, SnapshotMetadata metadata) {
            return new LimitedPartial(store.receive(id, metadata));
        }

        @Override
        public void close() {
            store.close();
        }

        private final class LimitedPartial implements IncomingSnapshot {
            private final IncomingSnapshot incoming;

            LimitedPartial(IncomingSnapshot incoming) {
                this.incoming = incoming;
            }

            @Override
            public SnapshotId id() {
                return incoming.id();
            }

            @Override
            public long received() {
                return incoming.received();
            }

            @Override
            public void write(ByteBuffer bytes) throws IOException {
                if (!hasSpace) {
                    throw new DiskFullException("no space in this test");
                }
                incoming.write(bytes);
            }

            @Override
            public void finish() throws IOException {
                incoming.finish();
            }

            @Override
            public void close() throws IOException {
                incoming.close();
            }
        }
    }
}
