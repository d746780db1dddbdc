package io.balsa.benchmarks.group.contender;

import java.nio.file.Path;
import java.util.List;

/// A system under test, which runs one of three replicas of many groups in each process.
public interface HostContender {
    /// The name on the command line and in tables.
    String name();

    /// Starts the replicas of one process. Does not wait for leaders.
    Host start(Placement placement) throws Exception;

    /// Where a process runs, and how many groups it holds.
    ///
    /// @param id this process, from 1 to 3
    /// @param ports the loopback port of each process
    /// @param groups the number of groups
    /// @param directory empty, or with the data of an earlier run of this process
    record Placement(int id, List<Integer> ports, int groups, Path directory) {}

    /// The running replicas of one process. They run until it is killed.
    interface Host {
        /// The replicas that have started.
        List<Replica> replicas();
    }

    /// The replica of one group.
    interface Replica extends Contender.Target {
        boolean isLeader();
    }
}
