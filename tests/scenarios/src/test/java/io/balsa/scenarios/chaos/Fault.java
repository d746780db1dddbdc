package io.balsa.scenarios.chaos;

import java.util.SortedSet;

/// The kinds of faults. Members are numbered from 1. [#LEADER] means the leader at that time.
sealed interface Fault {
    int LEADER = 0;

    /// A fault that may end a process.
    sealed interface Fatal extends Fault {}

    /// The network partitions these members from the others.
    record Partition(SortedSet<Integer> side) implements Fault {}

    /// The member receives nothing from the others, but they receive its messages.
    record DropInbound(int member) implements Fault {}

    /// The others receive nothing from the member, but it receives their messages.
    record DropOutbound(int member) implements Fault {}

    /// The member is killed.
    record Kill(int member) implements Fatal {}

    /// All members are killed at the same time.
    record KillAll() implements Fatal {}

    /// The member loses power, and with it all that has not reached its disk.
    record PowerCut(int member) implements Fatal {}

    /// All members lose power.
    record PowerCutOfAll() implements Fatal {}

    /// The member's disk finishes no write.
    record StalledDisk(int member) implements Fault {}

    /// A bit flips in a revision file of the running member.
    record RottenValue(int member) implements Fault {}

    /// The member is killed, and a bit flips in a file of this subdirectory.
    record RottenFile(int member, String subdirectory) implements Fatal {}

    /// Each member in turn is shut down and started again.
    record RollingRestart() implements Fatal {}

    /// The member is paused.
    record Pause(int member) implements Fault {}

    /// The member's disk is full. The member may be restarted during that time.
    record FullDisk(int member, boolean isRestarted) implements Fatal {}

    /// All disks are full.
    record AllDisksFull() implements Fault {}

    /// The members are killed and restarted one after the other, beginning with the first.
    record RestartStorm(int first, int restarts) implements Fatal {}

    /// These members become the voters, and the others learners.
    record ChangeVoters(SortedSet<Integer> members) implements Fault {}

    /// The member loses all its data, and is replaced by a new one.
    record LoseDisk(int member) implements Fatal {}

    /// The member's messages are slow, and many are lost.
    record Throttle(int member) implements Fault {}

    /// Leadership is transferred to another member.
    record TransferLeadership() implements Fault {}
}
