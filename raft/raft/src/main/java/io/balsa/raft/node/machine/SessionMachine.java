package io.balsa.raft.node.machine;

import io.balsa.base.thread.Callbacks;
import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.Incremental;
import io.balsa.raft.RaftException;
import io.balsa.raft.RequestId;
import io.balsa.raft.StateView;
import io.balsa.raft.core.Charter;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.SessionTable;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

/// Applies a command with a [RequestId] at most once, and keeps the sessions in the snapshots.
///
/// Such a command is proposed in an envelope: [#MAGIC], the id, the memory for sessions, what the
/// client acknowledges, and the command. The proposer sets that memory, so all members evict alike,
/// whatever their hosts have. Other commands are unchanged, unless they happen to begin with those
/// bytes. A snapshot is the same bytes, the sessions, and the state machine's own content. So a
/// state machine may become [ExactlyOnce] later, and keep its log and its snapshots.
///
/// An index is the [SessionTable]'s revision. Half of the memory is for sessions, half for results.
///
/// **Eviction.** Most results have been delivered, and a client that still waits for one is the
/// least recently used, since it sends nothing. So each session keeps its newest results, up to an
/// equal share of half their memory, and only then does recency decide.
///
/// **Versions.** The envelope of version 1 has no acknowledgement, and its command evicts by
/// recency alone, as on a member of Balsa 0.1.0. A member proposes version 2 once the group's
/// charter shows that all members know it. Snapshots are the same in both.
final class SessionMachine<R> implements ForwardingMachine<R> {
    /// Its last byte is the version of the format.
    private static final long MAGIC = 0xB415_A5E5_5104_E001L;

    private static final long MAGIC_2 = MAGIC + 1;

    /// The version of the charter from which envelopes have version 2.
    private static final int CHARTER_VERSION_2 = 2;

    /// The size of an envelope of version 1. Version 2 has one more number.
    private static final int ENVELOPE_BYTES = 6 * Long.BYTES;

    /// For a command without an id. Its `seenIndex` is written as 0.
    private static final SessionHeader NO_SESSION =
            new SessionHeader(new RequestId(new UUID(0, 0), 0, 1), 0, 0, Charter.FIRST_VERSION);

    // All members must evict alike, so these are part of the format.
    private static final int SESSION_BYTES = 512;
    private static final int RESULT_BYTES = 128;
    private static final int RESULTS_PER_SESSION_MAX = 1_024;
    private static final int LARGE_RESULT_DIVISOR = 16;

    /// An eviction visits many sessions, so it frees this fraction of the memory for results.
    private static final int EVICTION_DIVISOR = 16;

    /// What a group gets, however many share its host.
    private static final int SHARE_BYTES_MIN = 16 << 10;

    private final StateMachineAdapter<R> machine;
    private final ExactlyOnce<R> codec;
    private final long ownBytesMax;
    private SessionTable<UUID, Result> table = new SessionTable<>("", new Measure());

    /// @param bytes null if the result was too large to keep
    private record Result(@Nullable ByteBuffer bytes) {}

    private record Request(UUID session, long serial, long seenRevision, long acknowledgedBelow)
            implements SessionTable.Request<UUID> {
        @Override
        public boolean opens() {
            return true;
        }
    }

    private record Measure() implements SessionTable.Measure<UUID, Result> {
        @Override
        public long bytes(Result result) {
            return (long) RESULT_BYTES + (result.bytes == null ? 0 : result.bytes.remaining());
        }

        /// The state machine's digest covers what the results come from.
        @Override
        public long hash(UUID session, long serial, Result result) {
            return 0;
        }
    }

    SessionMachine(StateMachineAdapter<R> machine, ExactlyOnce<R> codec) {
        this.machine = machine;
        this.codec = codec;
        ownBytesMax = Callbacks.call("sessionBytesMax", codec::sessionBytesMax);
    }

    @Override
    public StateMachineAdapter<R> machine() {
        return machine;
    }

    // ---- Commands ----

