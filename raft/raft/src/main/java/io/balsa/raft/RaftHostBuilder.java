package io.balsa.raft;

import io.balsa.base.Disk;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.host.HostSetup;
import io.balsa.raft.host.HostSetup.HostDisk;
import io.balsa.raft.host.HostSetup.HostOptions;
import io.balsa.raft.host.MemberAddresses;
import io.balsa.raft.host.ReplicaIds;
import io.balsa.raft.host.RunningHost;
import io.balsa.raft.host.SharedThreads;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;

/// Configures and opens a host. Required: [#id], [#hosts] and [#dataDirectory].
///
/// @param <R> the result type of a command
public final class RaftHostBuilder<R> extends HostBuilder<RaftHostBuilder<R>> {
    /// Marks a data directory as a host's, so that a single member rejects it, and vice versa.
    private static final long ALL_GROUPS = 0;

    private final StateMachines<R> machines;
    private MemberAddresses hosts = MemberAddresses.NONE;
    private long memoryBytesMax = HostOptions.DEFAULT.memoryBytesMax();
    private long logBytesMax = HostOptions.DEFAULT.logBytesMax();
    private int groupsMax = HostOptions.DEFAULT.groupsMax();
    private boolean balancesLeaders = true;
    private int applyThreads = Math.max(2, Runtime.getRuntime().availableProcessors());

    /// Each entry in the log costs heap, in every group, so groups keep fewer than a single member
    /// does.
    RaftHostBuilder(StateMachines<R> machines) {
        super(
                ProtocolOptions.DEFAULT.withRetention(1_000, 4 << 20),
                SnapshotPolicy.everyEntries(10_000).withBytesMax(32 << 20));
        this.machines = machines;
    }

    @Override
    RaftHostBuilder<R> self() {
        return this;
    }

    /// The addresses of this host and of the others that it should connect to, as
    /// `1=host:port,2=host:port`. They take precedence over the addresses in memberships.
    public RaftHostBuilder<R> hosts(String hosts) {
        this.hosts = MemberAddresses.parse(hosts);
        return this;
    }

    /// The heap for the commands, messages and logs of all groups, without their state machines.
    /// Above it, groups that hold more than an equal share reject proposals and drop messages. The
    /// logs may take half of it, at 48 bytes for each entry. The default is a quarter of the heap,
    /// and at most 256 MiB.
    public RaftHostBuilder<R> memoryBytesMax(long bytes) {
        memoryBytesMax = bytes;
        return this;
    }

    /// The size of the entries in the logs of all groups; the files take up to twice as much. Above
    /// half of it, groups that hold more than an equal share take a snapshot early. Above all of
    /// it, they reject proposals. The default is 4 GiB.
    public RaftHostBuilder<R> logBytesMax(long bytes) {
        logBytesMax = bytes;
        return this;
    }

    /// The maximum number of replicas. The default is 100,000.
    public RaftHostBuilder<R> groupsMax(int count) {
        groupsMax = count;
        return this;
    }

    /// Whether the host transfers leadership to hosts that have a higher [#priority], or the same
    /// and fewer leaders. By default, it does.
    public RaftHostBuilder<R> balanceLeaders(boolean isOn) {
        balancesLeaders = isOn;
        return this;
    }

    /// The number of threads that run state machines. The default is the number of CPUs, and at
    /// least 2. A call that takes longer than 100 ms gets a thread of its own.
    public RaftHostBuilder<R> applyThreads(int count) {
        if (count <= 0) {
            throw new IllegalArgumentException("a host needs at least one apply thread");
        }
        applyThreads = count;
        return this;
    }

    /// Opens all resources and starts the replicas in the data directory. One that cannot start is
    /// logged, and shown in [HostStatus#failures]. If state machines take more than 5 s to open,
    /// their replicas start after this has returned.
    ///
    /// @throws IOException if the data directory or the port cannot be used; the message says why
    /// @throws IllegalStateException if a required setting is missing
    public RaftHost<R> open() throws IOException {
        return opened(resources -> open(ReplicaIds.checkHost(requireId()), resources));
    }

    private RaftHost<R> open(MemberId self, OpenResources resources) throws IOException {
        var address = require(hosts.addresses().get(self), "its own address among the hosts");
        var options =
                new HostOptions(
                        memoryBytesMax,
                        logBytesMax,
                        groupsMax,
                        HostOptions.DEFAULT.electionsMax(),
                        balancesLeaders);
        var settings = groupSettings();
        var directory = resources.add(openDirectory(ALL_GROUPS));
        var threads = resources.add(new SharedThreads("host-" + self, applyThreads));
        var network = openNetwork(hosts, threads, resources);
        if (network.transport() instanceof SocketTransport sockets) {
            sockets.advertise(address);
        }
        var environment =
                new HostSetup.Environment(
                        network.runtime(),
                        new Directories(directory),
                        segmentBytes(),
                        network.transport(),
                        new SplittableRandom(),
                        resources);
        return RunningHost.open(
                new HostSetup<>(
                        self,
                        hosts.texts(),
                        options,
                        settings,
                        environment,
                        machines,
                        setup -> customize(setup, directory)));
    }

    /// The log's files include a reserve and a spare segment, which must not exceed a small budget.
    private int segmentBytes() {
        return Math.clamp(Long.highestOneBit(logBytesMax / 16), 64 << 10, SharedLog.SEGMENT_BYTES);
    }

    private record Directories(DataDirectory root) implements HostDisk {
        @Override
        public Disk directory(String name) throws IOException {
            return root.lazyDisk(name);
        }

        @Override
        public Path path(String name) {
            return root.path().resolve(name);
        }

        @Override
        public void delete(String name) throws IOException {
            root.deleteDisk(name);
        }
    }
}
