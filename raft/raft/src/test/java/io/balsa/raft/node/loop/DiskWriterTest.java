package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Effect.Send;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.ManualRuntime;
import io.balsa.raft.node.StandaloneDriver;
import io.balsa.raft.node.Versions;
import io.balsa.raft.node.monitor.NodeMetrics;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.LongStream;

/// Checks how the disk lane batches queued jobs, and when it sends their messages.
class DiskWriterTest {
    private static final MemberId SELF = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);

    private final MemoryLog store = new MemoryLog();
    private final NodeMetrics metrics =
            new NodeMetrics(SELF, new Timing(1, 2, 3), () -> 0, Observer.NONE);
    private final List<Said> said = new ArrayList<>();
    private final Inbox<Integer> inbox =
            new Inbox<>(NodeLimits.DEFAULT, metrics, () -> false, () -> {}, new StandaloneDriver());
    private final List<Throwable> failures = new ArrayList<>();
    private final DiskWriter writer =
            new DiskWriter(
                    new ManualRuntime().environment(store),
                    Versions.NONE.directory(),
                    new RecordingLink(),
                    inbox,
                    metrics,
                    failures::add);
    private long sequence;

    /// What the event loop does while the lane is busy: one step for each sent message.
    private final Queue<Runnable> meanwhile = new ArrayDeque<>();

    /// A sent message, and the last entry on disk at that time.
    private record Said(Message message, EntryId onDisk) {}

    private final class RecordingLink implements PeerTransport.Link {
        @Override
        public void send(MemberId to, PeerMessage message) {
            var log = store.read(1, Long.MAX_VALUE, Long.MAX_VALUE);
            said.add(
                    new Said(
                            ((PeerMessage.Protocol) message).message(),
                            log.isEmpty() ? EntryId.NONE : log.getLast().id()));
            if (!meanwhile.isEmpty()) {
                meanwhile.remove().run();
            }
        }

        @Override
        public void close() {}
    }

    /// The last job of each write that is reported to the event loop.
    private List<Long> done() {
        var done = new ArrayList<Long>();
        inbox.drain(
                Integer.MAX_VALUE,
                item -> done.add(((Inbox.Item.Persisted<Integer>) item).sequence()));
        return done;
    }

    /// Entries of `term` after `previous` up to `last`, and the response that waits for them.
    private void append(long term, long previous, long last) {
        var entries =
                LongStream.rangeClosed(previous + 1, last)
                        .mapToObj(index -> Entry.blank(new EntryId(term, index)))
                        .toList();
        add(
                new LogWrite(new Ballot(term, null), previous, entries),
                new Message.Appended(term, last, 0));
    }

    private void add(@Nullable LogWrite write, Message message) {
        writer.add(new DiskWriter.Job(++sequence, write, 0, List.of(new Send(TWO, message))));
    }

    @Test
    void makesOneWriteOfAllThatHasQueuedUp() {
        append(1, 0, 2);
        append(1, 2, 3);
        add(null, new Message.Appended(1, 3, 7));
        append(2, 3, 5);

        writer.run();

        var last = new EntryId(2, 5);
        assertThat(said)
                .containsExactly(
                        new Said(new Message.Appended(1, 2, 0), last),
                        new Said(new Message.Appended(1, 3, 0), last),
                        new Said(new Message.Appended(1, 3, 7), last),
                        new Said(new Message.Appended(2, 5, 0), last));
        assertThat(done()).containsExactly(4L);
        assertThat(store.ballot()).isEqualTo(new Ballot(2, null));
    }

    /// Under steady load on a slow disk, the queue never runs empty.
    @Test
    void purgesWhileJobsKeepArriving() {
        append(1, 0, 2);
        meanwhile.add(() -> {
            writer.purge(new EntryId(1, 2));
            append(1, 2, 3);
        });
        meanwhile.add(() -> assertThat(store.read(1, 2, Long.MAX_VALUE)).isEmpty());

        writer.run();

        assertThat(failures).isEmpty();
        assertThat(done()).containsExactly(1L, 2L);
    }

    @Test
    void acknowledgesEntriesBeforeTheNextLeaderTruncatesThem() {
        append(1, 0, 1);
        append(5, 1, 3);
        append(6, 1, 2);
        append(6, 2, 4);

        writer.run();

        assertThat(said)
                .containsExactly(
                        new Said(new Message.Appended(1, 1, 0), new EntryId(5, 3)),
                        new Said(new Message.Appended(5, 3, 0), new EntryId(5, 3)),
                        new Said(new Message.Appended(6, 2, 0), new EntryId(6, 4)),
                        new Said(new Message.Appended(6, 4, 0), new EntryId(6, 4)));
        assertThat(done()).containsExactly(2L, 4L);
    }

    /// The entries were written long before, and the response is only queued.
    @Test
    void respondsBeforeATruncationEvenWithNothingToWrite() {
        append(5, 0, 3);
        writer.run();
        said.clear();

        add(null, new Message.Appended(5, 3, 7));
        append(6, 1, 2);
        writer.run();

        assertThat(said)
                .containsExactly(
                        new Said(new Message.Appended(5, 3, 7), new EntryId(5, 3)),
                        new Said(new Message.Appended(6, 2, 0), new EntryId(6, 2)));
    }

    @Test
    void respondsBeforeASnapshotReplacesTheLog() {
        append(5, 0, 3);
        writer.run();
        said.clear();

        add(null, new Message.Appended(5, 3, 7));
        writer.add(
                new DiskWriter.Job(
                        ++sequence,
                        LogWrite.reset(new Ballot(6, null), new EntryId(6, 2)),
                        0,
                        List.of()));
        append(6, 2, 3);
        writer.run();

        assertThat(said.getFirst())
                .isEqualTo(new Said(new Message.Appended(5, 3, 7), new EntryId(5, 3)));
        assertThat(store.read(3, 3, 1)).containsExactly(Entry.blank(new EntryId(6, 3)));
        assertThat(failures).isEmpty();
    }
}
