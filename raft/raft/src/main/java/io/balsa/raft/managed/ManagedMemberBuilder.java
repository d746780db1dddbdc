package io.balsa.raft.managed;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.base.time.Nanos;
import io.balsa.raft.HostBuilder;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.data.DiskUser;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.StandaloneDriver;
import io.balsa.raft.node.Versions;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.ObserverList;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.MergePolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.space.SharedDisk;
import io.balsa.raft.peer.PeerPort;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Configures and starts a [ManagedMember]. Only the [#id] is required, and the defaults are those
/// of a `RaftMember`. An invalid value causes an [IllegalArgumentException]. Not thread-safe.
///
/// @param <R> the result type of a command
public final class ManagedMemberBuilder<R> {
    /// The highest [#priority], and the default.
    public static final int PRIORITY_MAX = ProtocolOptions.PRIORITY_MAX;

    Timing timing = Timing.DEFAULT;
    Limits limits = Limits.DEFAULT;
    NodeLimits nodeLimits = NodeLimits.DEFAULT;
    ProtocolOptions options = ProtocolOptions.DEFAULT;
    SnapshotOptions snapshots = SnapshotOptions.DEFAULT;

    private final StateMachine<R> machine;
    private final List<MemberObserver> observers = new ArrayList<>();
    private @Nullable MemberId id;
    private @Nullable Membership initialMembers;
    private int version;
    private boolean checksContracts;
    private @Nullable DataDirectory directory;
    private @Nullable OwnFiles files;
    private @Nullable LaneRuntime runtime;
    private RandomGenerator random = new SplittableRandom();

    private record OwnFiles(Disk disk, long fileBytes, DiskUser user) {}

    ManagedMemberBuilder(StateMachine<R> machine) {
        this.machine = machine;
    }

    // ---- Identity ----

    /// The id of this member: the one in its directory, and that of its port.
    public ManagedMemberBuilder<R> id(long id) {
        this.id = MemberId.of(id);
        return this;
    }

    /// Bootstraps a group with this membership, unless the member already belongs to one.
    public ManagedMemberBuilder<R> initialMembers(Membership first) {
        initialMembers = first;
        return this;
    }

    /// See [HostBuilder#version].
    public ManagedMemberBuilder<R> version(int version) {
        if (version < 0) {
            throw new IllegalArgumentException("a version must not be negative, got " + version);
        }
        this.version = version;
        return this;
    }

    // ---- What it runs on ----

    /// The directory that holds its data. The member raises its format version before it writes
    /// what older versions of Balsa cannot read, and watches the space on its disk. Only a
    /// simulation does without one.
    public ManagedMemberBuilder<R> directory(DataDirectory directory) {
        this.directory = directory;
        return this;
    }

    /// Files of the state machine that share the disk with the log. The member counts them in its
    /// [io.balsa.raft.spi.DiskSpace], and keeps the reserve file among them.
    ///
    /// @param fileBytes the size of the largest of them
    public ManagedMemberBuilder<R> stateFiles(Disk disk, long fileBytes, DiskUser user) {
        files = new OwnFiles(disk, fileBytes, user);
        return this;
    }

    /// Runs the member on your threads and your clock. Its event loop is a
    /// [LaneRuntime#nonBlockingLane]. By default, that runs on the thread of the port, and every
    /// other lane has its own.
    public ManagedMemberBuilder<R> runtime(LaneRuntime runtime) {
        this.runtime = runtime;
        return this;
    }

    /// The source of its election timeouts, and of numbers that must not repeat after a restart.
    public ManagedMemberBuilder<R> random(RandomGenerator random) {
        this.random = random;
        return this;
    }

    /// Adds an observer, which also sees the log being replayed.
    public ManagedMemberBuilder<R> observer(MemberObserver observer) {
        observers.add(observer);
        return this;
    }

    /// See [HostBuilder#checkContracts].
    public ManagedMemberBuilder<R> checkContracts() {
        checksContracts = true;
        return this;
    }

    // ---- Time and leadership ----

    /// The heartbeat interval, and the range of the election timeouts. Use the same everywhere.
    public ManagedMemberBuilder<R> timing(
            Duration heartbeat, Duration electionMin, Duration electionMax) {
        timing = new Timing(Nanos.of(heartbeat), Nanos.of(electionMin), Nanos.of(electionMax));
        return this;
    }

    /// See [HostBuilder#requestTimeout].
    public ManagedMemberBuilder<R> requestTimeout(Duration timeout) {
        nodeLimits = nodeLimits.withRequestTimeout(timeout);
        return this;
    }

    /// See [HostBuilder#priority].
    public ManagedMemberBuilder<R> priority(int priority) {
        options = options.withPriority(priority);
        return this;
    }

    /// See [HostBuilder#leaseReads].
    public ManagedMemberBuilder<R> leaseReads(double clockDriftMax) {
        options = options.withLeaseReads(clockDriftMax);
        return this;
    }

    /// How long a learner must stay caught up before it is promoted automatically. The default is
    /// 0.
    public ManagedMemberBuilder<R> promotionDelay(Duration delay) {
        options = options.withPromotionDelayNanos(Nanos.of(delay));
        return this;
    }

    // ---- Memory ----

    /// The size of the largest command: at most [PeerPort#commandBytesMax]. The default is 2 MiB.
    public ManagedMemberBuilder<R> commandBytesMax(int bytes) {
        nodeLimits = nodeLimits.withCommandBytesMax(bytes);
        return this;
    }

    /// The most entries in one message to a follower. The default is 4,096.
    public ManagedMemberBuilder<R> messageEntriesMax(int entries) {
        limits = limits.withMessageEntriesMax(entries);
        return this;
    }

    /// What a leader may have in flight to one follower, which buffers as much for a slow disk. The
    /// default is 128 messages and 16 MiB.
    public ManagedMemberBuilder<R> inFlightMax(int messages, long bytes) {
        limits = limits.withInFlight(messages, bytes);
        return this;
    }

    /// The size of the commands that may wait for a quorum, and of those that may wait in received
    /// messages. Further ones are rejected. The default is 64 MiB each.
    public ManagedMemberBuilder<R> pendingBytesMax(long bytes) {
        limits = limits.withUncommittedBytesMax(bytes);
        nodeLimits = nodeLimits.withInboxMessageBytesMax(bytes);
        return this;
    }

    /// The most reads that may wait. The default is 65,536.
    public ManagedMemberBuilder<R> pendingReadsMax(int reads) {
        nodeLimits = nodeLimits.withReadsMax(reads);
        return this;
    }

    /// The size of the cache of recent entries, which spares disk reads. The default is 16 MiB.
    public ManagedMemberBuilder<R> entryCacheBytesMax(long bytes) {
        nodeLimits = nodeLimits.withEntryCacheBytesMax(bytes);
        return this;
    }

    // ---- Snapshots ----

    /// See [HostBuilder#snapshotAfter] and [HostBuilder#snapshotInterval].
    public ManagedMemberBuilder<R> snapshotAfter(long entries, long bytes, Duration interval) {
        var policy = new SnapshotPolicy(entries, bytes, Nanos.of(interval));
        snapshots = new SnapshotOptions(policy, snapshots.merges(), snapshots.transfer());
        return this;
    }

    /// See [HostBuilder#retainLog].
    public ManagedMemberBuilder<R> retainLog(long entries, long bytes) {
        options = options.withRetention(entries, bytes);
        return this;
    }

    /// See [HostBuilder#mergeDeltasAfter].
    public ManagedMemberBuilder<R> mergeDeltasAfter(int deltas, long bytes, Duration baseAge) {
        var merges = new MergePolicy(deltas, bytes, Nanos.of(baseAge));
        snapshots = new SnapshotOptions(snapshots.policy(), merges, snapshots.transfer());
        return this;
    }

    /// See [HostBuilder#transferBytesPerSecondMax].
    public ManagedMemberBuilder<R> transferBytesPerSecondMax(long bytes) {
        snapshots = snapshots.withTransfer(snapshots.transfer().withBytesPerSecondMax(bytes));
        return this;
    }

    /// The size of the pieces of a snapshot, at most 2 MiB, and how long the other member may be
    /// silent before one is repeated. The default is 256 KiB and 1 s.
    public ManagedMemberBuilder<R> transferChunks(int bytes, Duration timeout) {
        snapshots =
                snapshots.withTransfer(
                        snapshots.transfer().withChunkBytes(bytes).withChunkTimeout(timeout));
        return this;
    }

    /// Starts the member, which restores its snapshot and replays its log.
    ///
    /// @param data belongs to the member once this has returned
    /// @throws IOException if the log, the snapshots and the state machine do not fit together, or
    ///   the disk fails
    /// @throws IllegalStateException if the id is missing
    public ManagedMember<R> start(OpenData data, PeerPort port) throws IOException {
        if (id == null) {
            throw new IllegalStateException("the builder needs an id");
        } else if (nodeLimits.commandBytesMax() > port.commandBytesMax()) {
            throw new IllegalArgumentException(
                    "commandBytesMax must be at most that of the port, %d"
                            .formatted(port.commandBytesMax()));
        }
        if (!(port instanceof PeerTransport transport)) {
            throw new IllegalArgumentException("expected a port that Balsa has opened");
        }
        var stores = DataFiles.stores(data);
        var threads = runtime != null ? runtime : threads(id, port);
        var router = new MessageRouter(id, transport);
        var observed = new ObserverList(id, threads::now);
        observers.forEach(observed::add);
        var environment =
                new RaftSetup.Environment(
                        threads,
                        stores.log(),
                        stores.snapshots(),
                        router,
                        random,
                        observed,
                        new StandaloneDriver(disk()));
        try {
            var node = Node.startWithoutReceiving(setup(id, environment));
            return new ManagedMember<>(node, router, observed, stores.snapshots());
        } catch (UncheckedIOException unusable) {
            throw requireNonNull(unusable.getCause());
        }
    }

    private static LaneRuntime threads(MemberId self, PeerPort port) {
        var own = new ThreadRuntime("member-" + self);
        return port instanceof SocketTransport sockets ? sockets.runtime(own) : own;
    }

    private SharedDisk disk() throws IOException {
        if (files != null) {
            var disk = new SharedDisk(files.disk, files.fileBytes);
            disk.register(files.user);
            return disk;
        }
        return directory == null
                ? SharedDisk.unlimited()
                : new SharedDisk(directory.lazyDisk("space"), DataFiles.SEGMENT_BYTES);
    }

    private RaftSetup<R> setup(MemberId self, RaftSetup.Environment environment) {
        var versions =
                new Versions(
                        version,
                        directory == null ? Versions.NONE.directory() : directory::admitCharters);
        var adapted =
                StateMachineAdapter.of(
                        machine, directory == null ? null : directory.subdirectory("machine"));
        var setup =
                new RaftSetup<>(
                        self,
                        GroupId.FIRST,
                        timing,
                        limits,
                        nodeLimits,
                        options,
                        snapshots,
                        initialMembers,
                        versions,
                        environment,
                        adapted);
        return checksContracts ? setup.checked() : setup;
    }
}
