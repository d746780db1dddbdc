package io.balsa.raft.node.recovery;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.Disk;
import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.RaftMember;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.repair.StoredMember;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.spi.DiskSpace;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;

/// Starts a member that has its own log, at once or after a [PeerRepair]. While the member runs, it
/// records how far the log is committed, and serves the repairs of other members.
///
/// **Threads.** All of that blocks on the disk, and runs on the lane `recovery`. Only the first
/// inspection, and the start of an intact member, run on the caller's thread.
///
/// **Messages.** It joins the transport once. The node gets a link on top of that, which does not
/// carry [PeerMessage.Repair].
public final class MemberRecovery<R> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMember.class);
    private static final long RECORD_NANOS = MILLISECONDS.toNanos(100);

    /// A run that hangs on the disk may never end.
    private static final long CLOSE_NANOS_MAX = SECONDS.toNanos(5);

    /// Further messages are dropped, and their senders repeat them.
    private static final int MESSAGES_MAX = 64;

    private final Setup<R> setup;
    private final StoredMember stored;
    private final PeerRepair repair;
    private final PeerTransport.Link link;
    private final Lane lane;
    private final RepairingMember<R> waiting;
    private final Queue<Received> received = new ArrayBlockingQueue<>(MESSAGES_MAX);

    private volatile boolean hasBegun;
    private volatile @Nullable Running<R> running;
    private volatile PeerTransport.@Nullable Receiver node;

    /// The member to start.
    ///
    /// @param contacts the members that the configuration names
    /// @param recovery for the [CommitRecord]
    /// @param borrowsSnapshots see [PeerRepair.Setup]
    /// @param resources are closed after the member, also if it never starts
    public record Setup<R>(
            MemberId self,
            Set<MemberId> contacts,
            Timing timing,
            NodeLimits limits,
            SegmentFiles log,
            Disk snapshots,
            Disk recovery,
            boolean borrowsSnapshots,
            DiskSpace space,
            LaneRuntime runtime,
            PeerTransport transport,
            OpenResources resources,
            Starter<R> starter) {}

    /// Starts the node, which then owns the stores.
    public interface Starter<R> {
        Node<R> start(LogStore log, SnapshotStore snapshots, PeerTransport transport)
                throws IOException;
    }

    private record Running<R>(Node<R> node, GuardedLog log, SnapshotStore snapshots) {}

    private record Received(MemberId from, PeerMessage message) {}

    private MemberRecovery(Setup<R> setup) throws IOException {
        this.setup = setup;
        stored = new StoredMember(setup.log, setup.snapshots, new CommitRecord(setup.recovery));
        var contacts = new TreeSet<>(setup.contacts);
        contacts.remove(setup.self);
        lane = setup.runtime.lane("recovery", this::run);
        link = setup.transport.join(GroupId.FIRST, new Router());
        repair =
                new PeerRepair(
                        new PeerRepair.Setup(
                                setup.self,
                                !contacts.isEmpty(),
                                contacts,
                                setup.timing,
                                setup.borrowsSnapshots,
                                link::send,
                                MemberLogger.of(LOG)),
                        stored);
        waiting = new RepairingMember<>(setup, lane::wake);
    }

    /// Returns the node, or else a member whose requests wait for the repair.
    ///
    /// @throws IOException if the stores cannot be used, and no other member can help. The caller
    ///   then closes the resources
    public static <R> RaftMember<R> start(Setup<R> setup) throws IOException {
        setup.log.keepUnrestored(setup.snapshots);
        return setup.resources.add(new MemberRecovery<>(setup)).begin();
    }

    private RaftMember<R> begin() throws IOException {
        repair.begin(setup.runtime.now());
        RaftMember<R> member = waiting;
        if (repair.isIntact()) {
            member = startNode();
        } else if (!repair.membership().isEmpty()) {
            waiting.show(repair.membership());
            link.members(repair.membership().addresses());
        }
        hasBegun = true;
        lane.wake();
        return member;
    }

    private Node<R> startNode() throws IOException {
        try (var untilStarted = new OpenResources()) {
            var stores = untilStarted.add(stored.release());
            var log = new GuardedLog(stores.log(), stored.record());
            var started = setup.starter.start(log, stores.snapshots(), new NodeTransport());
            untilStarted.releaseAll();
            log.follow(started::state);
            running = new Running<>(started, log, stores.snapshots());
            started.closeAfterwards(setup.resources);
            return started;
        }
    }

    private void run() {
        var member = running;
        if (member != null) {
            serve(member);
        } else if (hasBegun && !waiting.hasEnded()) {
            try {
                recover();
            } catch (IOException | RuntimeException | Error failure) {
                LOG.error(
                        "member {} cannot start. Fix the cause, then restart it",
                        setup.self,
                        failure);
                waiting.fail(failure);
            }
        }
    }

    private void serve(Running<R> member) {
        for (var next = received.poll(); next != null; next = received.poll()) {
            RepairServer.of(
                            member.node,
                            setup.timing,
                            link::send,
                            stored.lender(),
                            member.snapshots)
                    .serve(next.from, next.message);
        }
        member.log.advance();
        lane.wakeAt(setup.runtime.now() + RECORD_NANOS);
    }

    private void recover() throws IOException {
        for (var next = received.poll();
                next != null && !repair.isIntact();
                next = received.poll()) {
            repair.onMessage(next.from, next.message, setup.runtime.now());
        }
        if (waiting.isOverruled()) {
            repair.quarantine(setup.runtime.now());
        }
        repair.poll(setup.runtime.now());
        if (!repair.isIntact()) {
            lane.wakeAt(Math.min(repair.deadline(), waiting.expire(setup.runtime.now())));
        } else if (waiting.claimStart()) {
            waiting.continueAs(startNode());
            lane.wake();
        }
    }

    @Override
    public void close() {
        var hasEnded = lane.closeWithin(CLOSE_NANOS_MAX);
        link.close();
        if (hasEnded) {
            repair.close();
        }
    }

    /// Receives messages, on transport threads.
    private final class Router implements PeerTransport.Receiver {
        @Override
        public void onMessage(MemberId from, PeerMessage message) {
            var receiver = node;
            if (receiver != null && !(message.body() instanceof PeerMessage.Repair)) {
                receiver.onMessage(from, message);
            } else if (hasBegun && received.offer(new Received(from, message))) {
                lane.wake();
            }
        }

        @Override
        public void onUnreachable(MemberId member) {
            var receiver = node;
            if (receiver != null) {
                receiver.onUnreachable(member);
            }
        }

        @Override
        public void onDisconnected(MemberId member) {
            var receiver = node;
            if (receiver != null) {
                receiver.onDisconnected(member);
            }
        }
    }

    private final class NodeTransport implements PeerTransport {
        @Override
        public Link join(GroupId group, Receiver receiver) {
            node = receiver;
            return link;
        }

        @Override
        public void close() {
            link.close();
        }
    }
}
