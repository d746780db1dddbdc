package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.kv.store.model.Outcome;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.VersionFormat;
import io.balsa.kv.store.mvcc.History.KeyVersion;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.SessionTable;

import org.jspecify.annotations.Nullable;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/// Writes a full snapshot, or a delta that follows one; [StateReader] reads them. Versions are in
/// key order and sessions in LRU order, so equal states have equal bytes.
///
///     state = header, versions
///     delta = 'D' u8, the revision that it continues u64, header, versions
///
///     header = version u32, revision u64, compactedRevision u64, changesFrom u64
///              history sizes u32, each: lastEnd u64, bytes u64, indexBytes u64
///              clusterVersion u32, flags u8 (1: rejects puts, 2: needs a bump,
///                  4: has overflowed; from version 2 on, 8: is before a gap, 16: is frozen)
///              backupState
///              time marks u32, each: revision u64, afterMillis u64, untilMillis u64
///              quotas u32, each: member u64, bytes u64, indexBytes u64, isDiskFull u8,
///                  isAbsent u8
///              members u32, each: member u64, name, client URLs u32, each: URL
///                                 peer URLs u32, each: URL
///              owners u32, each: name, evicted, tombstones u32, each: name
///                                sessions u32, each: session
///              leases u32, each: id u64, ttlMillis u64, remainingMillis u64, renewals u64
///              users, roles: see [AuthStateFormat]
///              lost ranges u32, each: start, end; each of these: revision u64, subRevision u32
///     session = name, evicted, lastRevision u64, needsTombstone u8, floor u64,
///               outcomes u32, each: serial u64, outcome
///     outcome = before u64, fingerprint u64, problem or "", numbers u32, each: u64
///     evicted = revision u64, hasLostTombstones u8
///     versions = frames, each: its length u32, versions; then 0 u32
///     version = 1 + the length of the key, key; or 0 if it has the key of the one before
///               the latest: 0, modRevision, CRC-32C of the value u32, metadata
///               otherwise:  its end, metadata
///
/// Numbers are big-endian; names and problems are prefixed with their length (u32). A version's
/// numbers and metadata are in [VersionFormat]. A delta has the versions that were written or
/// superseded after the revision that it continues.
final class StateWriter {
    static final int VERSION = 12;
    static final int REJECTS_PUTS = 1;
    static final int NEEDS_BUMP = 2;
    static final int HAS_OVERFLOWED = 4;
    static final int IS_BEFORE_GAP = 8;
    static final int IS_FROZEN = 16;

    /// The first byte of a delta.
    static final int DELTA = 'D';

    private static final int FRAME_BYTES = 1 << 15;

    /// The encoded size of a version, excluding its key.
    private static final int VERSION_BYTES_MAX = 2 * VersionFormat.BYTES_MAX;

    private final DataOutputStream data;

    private ByteBuffer frame = ByteBuffer.allocate(0);
    private @Nullable Bytes previousKey;

    /// A stream of versions, in [KeyVersion#ORDER].
    @FunctionalInterface
    interface Versions {
        void forEach(Consumer<KeyVersion> consumer) throws IOException;
    }

    StateWriter(OutputStream out) {
        data = new DataOutputStream(out);
    }

    /// Starts a delta. Its header follows.
    ///
    /// @param before the revision that it continues
    void delta(long before) throws IOException {
        data.writeByte(DELTA);
        data.writeLong(before);
    }

    void header(StateHeader header) throws IOException {
        data.writeInt(VERSION);
        data.writeLong(header.revisions().last());
        data.writeLong(header.revisions().compacted());
        data.writeLong(header.revisions().changesFrom());
        data.writeInt(header.historySizes().size());
        for (var bucket : header.historySizes()) {
            data.writeLong(bucket.lastEnd());
            data.writeLong(bucket.bytes());
            data.writeLong(bucket.indexBytes());
        }
        data.writeInt(header.clusterVersion());
        data.writeByte(
                (header.rejectsPuts() ? REJECTS_PUTS : 0)
                        | (header.needsBump() ? NEEDS_BUMP : 0)
                        | (header.hasOverflowed() ? HAS_OVERFLOWED : 0)
                        | (header.isBeforeGap() ? IS_BEFORE_GAP : 0)
                        | (header.isFrozen() ? IS_FROZEN : 0));
        write(data, header.backupState());
        data.writeInt(header.times().marks().size());
        for (var mark : header.times().marks()) {
            data.writeLong(mark.revision());
            data.writeLong(mark.afterMillis());
            data.writeLong(mark.untilMillis());
        }
        data.writeInt(header.quotas().size());
        for (var quota : header.quotas().entrySet()) {
            data.writeLong(quota.getKey().value());
            data.writeLong(quota.getValue().bytes());
            data.writeLong(quota.getValue().indexBytes());
            data.writeBoolean(quota.getValue().isDiskFull());
            data.writeBoolean(quota.getValue().isAbsent());
        }
        members(header.members());
        data.writeInt(header.sessions().size());
        for (var owner : header.sessions()) {
            write(data, owner);
        }
        data.writeInt(header.leases().size());
        for (var lease : header.leases()) {
            data.writeLong(lease.id());
            data.writeLong(lease.ttlMillis());
            data.writeLong(lease.remainingMillis());
            data.writeLong(lease.renewals());
        }
        AuthStateFormat.write(header.auth(), data);
        lost(header.lost().ranges());
    }

