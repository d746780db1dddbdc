package io.balsa.raft.node.snapshot;

import static io.balsa.raft.node.snapshot.LoneSender.LIMITS;
import static io.balsa.raft.node.snapshot.LoneSender.TERM;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.log.snapshot.MemorySnapshots;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.node.PeerMessage.FileChunk;
import io.balsa.raft.node.PeerMessage.FileOffer;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.snapshot.FileSource.SnapshotChangingException;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Files on their way from a [FileSource] to a [FileReceiver].
class FileStreamTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final MemorySnapshots store = new MemorySnapshots();
    private final LoneSender snapshots = new LoneSender(LIMITS, store);
    private final SnapshotId snapshot = snapshots.latest();
    private final MemoryFiles sent = new MemoryFiles();
    private final MemoryFiles received = new MemoryFiles();
    private final FileSource source = new FileSource(sent, store, _ -> true, LIMITS);
    private final FileReceiver receiver = new FileReceiver(received);

    private byte[] add(String name, int bytes) {
        var content = new byte[bytes];
        random.nextBytes(content);
        sent.add(name, content);
        return content;
    }

    /// Sends a whole window before it takes the responses. Returns all chunks.
    private List<FileChunk> transfer() throws IOException {
        var all = new ArrayList<FileChunk>();
        try (var outgoing = requireNonNull(source.openFor(TERM, snapshot))) {
            while (!receiver.hasFilesOf(TERM, snapshot)) {
                var window = new ArrayList<FileChunk>();
                do {
                    window.add(outgoing.next(0));
                } while (outgoing.window().isReady());
                for (var chunk : window) {
                    outgoing.onAck(receiver.write(chunk), 0);
                }
                all.addAll(window);
            }
        }
        for (var file : sent.contents.keySet()) {
            assertThat(received.bytesOf(file)).isEqualTo(sent.bytesOf(file));
        }
        return all;
    }

    @Test
    void sendsAnyNumberOfFilesInFullChunks() throws IOException {
        for (var number = 0; number < 30_000; number++) {
            add("file-ü-" + number, random.nextInt(20));
        }

        var chunks = transfer();

        var bytes = chunks.getFirst().offer().bytes();
        assertThat(chunks).allMatch(chunk -> chunk.bytes() <= LIMITS.chunkBytes());
        assertThat(chunks.stream().mapToLong(FileChunk::bytes).sum()).isEqualTo(bytes);
        assertThat(chunks).hasSizeLessThan((int) (bytes / LIMITS.chunkBytes()) + 4);
        assertThat(received.finished).isOne();
        assertThat(received.open).isZero();
    }

    @Test
    void skipsWholeFilesAndTheBeginningOfPartialOnes() throws IOException {
        add("lacking", 1_500);
        received.add("whole", add("whole", 5_000));
        add("empty", 0);
        received.add("partial", add("partial", 5_000));
        received.contents.values().stream().skip(1).forEach(partial -> partial.position(4_300));

        var chunks = transfer();

        assertThat(chunks.stream().mapToLong(FileChunk::bytes).sum())
                .isEqualTo(chunks.getFirst().offer().listBytes() + 1_500 + 700);
    }

    @Test
    void finishesAnOfferOfNoFiles() throws IOException {
        assertThat(transfer()).hasSize(1);
        assertThat(received.finished).isOne();
    }

    @Test
    void hasTheFilesOnlyOfTheSnapshotAndTermThatTheyWereOfferedFor() throws IOException {
        add("file", 10);
        var offer = transfer().getFirst().offer();

        assertThat(receiver.hasFilesOf(TERM + 1, snapshot)).isFalse();
        assertThat(receiver.hasFilesOf(TERM, new SnapshotId(snapshot.last(), 1, 1))).isFalse();
        var later =
                new FileOffer(
                        TERM + 1, snapshot, offer.listBytes(), offer.bytes(), offer.listChecksum());
        receiver.write(FileChunk.of(later, 0, ByteBuffer.allocate(0)));
        assertThat(receiver.hasFilesOf(TERM, snapshot)).isFalse();
    }

    @Test
    void requestsACorruptChunkAgain() throws IOException {
        var offer = new FileOffer(TERM, snapshot, 100, 200, 7);

        var ack = receiver.write(new FileChunk(offer, 0, ByteBuffer.allocate(10), 1));

        assertThat(ack.outcome()).isEqualTo(Outcome.MISSING);
        assertThat(ack.received()).isZero();
    }

    @Test
    void rejectsAListThatDoesNotMatchItsOffer() {
        for (var listBytes : new int[] {9, 10}) {
            var offer = new FileOffer(TERM, snapshot, listBytes, 200, 7);
            var chunk = FileChunk.of(offer, 0, ByteBuffer.allocate(listBytes));

            assertThatThrownBy(() -> receiver.write(chunk))
                    .hasMessageContaining("the list of offered files");
        }
        assertThat(received.contents).isEmpty();
    }

    @Test
    void failsIfAFileIsShorterThanOffered() {
        add("file", 100);
        sent.contents.values().forEach(content -> content.position(99));

        assertThatThrownBy(this::transfer).hasMessageContaining("shorter than offered");
    }

    @Test
    void opensNoFilesBeforeTheStateMachineHasReachedTheSnapshot() {
        var behind = new FileSource(sent, store, index -> index < snapshot.last().index(), LIMITS);

        assertThatThrownBy(() -> behind.openFor(TERM, snapshot))
                .isInstanceOf(SnapshotChangingException.class);
    }

    @Test
    void closesTheFilesIfANewerSnapshotWasStoredMeanwhile() {
        sent.onOpen = () -> snapshots.takeSnapshot(new EntryId(2, 20));

        assertThatThrownBy(() -> source.openFor(TERM, snapshot))
                .isInstanceOf(SnapshotChangingException.class);
        assertThat(sent.open).isZero();
    }
}
