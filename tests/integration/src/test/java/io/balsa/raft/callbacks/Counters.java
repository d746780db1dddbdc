package io.balsa.raft.callbacks;

import io.balsa.raft.Batching;
import io.balsa.raft.Checkpointing;
import io.balsa.raft.Digesting;
import io.balsa.raft.Durable;
import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.Incremental;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.StateFiles;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// State machines that count commands. Together they have every optional ability, and each of their
/// methods passes through a [Fault].
final class Counters {
    private Counters() {}

    /// One that has the callback of `target`.
    static Counter with(String target, Fault fault) {
        return switch (target.split("[.#]", -1)[0]) {
            case "Batching", "Incremental", "Digesting" -> new WithDeltas(fault);
            case "ExactlyOnce" -> new WithSessions(fault);
            case "StateFiles" -> new WithFiles(fault);
            case "Checkpointing" -> new WithCheckpoints(fault);
            case "Durable", "OnDisk" -> new WithDisk(fault);
            default -> new WithSnapshots(fault);
        };
    }

    abstract static class Counter implements StateMachine<Long> {
        final Fault fault;
        long count;
        EntryId last = EntryId.NONE;

        Counter(Fault fault) {
            this.fault = fault;
        }

        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            fault.in("StateMachine#apply");
            last = id;
            return ++count;
        }

        byte[] encode() {
            return ByteBuffer.allocate(24)
                    .putLong(count)
                    .putLong(last.term())
                    .putLong(last.index())
                    .array();
        }

        /// The last state in `bytes` counts, because a delta is a whole state.
        void decode(byte[] bytes) {
            var state = ByteBuffer.wrap(bytes, bytes.length - 24, 24);
            count = state.getLong();
            last = new EntryId(state.getLong(), state.getLong());
        }
    }

    static class WithSnapshots extends Counter implements Snapshotting {
        WithSnapshots(Fault fault) {
            super(fault);
        }

        @Override
        public StateView view() {
            return fault.in("Snapshotting#view", new View(fault, encode()));
        }

        @Override
        public void restore(InputStream in) throws IOException {
            fault.in("Snapshotting#restore");
            decode(in.readAllBytes());
        }
    }

    private static final class View implements StateView {
        private final Fault fault;
        private final byte[] state;

        View(Fault fault, byte[] state) {
            this.fault = fault;
            this.state = state;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            fault.in("StateView#writeTo");
            out.write(state);
        }

        @Override
        public void onStored() {
            fault.in("StateView#onStored");
        }

        @Override
        public void close() {
            fault.in("StateView#close");
        }
    }

    private static final class WithDeltas extends WithSnapshots
            implements Incremental, Batching<Long>, Digesting {
        WithDeltas(Fault fault) {
            super(fault);
        }

        @Override
        public List<Long> applyAll(List<Batching.Command> commands) {
            fault.in("Batching#applyAll");
            return commands.stream().map(each -> apply(each.id(), each.bytes())).toList();
        }

        @Override
        public StateView delta() {
            return fault.in("Incremental#delta", new View(fault, encode()));
        }

        @Override
        public Merger merger() {
            fault.in("Incremental#merger");
            return (snapshot, out) -> {
                fault.in("Incremental.Merger#merge");
                try (var in = snapshot.get()) {
                    var all = in.readAllBytes();
                    out.write(all, all.length - 24, 24);
                }
            };
        }

        @Override
        public StateDigest stateDigest() {
            return fault.in("Digesting#stateDigest", new StateDigest(1, count));
        }
    }

    private static final class WithSessions extends WithSnapshots implements ExactlyOnce<Long> {
        WithSessions(Fault fault) {
            super(fault);
        }

        @Override
        public byte[] encodeResult(Long result) {
            return fault.in(
                    "ExactlyOnce#encodeResult", ByteBuffer.allocate(8).putLong(result).array());
        }

        @Override
        public Long decodeResult(byte[] bytes) {
            return fault.in("ExactlyOnce#decodeResult", ByteBuffer.wrap(bytes).getLong());
        }

        @Override
        public long sessionBytesMax() {
            return fault.in("ExactlyOnce#sessionBytesMax", 1 << 20);
        }
    }

    /// Its disk loses everything at a restart, which the contract allows.
    private static final class WithDisk extends WithSnapshots implements Durable {
        WithDisk(Fault fault) {
            super(fault);
        }

        @Override
        public EntryId applied() {
            return fault.in("Durable#applied", last);
        }

        @Override
        public boolean isStorageFault(Throwable thrown) {
            return fault.in("OnDisk#isStorageFault", false);
        }
    }

    private static final class WithCheckpoints extends Counter implements Checkpointing {
        WithCheckpoints(Fault fault) {
            super(fault);
        }

        @Override
        public void open(Path directory) throws IOException {
            var file = directory.resolve("count");
            decode(Files.exists(file) ? Files.readAllBytes(file) : new byte[24]);
            fault.in("Checkpointing#open");
        }

        @Override
        public void checkpoint(Path directory) throws IOException {
            Files.write(Files.createDirectory(directory).resolve("count"), encode());
            fault.in("Checkpointing#checkpoint");
        }

        @Override
        public void close() {
            fault.in("Checkpointing#close");
        }

        @Override
        public boolean isImmutable(String file) {
            return fault.in("Checkpointing#isImmutable", false);
        }
    }

    /// Each snapshot refers to one file of zeros, which every receiver lacks.
    private static final class WithFiles extends WithSnapshots
            implements StateFiles.Owner, StateFiles {
        WithFiles(Fault fault) {
            super(fault);
        }

        @Override
        public StateFiles files() {
            return fault.in("StateFiles.Owner#files", this);
        }

        @Override
        public void read(String file, long position, ByteBuffer target) {
            fault.in("StateFiles#read");
            target.position(target.limit());
        }

        @Override
        public Outgoing open(EntryId last, InputStream snapshot) throws IOException {
            fault.in("StateFiles#open");
            snapshot.readAllBytes();
            return new Outgoing() {
                @Override
                public List<File> files() {
                    return fault.in("StateFiles.Outgoing#files", List.of(new File("zeros", 100)));
                }

                @Override
                public void read(File file, long position, ByteBuffer target) {
                    fault.in("StateFiles.Outgoing#read");
                    target.put(new byte[(int) Math.min(target.remaining(), 100 - position)]);
                }

                @Override
                public void close() {
                    fault.in("StateFiles.Outgoing#close");
                }
            };
        }

        @Override
        public Incoming receive(List<File> offered) {
            fault.in("StateFiles#receive");
            return new Incoming() {
                private long received;

                @Override
                public long received(File file) {
                    return fault.in("StateFiles.Incoming#received", received);
                }

                @Override
                public void write(File file, ByteBuffer bytes) {
                    fault.in("StateFiles.Incoming#write");
                    received += bytes.remaining();
                    bytes.position(bytes.limit());
                }

                @Override
                public void finish() {
                    fault.in("StateFiles.Incoming#finish");
                }

                @Override
                public void close() {
                    fault.in("StateFiles.Incoming#close");
                }
            };
        }
    }
}
