package io.balsa.raft;

import io.balsa.base.thread.ExecutorRuntime;
import io.balsa.base.thread.OpenResources;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.host.MemberAddresses;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.recovery.MemberRecovery;
import io.balsa.raft.node.snapshot.SnapshotArchive;
import io.balsa.raft.node.space.SharedDisk;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;

/// Configures and starts a member.
///
/// Required: [#id]; [#dataDirectory] or [#inMemory]; and an address, from [#initialMembers] or
/// [#listen], or a [#transport].
///
/// @param <R> the result type of a command
public final class RaftMemberBuilder<R> extends HostBuilder<RaftMemberBuilder<R>> {
    private final StateMachine<R> machine;
    private MemberAddresses initialMembers = MemberAddresses.NONE;
    private MemberAddresses contacts = MemberAddresses.NONE;
    private @Nullable Path initialSnapshot;
    private @Nullable LogStore log;
    private @Nullable ScheduledExecutorService executor;
    private boolean isInMemory;

    RaftMemberBuilder(StateMachine<R> machine) {
        super(ProtocolOptions.DEFAULT, SnapshotPolicy.DEFAULT);
        this.machine = machine;
    }

    @Override
    RaftMemberBuilder<R> self() {
        return this;
    }

    /// The initial members of the group, including this one, as `1=host:port,2=host:port`. Use the
    /// same value on all of them, at every start. Once the group exists, the membership in its log
    /// takes precedence.
    public RaftMemberBuilder<R> initialMembers(String members) {
        initialMembers = MemberAddresses.parse(members);
        return this;
    }

    /// The first state of a new group: a snapshot of another one ([Trigger#exportSnapshot]). Give
    /// the same file to all [#initialMembers], and the cluster a new name. Ignored if the member
    /// already has data.
    public RaftMemberBuilder<R> initialSnapshot(Path archive) {
        initialSnapshot = archive;
        return this;
    }

    /// Existing members that a new member contacts until it has the log, as
    /// `1=host:port,2=host:port`. Also used when all members of a group have moved: they then find
    /// each other at these addresses, until [GroupMembership#move] has updated the log.
    public RaftMemberBuilder<R> contacts(String members) {
        contacts = MemberAddresses.parse(members);
        return this;
    }

    /// Uses your own log. It is closed with the member.
    public RaftMemberBuilder<R> log(LogStore log) {
        this.log = log;
        return this;
    }

    /// Keeps the log and the snapshots in memory, for tests. A member that restarts has lost its
    /// data.
    public RaftMemberBuilder<R> inMemory() {
        isInMemory = true;
        return this;
    }

    /// Runs the member on your threads. A single one gives the lowest latency [#inMemory]. But a
    /// disk, a state machine or a listener that blocks then delays heartbeats, and one that is
    /// interrupted from outside may close the log.
    ///
    /// @param executor must run until the member is closed
    public RaftMemberBuilder<R> executor(ScheduledExecutorService executor) {
        this.executor = executor;
        return this;
    }

    /// Opens all resources and starts the member. It is listening when this returns, but may not
    /// know a leader yet. If its data is damaged, requests wait until that is repaired.
    ///
    /// @throws IOException if the data directory or the port cannot be used; the message says why.
    ///   Nothing stays open, and an empty directory stays unclaimed
    /// @throws IllegalStateException if a required setting is missing
    public RaftMember<R> start() throws IOException {
        return opened(this::start);
    }

    private RaftMember<R> start(OpenResources resources) throws IOException {
        // These belong to the member once it runs.
        try (var untilStarted = new OpenResources()) {
            var member = start(requireId(), resources, untilStarted);
            untilStarted.releaseAll();
            return member;
        }
    }

    private RaftMember<R> start(MemberId self, OpenResources resources, OpenResources untilStarted)
            throws IOException {
        var settings = groupSettings();
        var directory =
                isInMemory && !hasDataDirectory()
                        ? null
                        : resources.add(openDirectory(GroupId.FIRST.value()));
        if (directory != null) {
            untilStarted.add(directory.claim());
        }
        if (log != null) {
            untilStarted.add(log);
        }
        var adapted =
                StateMachineAdapter.of(
                        machine, directory == null ? null : directory.subdirectory("machine"));
        var threads =
                executor == null
                        ? new ThreadRuntime("member-" + self)
                        : new ExecutorRuntime(executor);
        var known = contacts.or(initialMembers);
        var network = openNetwork(known, threads, resources);
        var files = isInMemory ? null : directory;
        var space =
                files == null
                        ? SharedDisk.unlimited()
                        : new SharedDisk(files.lazyDisk("space"), SegmentedLog.SEGMENT_BYTES);
        var first = initialMembers.addresses().isEmpty() ? null : initialMembers.voters();
        var archive = initialSnapshot;

        MemberRecovery.Starter<R> starter =
                (store, snapshots, transport) -> {
                    if (archive != null
                            && snapshots.latest() == null
                            && store.recovery().log().lastIndex() == 0) {
                        SnapshotArchive.read(
                                archive,
                                require(first, "initialMembers for its initialSnapshot"),
                                snapshots,
                                adapted.files());
                    }
                    var environment =
                            new RaftSetup.Environment(
                                    network.runtime(),
                                    store,
                                    snapshots,
                                    transport,
                                    new SplittableRandom(),
                                    Observer.NONE);
                    var setup = settings.setup(self, GroupId.FIRST, first, environment, adapted);
                    return Node.start(customize(setup.withDisk(space), directory));
                };

        if (files == null || log != null) {
            var snapshots =
                    untilStarted.add(
                            files == null
                                    ? DiskSnapshots.inMemory()
                                    : DiskSnapshots.open(files.disk("snapshots")));
            var node =
                    starter.start(
                            log == null ? new MemoryLog() : log, snapshots, network.transport());
            node.closeAfterwards(resources);
            return node;
        }
        return MemberRecovery.start(
                new MemberRecovery.Setup<>(
                        self,
                        known.addresses().keySet(),
                        settings.timing(),
                        settings.nodeLimits(),
                        new SegmentFiles(files.disk("log"), SegmentedLog.SEGMENT_BYTES),
                        files.disk("snapshots"),
                        files.disk("recovery"),
                        adapted.files() == null,
                        space,
                        network.runtime(),
                        network.transport(),
                        resources,
                        starter));
    }
}
