package io.balsa.raft.log.segment;

import static io.balsa.base.check.Check.check;

import io.balsa.base.Disk;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.CorruptLogException;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The ballot on disk, in two copies (see [TwoCopyFile]): the term (8 bytes; the highest bit is set
/// while the member is unproven), and the member voted for or 0 (8; the highest bit is set while it
/// is repairing corrupt data).
///
/// During a repair, a second file records the last entry of the corrupt log.
final class BallotFile implements AutoCloseable {
    private static final int CONTENT_BYTES = 16;
    private static final long UNPROVEN = Long.MIN_VALUE;
    private static final long REPAIRING = Long.MIN_VALUE;
    private static final TwoCopyFile.Descriptor DESCRIPTOR =
            new TwoCopyFile.Descriptor("ballot", 0x42414C31, CONTENT_BYTES, "ballot"); // BAL1

    private static final TwoCopyFile.Descriptor LOST_DESCRIPTOR =
            new TwoCopyFile.Descriptor(
                    "lost", 0x4C4F5331, CONTENT_BYTES, "last lost entry"); // LOS1

    private final Disk disk;
    private final TwoCopyFile file;
    private Ballot current;

    private BallotFile(Disk disk, TwoCopyFile file, EntryId lost) {
        this.disk = disk;
        this.file = file;
        this.current = decoded(file.content(), lost);
    }

    /// Whether the file exists. It does once [#create(Disk)] has returned, even after a crash.
    static boolean exists(Disk disk) throws IOException {
        return disk.exists(DESCRIPTOR.name());
    }

    /// A new file that holds [Ballot#NONE].
    static BallotFile create(Disk disk) throws IOException {
        var file = TwoCopyFile.create(disk, DESCRIPTOR, encoded(Ballot.NONE));
        return new BallotFile(disk, file, Ballot.UNKNOWN);
    }

    /// Reads the ballot. Changes nothing.
    ///
    /// @throws CorruptLogException when both copies are corrupt
    static BallotFile open(Disk disk) throws IOException {
        return new BallotFile(disk, TwoCopyFile.open(disk, DESCRIPTOR), lost(disk));
    }

    private static EntryId lost(Disk disk) throws IOException {
        if (!disk.exists(LOST_DESCRIPTOR.name())) {
            return Ballot.UNKNOWN;
        }
        try (var file = TwoCopyFile.open(disk, LOST_DESCRIPTOR)) {
            var content = file.content();
            return new EntryId(content.getLong(), content.getLong());
        } catch (CorruptLogException e) {
            return Ballot.UNKNOWN;
        }
    }

    /// Records that the member has lost part of its log. Durable when this returns. If the ballot
    /// is also corrupt, the member restarts without a term.
    ///
    /// @param last the last entry of the log, or [Ballot#UNKNOWN]
    static void recordCorruption(Disk disk, EntryId last) throws IOException {
        if (exists(disk)) {
            try (var file = open(disk)) {
                file.repair();
                if (!file.current.repairing()) {
                    QuarantinedFiles.delete(disk);
                }
                file.write(file.current.withCorruption(last));
                return;
            } catch (CorruptLogException ignored) {
                // It is recreated below.
            }
        }
        recordLost(disk, Ballot.UNKNOWN);
        TwoCopyFile.create(disk, DESCRIPTOR, encoded(Ballot.NONE.withCorruption(Ballot.UNKNOWN)))
                .close();
    }

    /// Only meaningful while the ballot records a loss.
    private static void recordLost(Disk disk, EntryId last) throws IOException {
        var content = ByteBuffer.allocate(CONTENT_BYTES).putLong(last.term()).putLong(last.index());
        TwoCopyFile.create(disk, LOST_DESCRIPTOR, content.array()).close();
    }

    /// Repairs a copy that is corrupt, or older than the other after a crash.
    ///
    /// @return whether there was one
    boolean repair() throws IOException {
        return file.repair();
    }

    Ballot ballot() {
        return current;
    }

    /// Replaces the ballot. Durable when this returns. After a crash before that, it is the old or
    /// the new one.
    void write(Ballot ballot) throws IOException {
        check(ballot.term() >= current.term(), "the term of a ballot never decreases");
        if (ballot.lost() != null && !ballot.lost().equals(current.lost())) {
            recordLost(disk, ballot.lost());
        }
        file.write(encoded(ballot));
        current = ballot;
    }

    private static Ballot decoded(ByteBuffer content, EntryId lost) {
        var term = content.getLong();
        var vote = content.getLong();
        var votedFor = vote & ~REPAIRING;
        return new Ballot(
                term & ~UNPROVEN,
                votedFor == 0 ? null : MemberId.of(votedFor),
                (term & UNPROVEN) != 0,
                (vote & REPAIRING) != 0 ? lost : null);
    }

    private static byte[] encoded(Ballot ballot) {
        var vote = ballot.votedFor() == null ? 0 : ballot.votedFor().value();
        return ByteBuffer.allocate(CONTENT_BYTES)
                .putLong(ballot.unproven() ? ballot.term() | UNPROVEN : ballot.term())
                .putLong(ballot.repairing() ? vote | REPAIRING : vote)
                .array();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