    @Override
    public ByteBuffer envelope(ByteBuffer command, @Nullable SessionHeader session) {
        if (session == null && !isEnvelope(command)) {
            return command;
        }
        var header = session == null ? NO_SESSION : session;
        var id = header.id();
        var isVersion2 = header.formatVersion() >= CHARTER_VERSION_2;
        var bytes = ENVELOPE_BYTES + (isVersion2 ? Long.BYTES : 0) + command.remaining();
        var envelope =
                ByteBuffer.allocate(bytes)
                        .putLong(isVersion2 ? MAGIC_2 : MAGIC)
                        .putLong(id.session().getMostSignificantBits())
                        .putLong(id.session().getLeastSignificantBits())
                        .putLong(id.serial())
                        .putLong(session == null ? 0 : id.seenIndex())
                        .putLong(
                                Math.min(
                                        ownBytesMax,
                                        Math.max(SHARE_BYTES_MIN, header.shareBytes())));
        if (isVersion2) {
            envelope.putLong(header.acknowledgedBelow());
        }
        return envelope.put(command.duplicate()).flip();
    }

    private static boolean isEnvelope(ByteBuffer command) {
        return command.remaining() >= ENVELOPE_BYTES && isMagic(command.duplicate().getLong());
    }

    private static boolean isMagic(long start) {
        return start >>> Byte.SIZE == MAGIC >>> Byte.SIZE;
    }

    private static void checkVersion(long start) {
        if (start != MAGIC) {
            throw new IllegalStateException(
                    "the sessions have format version %d: use a newer version of Balsa"
                            .formatted(start & 0xFF));
        }
    }

    /// Evictions must not depend on where a batch ends.
    @Override
    public boolean batches(Entry command) {
        return machine.batches(command) && !isEnvelope(command.payload());
    }

    @Override
    public R apply(EntryId id, ByteBuffer command) {
        if (!isEnvelope(command)) {
            return machine.apply(id, command);
        }
        var start = command.getLong();
        var isVersion2 = start == MAGIC_2;
        if (!isVersion2) {
            checkVersion(start);
        }
        var session = new UUID(command.getLong(), command.getLong());
        var serial = command.getLong();
        var seenIndex = command.getLong();
        var bytesMax = Math.max(0, command.getLong());
        var request = new Request(session, serial, seenIndex, isVersion2 ? command.getLong() : 0);
        if (request.seenRevision == 0) {
            return machine.apply(id, command.slice());
        }
        if (request.seenRevision >= id.index()) {
            // Its retries could not be told from new requests once the session is forgotten.
            throw expired("this request id is from another group, and was not applied");
        }
        var first = table.outcome(request);
        if (first != null) {
            table.use(request);
            return decode(first);
        }
        if (table.refusal(request, true) != null) {
            throw expired("the group has forgotten this session or this request");
        }
        var result = machine.apply(id, command.slice());
        table.remember(
                request, true, encode(result, bytesMax), id.index(), RESULTS_PER_SESSION_MAX);
        while (table.sessionCount() * SESSION_BYTES > bytesMax / 2) {
            table.evictSession();
        }
        evictResults(bytesMax / 2, isVersion2);
        return result;
    }

    private void evictResults(long bytesMax, boolean keepsShares) {
        if (table.outcomeBytes() <= bytesMax) {
            return;
        }
        var target = keepsShares ? bytesMax - bytesMax / EVICTION_DIVISOR : bytesMax;
        if (keepsShares) {
            table.evictOutcomesBeyond(bytesMax / 2 / table.sessionCount(), target);
        }
        while (table.outcomeBytes() > target) {
            table.evictOutcome();
        }
    }

    private Result encode(R result, long bytesMax) {
        var bytes = Callbacks.call("encodeResult", () -> codec.encodeResult(result).clone());
        return new Result(
                bytes.length > bytesMax / LARGE_RESULT_DIVISOR ? null : ByteBuffer.wrap(bytes));
    }

    private R decode(Result result) {
        var bytes = result.bytes;
        if (bytes == null) {
            throw expired("the command was applied, but its result was too large to keep");
        }
        return Callbacks.call("decodeResult", () -> codec.decodeResult(copyOf(bytes)));
    }

