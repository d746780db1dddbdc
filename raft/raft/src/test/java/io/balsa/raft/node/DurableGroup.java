package io.balsa.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.FileDisk;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// Members with logs and snapshots on disk, which can be stopped and restarted. Their logs keep
/// almost nothing that a snapshot covers, in very small files, so that these entries are also gone
/// after a restart.
final class DurableGroup implements AutoCloseable {
    /// The first member keeps leading even if a busy machine pauses.
    private static final Timing TIMING = new Timing(50_000_000, 3_000_000_000L, 4_000_000_000L);

    private static final ProtocolOptions OPTIONS =
            new ProtocolOptions(
                    100, ProtocolOptions.NO_LEASE, new ProtocolOptions.Retention(2, 1 << 20), 0);

    private static final int SEGMENT_BYTES = 1 << 16;

    private final Path directory;
    private final int size;
    private final InProcessTransport network = new InProcessTransport();
    private final SortedMap<MemberId, Node<Integer>> nodes = new TreeMap<>();
    private final SortedMap<MemberId, Words> machines = new TreeMap<>();
    private SnapshotOptions snapshots = SnapshotOptions.of(SnapshotPolicy.MANUAL);

    /// A group of `size` voters with their disks in `directory`. No member runs yet.
    DurableGroup(Path directory, int size) {
        this.directory = directory;
        this.size = size;
    }

    DurableGroup with(SnapshotOptions snapshots) {
        this.snapshots = snapshots;
        return this;
    }

    /// The first member starts an election at once, when the others run.
    DurableGroup startAll() throws IOException {
        for (var id = size; id >= 1; id--) {
            start(id);
        }
        return this;
    }

    Node<Integer> start(long id) throws IOException {
        var member = MemberId.of(id);
        var disk = FileDisk.open(directory.resolve("member-" + id));
        var machine = new Words();
        machines.put(member, machine);
        var environment =
                new RaftSetup.Environment(
                        new ThreadRuntime("member-" + id),
                        SegmentedLog.open(disk, SEGMENT_BYTES),
                        DiskSnapshots.open(disk),
                        network.of(member),
                        new SplittableRandom(id),
                        Observer.NONE);
        var bootstrap = id == 1 ? LocalGroup.voters(size) : null;
        var node =
                Node.start(
                        RaftSetup.of(member, TIMING, bootstrap, environment, machine)
                                .withOptions(OPTIONS)
                                .withSnapshots(snapshots)
                                .checked());
        nodes.put(member, node);
        return node;
    }

    /// Waits until any one of three members can stop without harm. The first one leads.
    void awaitBegun() {
        node(1).await()
                .until("a group that counts", RaftState::allVotersProven, LocalGroup.LONG)
                .join();
    }

    void stop(long id) {
        requireNonNull(nodes.remove(MemberId.of(id)), "the member runs").close();
    }

    InProcessTransport network() {
        return network;
    }

    Node<Integer> node(long id) {
        return requireNonNull(nodes.get(MemberId.of(id)), "the member runs");
    }

    Words machine(long id) {
        return requireNonNull(machines.get(MemberId.of(id)), "the member has run");
    }

    /// `id` proposes words. Waits until it has applied all of them.
    void propose(long id, int count) {
        proposeLong(id, count, 0);
    }

    /// The same, with this many additional letters in each word.
    void proposeLong(long id, int count, int letters) {
        var responses = new ArrayList<CompletableFuture<Applied<Integer>>>();
        for (var i = 0; i < count; i++) {
            responses.add(node(id).propose(UTF_8.encode("word-" + i + "-".repeat(letters))));
        }
        responses.forEach(CompletableFuture::join);
    }

    /// What `id` has applied, as soon as it has applied everything up to `index`.
    List<String> words(long id, long index) {
        node(id).await().applied(index, LocalGroup.LONG).join();
        var machine = machine(id);
        return node(id).read(Consistency.LOCAL, () -> List.copyOf(machine.words)).join();
    }

    @Override
    public void close() {
        nodes.values().forEach(Node::close);
    }

    /// Remembers every command. The test can delay the writing of a snapshot.
    static final class Words implements StateMachine<Integer>, Snapshotting {
        private final List<String> words = new ArrayList<>();
        private volatile CountDownLatch gate = new CountDownLatch(0);
        private final CountDownLatch writing = new CountDownLatch(1);
        private volatile boolean isEndless;
        private volatile @Nullable Error error;
        private volatile long restoredWords = -1;

        /// The next snapshot waits for this while it is written.
        void holdSnapshots(CountDownLatch gate) {
            this.gate = gate;
        }

        /// The next snapshot does not finish until it is cancelled.
        void writeSnapshotsForever() {
            isEndless = true;
        }

        /// From now on every snapshot fails with this error.
        void failSnapshots(Error error) {
            this.error = error;
        }

        /// Waits until such a snapshot is being written.
        void awaitWriting() throws InterruptedException {
            writing.await();
        }

        /// The number of words in the last restored snapshot; negative when none was restored.
        long restoredWords() {
            return restoredWords;
        }

        @Override
        public Integer apply(EntryId id, ByteBuffer command) {
            words.add(UTF_8.decode(command).toString());
            return words.size();
        }

        @Override
        public StateView view() {
            var copy = List.copyOf(words);
            return out -> write(copy, out);
        }

        private void write(List<String> copy, OutputStream out) throws IOException {
            try {
                gate.await();
            } catch (InterruptedException e) {
                throw new UncheckedIOException(new IOException(e));
            }
            var failure = error;
            if (failure != null) {
                throw failure;
            }
            while (isEndless) {
                out.write(0);
                writing.countDown();
            }
            var data = new DataOutputStream(out);
            data.writeInt(copy.size());
            for (var word : copy) {
                data.writeUTF(word);
            }
            data.flush();
        }

        @Override
        public void restore(InputStream in) throws IOException {
            var data = new DataInputStream(in);
            var count = data.readInt();
            words.clear();
            for (var i = 0; i < count; i++) {
                words.add(data.readUTF());
            }
            restoredWords = count;
        }
    }
}
