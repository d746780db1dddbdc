package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.LostChanges;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.kv.store.model.Outcome;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueLoading.ValueSource;
import io.balsa.kv.store.model.VersionFormat;
import io.balsa.kv.store.mvcc.History.KeyVersion;
import io.balsa.kv.store.mvcc.HistorySize;
import io.balsa.kv.store.mvcc.MvccStore.Revisions;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.SessionTable;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads what a [StateWriter] wrote: first [#header] and the versions, then for each delta [#delta]
/// and its versions.
final class StateReader {
    private final StateInput in;
    private final int supportedVersion;

    /// For rarely read fields.
    private final DataInputStream data;

    /// Changes up to this revision have already been read and are skipped.
    private long knownRevision = Long.MIN_VALUE;

    private long lastRevision;
    private int deltas;
    private ByteBuffer frame = ByteBuffer.allocate(0);
    private Bytes key = Bytes.EMPTY;

    /// @param supportedVersion the highest cluster version to accept
    StateReader(InputStream stream, int supportedVersion) {
        this.supportedVersion = supportedVersion;
        in = new StateInput(stream);
        data = new DataInputStream(in);
    }

    /// For a snapshot that the member has accepted before, so that any cluster version will do.
    static StateReader ofAnyVersion(InputStream stream) {
        return new StateReader(stream, Integer.MAX_VALUE);
    }

    /// Reads the whole snapshot, and returns the header of its last part.
    StateHeader lastHeader() throws IOException {
        var last = header();
        for (var next = last; next != null; next = delta()) {
            last = next;
            skipVersions();
        }
        return last;
    }

    /// The number of deltas whose headers have been read.
    int deltas() {
        return deltas;
    }

    /// Reads the header that precedes the versions.
    ///
    /// @throws IOException if the format is not supported
    StateHeader header() throws IOException {
        var version = in.readInt();
        if (version != StateWriter.VERSION) {
            throw new IOException(
                    ("the snapshot has format %d, but this version of Balsa supports"
                                    + " only format %d: use the version that wrote it")
                            .formatted(version, StateWriter.VERSION));
        }
        var revisions = new Revisions(in.readLong(), in.readLong(), in.readLong());
        lastRevision = revisions.last();
        var historySizes = new ArrayList<HistorySize.Bucket>();
        for (var left = in.readCount(); left > 0; left--) {
            historySizes.add(new HistorySize.Bucket(in.readLong(), in.readLong(), in.readLong()));
        }
        var clusterVersion = clusterVersion();
        var flags = in.readByte();
        return new StateHeader(
                revisions,
                historySizes,
                clusterVersion,
                (flags & StateWriter.REJECTS_PUTS) != 0,
                (flags & StateWriter.HAS_OVERFLOWED) != 0,
                (flags & StateWriter.NEEDS_BUMP) != 0,
                (flags & StateWriter.IS_BEFORE_GAP) != 0,
                (flags & StateWriter.IS_FROZEN) != 0,
                in.readBytes(),
                times(),
                quotas(),
                members(),
                sessions(),
                leases(),
                AuthStateFormat.read(data),
                lost());
    }

    private RevisionTimes times() throws IOException {
        var marks = new ArrayList<RevisionTimes.Mark>();
        for (var left = in.readCount(); left > 0; left--) {
            marks.add(new RevisionTimes.Mark(in.readLong(), in.readLong(), in.readLong()));
        }
        return new RevisionTimes(marks);
    }

    private LostChanges lost() throws IOException {
        var ranges = new ArrayList<ValueAddress.Range>();
        for (var left = data.readInt(); left > 0; left--) {
            ranges.add(new ValueAddress.Range(address(), address()));
        }
        return LostChanges.NONE.with(ranges);
    }

    private ValueAddress address() throws IOException {
        return new ValueAddress(data.readLong(), data.readInt());
    }

    private SortedMap<MemberId, Quota> quotas() throws IOException {
        var quotas = new TreeMap<MemberId, Quota>();
        for (var left = in.readCount(); left > 0; left--) {
            quotas.put(
                    member(),
                    new Quota(in.readLong(), in.readLong(), in.readBoolean(), in.readBoolean()));
        }
        return quotas;
    }

    private SortedMap<MemberId, MemberAttributes> members() throws IOException {
        var members = new TreeMap<MemberId, MemberAttributes>();
        for (var left = in.readCount(); left > 0; left--) {
            members.put(member(), new MemberAttributes(text(), texts(), texts()));
        }
        return members;
    }

    private MemberId member() throws IOException {
        var member = in.readLong();
        if (member <= 0) {
            throw new IOException("the snapshot contains the member id " + member);
        }
        return MemberId.of(member);
    }

    private List<String> texts() throws IOException {
        var texts = new ArrayList<String>();
        for (var left = in.readCount(); left > 0; left--) {
            texts.add(text());
        }
        return texts;
    }

    private String text() throws IOException {
        var bytes = in.readBytes();
        if (!bytes.isText()) {
            throw new IOException("the snapshot contains a member attribute that is not UTF-8");
        }
        return bytes.text();
    }

    /// Reads the header of the next delta. Returns null if there is none.
    ///
    /// @throws IOException if there is a gap between the delta and the preceding state
    @Nullable StateHeader delta() throws IOException {
        if (in.isAtEnd()) {
            return null;
        }
        if (in.read() != StateWriter.DELTA) {
            throw new IOException("the snapshot has trailing bytes after its last change");
        }
        var before = in.readLong();
        if (before > lastRevision) {
            throw new IOException(
                    ("a delta continues revision %d, but the preceding state ends at"
                                    + " revision %d")
                            .formatted(before, lastRevision));
        }
        knownRevision = lastRevision;
        deltas++;
        return header();
    }

    /// @throws IOException if this build does not support the version
    private int clusterVersion() throws IOException {
        var clusterVersion = in.readInt();
        if (clusterVersion < 1 || clusterVersion > supportedVersion) {
            throw new IOException(
                    ("the snapshot has cluster version %d, but this member supports"
                                    + " only version %d: upgrade Balsa on this member")
                            .formatted(clusterVersion, supportedVersion));
        }
        return clusterVersion;
    }

    private List<SessionTable.Frozen<Bytes, Outcome>> sessions() throws IOException {
        var owners = new ArrayList<SessionTable.Frozen<Bytes, Outcome>>();
        for (var left = in.readCount(); left > 0; left--) {
            var owner = in.readBytes().text();
            var evicted = evicted();
            var tombstones = new ArrayList<Bytes>();
            for (var more = in.readCount(); more > 0; more--) {
                tombstones.add(in.readBytes());
            }
            var sessions = new ArrayList<SessionTable.Saved<Bytes, Outcome>>();
            for (var more = in.readCount(); more > 0; more--) {
                sessions.add(session());
            }
            owners.add(new SessionTable.Frozen<>(owner, evicted, tombstones, sessions));
        }
        return owners;
    }

    private SessionTable.Saved<Bytes, Outcome> session() throws IOException {
        var name = in.readBytes();
        var evicted = evicted();
        var writes = new SessionTable.Writes(in.readLong(), in.readBoolean());
        var floor = in.readLong();
        var outcomes = new TreeMap<Long, Outcome>();
        for (var left = in.readCount(); left > 0; left--) {
            outcomes.put(in.readLong(), outcome());
        }
        return new SessionTable.Saved<>(name, evicted, writes, floor, outcomes);
    }

    private SessionTable.Evicted evicted() throws IOException {
        return new SessionTable.Evicted(in.readLong(), in.readBoolean());
    }

    private List<Lease> leases() throws IOException {
        var leases = new ArrayList<Lease>();

        for (var left = in.readCount(); left > 0; left--) {
            leases.add(new Lease(in.readLong(), in.readLong(), in.readLong(), in.readLong()));
        }
        return leases;
    }

    /// The next version of the current part, or null at its end.
    ///
    /// @param values where its value is
    @Nullable KeyVersion nextVersion(ValueSource values) throws IOException {
        while (true) {
            if (!frame.hasRemaining()) {
                frame = ByteBuffer.wrap(in.readBytes().array());
                if (!frame.hasRemaining()) {
                    return null;
                }
            }
            try {
                var version = version(values);
                if (version.changedAt() > knownRevision) {
                    return version;
                }
            } catch (BufferUnderflowException truncated) {
                throw new IOException("the snapshot is truncated inside a version", truncated);
            }
        }
    }

    private KeyVersion version(ValueSource values) {
        var keySize = VersionFormat.readCount(frame) - 1;
        if (keySize >= 0) {
            key = Bytes.copyOf(frame.slice(frame.position(), keySize));
            frame.position(frame.position() + keySize);
        }
        var end = VersionFormat.readNumber(frame);
        if (end != 0) {
            return new KeyVersion(VersionFormat.get(frame, key, end, values, 0), end);
        }
        var modRevision = VersionFormat.readNumber(frame);
        return new KeyVersion(
                VersionFormat.get(frame, key, modRevision, values, frame.getInt()),
                KeyVersion.NO_END);
    }

    /// Skips all versions of the current part.
    void skipVersions() throws IOException {
        for (var length = in.readCount(); length > 0; length = in.readCount()) {
            in.skipNBytes(length);
        }
    }

    private Outcome outcome() throws IOException {
        var before = in.readLong();
        var fingerprint = in.readLong();
        var problem = in.readBytes().text();
        var numbers = new ArrayList<Long>();
        for (var left = in.readCount(); left > 0; left--) {
            numbers.add(in.readLong());
        }
        return new Outcome(
                before, fingerprint, problem.isEmpty() ? null : problem(problem), numbers);
    }

    private static Problem problem(String name) throws IOException {
        try {
            return Problem.valueOf(name);
        } catch (IllegalArgumentException unknown) {
            throw new IOException(
                    "the snapshot contains an outcome with the unknown error " + name, unknown);
        }
    }
}
