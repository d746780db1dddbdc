package io.balsa.raft.spi;

import io.balsa.raft.Snapshotting;
import io.balsa.raft.model.EntryId;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/// The files of a state machine that keeps most of its state on disk. Its snapshots refer to these
/// files instead of containing their bytes, and a member that needs a snapshot fetches only the
/// files that it lacks, before the snapshot itself.
///
/// The state machine must fsync the files in `StateView#writeTo`, and keep whatever its latest
/// snapshot refers to until `StateView#onStored` reports a newer one.
///
/// Implementations must be thread-safe: transfers run concurrently with commands and snapshots.
public interface StateFiles {
    /// The most that one [#read] for a repair asks for.
    int BLOCK_BYTES_MAX = 64 << 10;

    /// The longest name of a file, in UTF-8.
    int NAME_BYTES_MAX = 255;

    /// An immutable file. On all members of a group, the same name means the same content.
    ///
    /// @param name does not begin with a slash. It comes from another member, so validate it before
    ///   using it as a path
    /// @param bytes the size of the file
    record File(String name, long bytes) {}

    /// A state machine with such files. [io.balsa.raft.Checkpointing] is simpler, and implements
    /// all of this.
    interface Owner extends Snapshotting {
        /// Called once, at the start.
        StateFiles files();
    }

    /// Names the files that a snapshot needs, and keeps them readable until the result is closed.
    /// They may also hold later state. Several results may be open at once.
    ///
    /// The state machine has reached that snapshot: it has stored or restored it or, if it was
    /// received while the log still had its entries, applied those.
    ///
    /// @param last the last entry of the snapshot, which is this member's latest
    /// @param snapshot what was written for it
    Outgoing open(EntryId last, InputStream snapshot) throws IOException;

    /// Serves another member, which repairs a file or cannot get it from its leader: fills `target`
    /// from `position` on, until it is full or the file ends. The other member verifies the
    /// content.
    ///
    /// @param file comes from another member, so validate it before using it as a path
    /// @throws IOException if there is no such file, or it cannot be read
    void read(String file, long position, ByteBuffer target) throws IOException;

    /// Starts or resumes receiving the files that another member has offered. Only one transfer is
    /// open at a time, so partial files of any other can be deleted.
    ///
    /// The offer belongs to a snapshot that is newer than this member's latest one. After a start,
    /// there is none until the state machine has tried to load its own state.
    ///
    /// @throws IOException if the offer is invalid or the disk fails
    Incoming receive(List<File> offered) throws IOException;

    /// Files that are being sent. Used by one thread at a time.
    interface Outgoing extends AutoCloseable {
        /// The files, in the order in which they are sent.
        List<File> files();

        /// Fills `target` from `position` on, until it is full or the file ends.
        void read(File file, long position, ByteBuffer target) throws IOException;

        @Override
        void close();
    }

    /// Files that are being received. Used by one thread at a time.
    interface Incoming extends AutoCloseable {
        /// How many leading bytes of `file` need not be sent: all of them if this member has the
        /// file or does not need it. May be called before earlier files are complete.
        long received(File file) throws IOException;

        /// Appends the remaining bytes of `bytes` to `file`, at [#received]. Files are written in
        /// the order of the offer; never an empty one.
        ///
        /// @throws IOException if the disk fails or the completed file is corrupt. The transfer is
        ///   then closed and started again
        void write(File file, ByteBuffer bytes) throws IOException;

        /// Makes all files durable. From then on, even after a crash, [Snapshotting#restore] must
        /// succeed both with the sender's snapshot and with this member's latest one.
        void finish() throws IOException;

        /// Ends the transfer. Unfinished files are kept so that it can resume.
        @Override
        void close();
    }

    /// Thrown by a state machine's `apply` if it cannot read a part of its own state that the
    /// command needs, and has changed nothing. The member applies the command again after a pause,
    /// so that local damage never changes a result. Meanwhile it replicates, takes snapshots and
    /// serves local reads.
    final class StateUnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public StateUnavailableException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