    private static byte[] copyOf(ByteBuffer bytes) {
        var copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return copy;
    }

    private static Refusal expired(String why) {
        return new Refusal(
                new RaftException.SessionExpired(
                        why
                                + " (sessionBytesMax, memoryBytesMax): check the state before"
                                + " proposing it again with a new request id"));
    }

    // ---- Snapshots ----

    @Override
    public @Nullable StateView view() throws IOException {
        var view = machine.view();
        if (view == null) {
            return null;
        }
        var sessions = table.freeze();
        return new StateView() {
            @Override
            public void writeTo(OutputStream out) throws IOException {
                write(sessions, new DataOutputStream(out));
                view.writeTo(out);
            }

            @Override
            public void onStored() {
                view.onStored();
            }

            @Override
            public void close() {
                view.close();
            }
        };
    }

    @Override
    public @Nullable StateView delta() {
        return null;
    }

    @Override
    public Incremental.@Nullable Merger merger() {
        return null;
    }

    @Override
    public void restore(InputStream in) throws IOException {
        var content = new PushbackInputStream(in, Long.BYTES);
        table = read(content);
        machine.restore(content);
    }

    @Override
    public EntryId reopen() {
        table = new SessionTable<>("", new Measure());
        return machine.reopen();
    }

    @Override
    public @Nullable StateFiles files() {
        var files = machine.files();
        return files == null
                ? null
                : new PrefixedFiles(
                        files,
                        snapshot -> {
                            var content = new PushbackInputStream(snapshot, Long.BYTES);
                            read(content);
                            return content;
                        });
    }

    private static void write(SessionTable.Frozen<UUID, Result> table, DataOutputStream out)
            throws IOException {
        out.writeLong(MAGIC);
        out.writeLong(table.evicted().revision());
        out.writeInt(table.sessions().size());
        for (var session : table.sessions()) {
            out.writeLong(session.name().getMostSignificantBits());
            out.writeLong(session.name().getLeastSignificantBits());
            out.writeLong(session.beforeOpening().revision());
            out.writeLong(session.writes().lastRevision());
            out.writeLong(session.floor());
            out.writeInt(session.outcomes().size());
            for (var outcome : session.outcomes().entrySet()) {
                var bytes = outcome.getValue().bytes;
                out.writeLong(outcome.getKey());
                out.writeInt(bytes == null ? -1 : bytes.remaining());
                if (bytes != null) {
                    out.write(copyOf(bytes));
                }
            }
        }
    }

    /// Consumes nothing of a snapshot without sessions.
    private static SessionTable<UUID, Result> read(PushbackInputStream content) throws IOException {
        var start = content.readNBytes(Long.BYTES);
        if (start.length < Long.BYTES || !isMagic(ByteBuffer.wrap(start).getLong())) {
            content.unread(start);
            return new SessionTable<>("", new Measure());
        }
        checkVersion(ByteBuffer.wrap(start).getLong());
        var in = new DataInputStream(content);
        var evicted = new SessionTable.Evicted(in.readLong(), false);
        var sessions = new ArrayList<SessionTable.Saved<UUID, Result>>();
        for (var left = in.readInt(); left > 0; left--) {
            var name = new UUID(in.readLong(), in.readLong());
            var beforeOpening = new SessionTable.Evicted(in.readLong(), false);
            var writes = new SessionTable.Writes(in.readLong(), false);
            var floor = in.readLong();
            var results = new TreeMap<Long, Result>();
            for (var count = in.readInt(); count > 0; count--) {
                var serial = in.readLong();
                var length = in.readInt();
                results.put(
                        serial,
                        new Result(length < 0 ? null : ByteBuffer.wrap(in.readNBytes(length))));
            }
            sessions.add(new SessionTable.Saved<>(name, beforeOpening, writes, floor, results));
        }
        return new SessionTable<>(
                new SessionTable.Frozen<>("", evicted, List.of(), sessions), new Measure());
    }
}
