package io.balsa.raft.log.repair;

import io.balsa.raft.log.CorruptLogException;
import io.balsa.raft.log.LogStore;

import java.io.IOException;

/// The files of a member's log. There is one class for each kind of log on disk.
public interface LogFiles {
    /// Opens the log, or creates it.
    ///
    /// @throws CorruptLogException when something that was durable is damaged; nothing is changed
    ///   then
    LogStore open() throws IOException;

    /// Begins a new log where the present one is damaged, and sets its files aside. The ballot says
    /// from now on that the member has lost something. After a crash in between, the log is still
    /// damaged, or new.
    ///
    /// @throws CorruptLogException when the log must not be used any more, damaged or not
    void replace() throws IOException;

    /// Deletes the files that were set aside.
    void deleteQuarantined() throws IOException;
}