    private void lost(List<ValueAddress.Range> ranges) throws IOException {
        data.writeInt(ranges.size());
        for (var range : ranges) {
            for (var address : List.of(range.start(), range.end())) {
                data.writeLong(address.revision());
                data.writeInt(address.subRevision());
            }
        }
    }

    private void members(SortedMap<MemberId, MemberAttributes> members) throws IOException {
        data.writeInt(members.size());
        for (var member : members.entrySet()) {
            data.writeLong(member.getKey().value());
            write(data, Bytes.of(member.getValue().name()));
            texts(member.getValue().clientUrls());
            texts(member.getValue().peerUrls());
        }
    }

    private void texts(List<String> texts) throws IOException {
        data.writeInt(texts.size());
        for (var text : texts) {
            write(data, Bytes.of(text));
        }
    }

    /// Writes the versions, which end a state or a delta.
    void versions(Versions versions) throws IOException {
        try {
            versions.forEach(this::next);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
        endFrame();
        data.writeInt(0);
        data.flush();
    }

    private void next(KeyVersion version) {
        var keyValue = version.keyValue();
        var key = keyValue.key();
        reserve(VERSION_BYTES_MAX + key.size());
        if (previousKey != null && key.equals(previousKey)) {
            VersionFormat.putNumber(frame, 0);
        } else {
            VersionFormat.putNumber(frame, 1L + key.size());
            key.writeTo(frame);
            previousKey = key;
        }
        if (version.isLatest()) {
            VersionFormat.putNumber(frame, 0);
            VersionFormat.putNumber(frame, keyValue.modRevision());
            frame.putInt(keyValue.valueChecksum());
        } else {
            VersionFormat.putNumber(frame, version.end());
        }
        VersionFormat.put(frame, keyValue, version.changedAt());
    }

    private void reserve(int bytes) {
        try {
            if (frame.position() >= FRAME_BYTES) {
                endFrame();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        if (frame.remaining() < bytes) {
            frame = ByteBuffer.allocate(2 * frame.position() + bytes).put(frame.flip());
        }
    }

    private void endFrame() throws IOException {
        if (frame.position() > 0) {
            data.writeInt(frame.position());
            data.write(frame.array(), 0, frame.position());
            frame.clear();
        }
    }

    private static void write(DataOutputStream data, SessionTable.Frozen<Bytes, Outcome> owner)
            throws IOException {
        write(data, Bytes.of(owner.owner()));
        write(data, owner.evicted());
        data.writeInt(owner.tombstones().size());
        for (var name : owner.tombstones()) {
            write(data, name);
        }
        data.writeInt(owner.sessions().size());
        for (var session : owner.sessions()) {
            write(data, session);
        }
    }

    private static void write(DataOutputStream data, SessionTable.Evicted evicted)
            throws IOException {
        data.writeLong(evicted.revision());
        data.writeBoolean(evicted.hasLostTombstones());
    }

    private static void write(DataOutputStream data, SessionTable.Saved<Bytes, Outcome> session)
            throws IOException {
        write(data, session.name());
        write(data, session.beforeOpening());
        data.writeLong(session.writes().lastRevision());
        data.writeBoolean(session.writes().needsTombstone());
        data.writeLong(session.floor());
        data.writeInt(session.outcomes().size());
        for (var outcome : session.outcomes().entrySet()) {
            data.writeLong(outcome.getKey());
            write(data, outcome.getValue());
        }
    }

    private static void write(DataOutputStream data, Outcome outcome) throws IOException {
        data.writeLong(outcome.before());
        data.writeLong(outcome.fingerprint());
        write(data, Bytes.of(outcome.problem() == null ? "" : outcome.problem().name()));
        data.writeInt(outcome.numbers().size());
        for (var number : outcome.numbers()) {
            data.writeLong(number);
        }
    }

    private static void write(DataOutputStream data, Bytes bytes) throws IOException {
        data.writeInt(bytes.size());
        data.write(bytes.array());
    }
}
