package io.balsa.raft;

import io.balsa.raft.host.ReplicaIds;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.DiskSpace;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A process's share of many Raft groups. It has at most one *replica* of each group: a member with
/// its log, snapshots and state machine.
///
///     var host =
///             RaftHost.of(group -> new Counter())
///                     .id(1)
///                     .hosts("1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003")
///                     .dataDirectory(Path.of("data/1"))
///                     .open();
///     var node = host.create(new GroupId(7), hosts).join();
///
/// The groups share threads, connections, one log and a memory budget. An idle group sends no
/// messages. Thread-safe. The futures of operations that are not possible fail with
/// [IllegalArgumentException] or [IllegalStateException], and after [#close] with
/// [RaftException.Stopped].
///
/// @param <R> the result type of a command
public interface RaftHost<R> extends AutoCloseable {
    /// Configures a host whose groups replicate `machines`.
    static <R> RaftHostBuilder<R> of(StateMachines<R> machines) {
        return new RaftHostBuilder<>(machines);
    }

    /// The host of a member in a [RaftState]. A group never reuses a member id, so a replica that
    /// returns to a host has another id than before.
    static MemberId hostOf(MemberId member) {
        return ReplicaIds.hostOf(member);
    }

    // ---- Groups ----

    /// Creates a group with a voter on each of `hosts`, which must include this one and must all be
    /// running for the first election. Call it on one of them: the others create their replicas on
    /// demand. It may be repeated, with the same `hosts`, there or on the others. Completes when
    /// this replica is running, and may not know a leader yet.
    ///
    /// Never reuse the id of another group, even a deleted one. Replicas that were created with
    /// different `hosts` do not vote for each other.
    CompletableFuture<RaftNode<R>> create(GroupId group, Set<MemberId> hosts);

    /// Creates a group like [#create(GroupId, Set)], whose state is a snapshot of another group
    /// ([Trigger#exportSnapshot]). Call it once, on one of the hosts, which sends it to the others.
    /// Fails if this host already has a replica of the group.
    CompletableFuture<RaftNode<R>> create(GroupId group, Set<MemberId> hosts, Path snapshot);

    /// Starts a replica that was stopped or has failed. Returns its node if it is running.
    ///
    /// A damaged replica starts by itself once other members have shown that they have its data.
    /// This call ends that wait: the replica gives up its log, and does not vote until a leader has
    /// caught it up.
    CompletableFuture<RaftNode<R>> start(GroupId group);

    /// Stops a replica until [#start] or the next start of the host. A leader first transfers
    /// leadership.
    CompletableFuture<Void> stop(GroupId group);

    /// Stops this host's replica and deletes its data. To delete a group, call this on all of its
    /// hosts. A running replica that is removed from its group is deleted automatically, a stopped
    /// one only once it runs again. The group cannot be created on this host afterwards.
    CompletableFuture<Void> delete(GroupId group);

    /// The node of this host's replica, through which the application proposes and reads; empty if
    /// none is running.
    Optional<RaftNode<R>> node(GroupId group);

    /// The groups that have a replica on this host, running or stopped, in ascending order.
    List<GroupId> groups();

    // ---- Placement ----

    /// Moves a group's voter from host `from` to host `to`. Call it on any host with a replica.
    ///
    /// The new replica catches up as a learner. Once its state machine has restored the snapshot
    /// and applies, it replaces the old one in a single membership change, and the old one deletes
    /// itself. Safe to retry after a failure. If the new replica fails or does not respond, it is
    /// removed again, and this fails with [RaftException.TimedOut]. To give up on one that is only
    /// slow, [#removeReplica] it.
    CompletableFuture<Void> move(GroupId group, MemberId from, MemberId to);

    /// Adds a voter on host `to`, like the first half of a [#move].
    CompletableFuture<Void> addReplica(GroupId group, MemberId to);

    /// Removes a group's voter or learner on host `from`, provided that a majority of the remaining
    /// voters work. To replace a replica on its own host, remove it and add it again.
    CompletableFuture<Void> removeReplica(GroupId group, MemberId from);

    /// Prepares this host for maintenance: transfers all leadership to other hosts, and keeps doing
    /// so until [#undrain].
    ///
    /// Completes when this host can be stopped: it leads no group, and each group has a quorum
    /// without it, of replicas that are up to date, apply, and are not on a drained host. Otherwise
    /// it fails with [RaftException.TimedOut], which names the groups, and the host stays drained.
    /// So drain one host at a time: two that a group cannot spare together may both fail.
    CompletableFuture<Void> drain();

    /// Lets this host take its share of the leaders again. Cancels a pending [#drain].
    void undrain();

    /// Sets the address of another host, as `host:port`. Hosts also learn of each other from
    /// memberships, and when one connects.
    void addHost(MemberId host, String address);

    /// Stops connecting to a host that has no replicas left and was shut down.
    void removeHost(MemberId host);

    // ---- State ----

    /// A summary of all replicas. Takes time in proportion to their number.
    HostStatus status();

    /// The space on the disk that all replicas share.
    default DiskSpace diskSpace() {
        throw new UnsupportedOperationException("only Balsa's own implementations have this");
    }

    /// Listens to every replica, now and in future, like [RaftNode#listen]. The listener is called
    /// concurrently for different groups.
    Subscription listen(Consumer<RaftState> listener);

    /// Completes when the host has stopped: normally after [#close], or exceptionally if its log
    /// has failed. The failure of a single replica stops only that replica.
    CompletableFuture<Void> termination();

    /// Stops all replicas and closes the host's resources. Blocks until that is done. The other
    /// hosts then elect new leaders; [#drain] first to avoid that interruption.
    ///
    /// It waits at most 5 s for application code that has not returned, which may be the caller.
    @Override
    void close();
}
