package io.balsa.verification.space;

import io.balsa.base.Disk;
import io.balsa.raft.RaftState;
import io.balsa.raft.spi.DiskSpace;
import io.balsa.raft.testkit.world.SimulatedDisk;

import java.time.Duration;
import java.util.List;

/// Three processes, numbered from 0, that replicate keys in virtual time. Its client retries as an
/// application would, and fails the test if that does not help.
interface Deployment {
    int SIZE = 3;

    /// The size of the files that they write, unless a test says otherwise.
    int FILE_BYTES = 64 << 10;

    SimulatedDisk disk(int process);

    Disk log(int process);

    /// The snapshots of the first group.
    Disk snapshots(int process);

    DiskSpace space(int process);

    /// The states of the members that run in a process.
    List<RaftState> states(int process);

    void stop(int process);

    void start(int process);

    /// Writes a value. The earlier ones of the key become obsolete.
    void put(int key, int valueBytes);

    /// Whether a process has applied such a value.
    boolean holds(int process, int key, int valueBytes);

    /// Takes a snapshot of each group, and leaves the log as it is.
    void snapshot(int process);

    /// Deletes all keys, which makes their values obsolete.
    void deleteAll();

    void advance(Duration duration);
}
