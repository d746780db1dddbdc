package io.balsa.raft;

import io.balsa.raft.host.HostSetup;
import io.balsa.raft.host.Replica;
import io.balsa.raft.host.ReplicaIds;
import io.balsa.raft.host.RunningHost;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.metrics.RaftCounters;
import io.balsa.raft.transport.PeerAddress;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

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
public final class RaftHost<R> implements AutoCloseable {
    private final RunningHost<R> running;

    private RaftHost(RunningHost<R> running) {
        this.running = running;
    }

    /// Configures a host whose groups replicate `machines`.
    public static <R> RaftHostBuilder<R> of(StateMachines<R> machines) {
        return new RaftHostBuilder<>(machines);
    }

    /// Opens a host on your own disk, transport and threads, and starts the replicas that it finds.
    ///
    /// @throws IOException if the log cannot be opened. A replica that cannot start is logged, and
    ///   stays stopped
    public static <R> RaftHost<R> open(HostSetup<R> setup) throws IOException {
        return new RaftHost<>(RunningHost.open(setup));
    }

    /// The host of a replica. Member ids are never reused, so a replica's id is that of its host
    /// plus 1,000,000 for each earlier replica of its group on that host.
    public static MemberId hostOf(MemberId member) {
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
    public CompletableFuture<Node<R>> create(GroupId group, Set<MemberId> hosts) {
        return running.create(group, hosts);
    }

    /// Starts a replica that was stopped or has failed. Returns its node if it is running.
    public CompletableFuture<Node<R>> start(GroupId group) {
        return running.replicas().start(group);
    }

    /// Stops a replica until [#start] or the next start of the host. A leader first transfers
    /// leadership.
    public CompletableFuture<Void> stop(GroupId group) {
        return running.replicas().stop(group);
    }

    /// Stops this host's replica and deletes its data. To delete a group, call this on all of its
    /// hosts. A running replica that is removed from its group is deleted automatically, a stopped
    /// one only once it runs again. The group cannot be created on this host afterwards.
    public CompletableFuture<Void> delete(GroupId group) {
        return running.replicas().delete(group);
    }

    /// The node of this host's replica, through which the application proposes and reads; empty if
    /// none is running.
    public Optional<Node<R>> node(GroupId group) {
        return Optional.ofNullable(running.replicas().running(group)).map(Replica::node);
    }

    /// The groups that have a replica on this host, running or stopped, in ascending order.
    public List<GroupId> groups() {
        return running.replicas().groups();
    }

    // ---- Placement ----

    /// Moves a group's voter from host `from` to host `to`. Call it on any host with a replica. The
    /// new replica catches up as a learner, then replaces the old one in a single membership
    /// change, and the old one deletes itself. Safe to retry after a failure. If the new replica
    /// does not respond, it is removed again, and this fails with [RaftException.TimedOut].
    public CompletableFuture<Void> move(GroupId group, MemberId from, MemberId to) {
        return running.move(group, from, to);
    }

    /// Transfers all leadership to other hosts, and keeps doing so until [#undrain]. Call it before
    /// maintenance. Completes when this host leads no group, and fails with
    /// [RaftException.TimedOut] if some have no other voter that can take over.
    public CompletableFuture<Void> drain() {
        return running.balancer().drain();
    }

    /// Lets this host take its share of the leaders again. Cancels a pending [#drain].
    public void undrain() {
        running.balancer().undrain();
    }

    /// Sets the address of another host. Hosts also learn of each other from memberships, and when
    /// one connects.
    public void addHost(MemberId host, PeerAddress address) {
        running.peers().add(ReplicaIds.checkHost(host), address.toString());
    }

    /// Stops connecting to a host that has no replicas left and was shut down.
    public void removeHost(MemberId host) {
        running.peers().remove(host);
    }

    // ---- State ----

    /// A summary of all replicas. Takes time in proportion to their number.
    public HostStatus status() {
        return running.status();
    }

    /// The sums of the counters of all replicas that have run since this host started.
    public RaftCounters counters() {
        return running.replicas().counters();
    }

    /// Completes when the host has stopped: normally after [#close], or exceptionally if its log
    /// has failed. The failure of a single replica stops only that replica.
    public CompletableFuture<Void> termination() {
        return running.termination().copy();
    }

    /// Stops all replicas and closes the host's resources. Blocks until that is done. The other
    /// hosts then elect new leaders; [#drain] first to avoid that interruption. It waits for the
    /// replicas' threads, so a callback of a node should call it on another thread.
    @Override
    public void close() {
        running.close();
    }
}
