package io.balsa.raft.testkit.simulation;

import io.balsa.base.Disk;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.testkit.history.Register.Result;

import java.io.IOException;
import java.util.function.Supplier;

/// What to simulate.
///
/// @param stores opens the log on a member's disk at each start
/// @param machines opens the state machine at each start
/// @param corruptsFiles see [#withFileCorruption]
public record SystemUnderTest<R>(Stores stores, Machines<R> machines, boolean corruptsFiles) {
    /// Opens the stores on a disk, or creates them.
    @FunctionalInterface
    public interface Stores {
        /// Opens the log on the member's disk. Called at each start.
        LogStore open(Disk disk) throws IOException;
    }

    /// Opens a state machine that keeps files.
    @FunctionalInterface
    public interface Machines<R> {
        /// Called at each start. The state machine is then restored from the latest snapshot and
        /// the log, so it must not report an applied entry.
        ///
        /// @param disk a directory of its own on the member's disk. It survives restarts, and
        ///   suffers the same crashes and faults as the log, except for silent corruption
        RegisterStateMachine<R> open(Disk disk) throws IOException;
    }

    static final int SEGMENT_BYTES = 4_096;

    /// Balsa with its segmented log. The segments are so small that they are often full.
    public static <R> SystemUnderTest<R> of(Supplier<RegisterStateMachine<R>> machines) {
        return onDisk(unused -> machines.get());
    }

    /// The same with a state machine that keeps files.
    public static <R> SystemUnderTest<R> onDisk(Machines<R> machines) {
        return new SystemUnderTest<>(
                disk -> SegmentedLog.open(disk, SEGMENT_BYTES), machines, false);
    }

    /// The same on disks with bit rot and with lost and misdirected writes, in addition to all
    /// other faults. Only for the segmented log of [#of].
    public SystemUnderTest<R> withFileCorruption() {
        return new SystemUnderTest<>(stores, machines, true);
    }

    /// Balsa with a map of registers as the state machine.
    public static SystemUnderTest<Result> registers() {
        return of(RegisterMap::new);
    }

    /// Balsa with a map of registers whose snapshots refer to files.
    public static SystemUnderTest<Result> registersInFiles() {
        return onDisk(FileRegisters::new);
    }
}
