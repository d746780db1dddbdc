package io.balsa.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.LaneRuntime;
import io.balsa.base.disk.FileDisk;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// The disk of a member that does not run. A test writes what the member finds at its start.
public final class MemberDisk {
    private static final int SEGMENT_BYTES = 1 << 16;

    private static final Timing TIMING = new Timing(50_000_000, 1_000_000_000, 2_000_000_000);
    private static final ProtocolOptions OPTIONS =
            new ProtocolOptions(
                    100, ProtocolOptions.NO_LEASE, new ProtocolOptions.Retention(0, 0), 0);

    private final Path directory;

    public MemberDisk(Path directory) {
        this.directory = directory;
    }

    public SegmentedLog openLog() throws IOException {
        return SegmentedLog.open(FileDisk.open(directory.resolve("log")), SEGMENT_BYTES);
    }

    public DiskSnapshots openSnapshots() throws IOException {
        return DiskSnapshots.open(FileDisk.open(directory.resolve("snapshots")));
    }

    /// Writes a log with these entries.
    public MemberDisk log(Ballot ballot, Entry... entries) throws IOException {
        return write(new LogWrite(ballot, 0, List.of(entries)));
    }

    /// Writes a log with these entries that begins after `base`.
    public MemberDisk logBehind(EntryId base, Ballot ballot, Entry... entries) throws IOException {
        return write(new LogWrite(ballot, base, base.index(), List.of(entries)));
    }

    private MemberDisk write(LogWrite write) throws IOException {
        try (var log = openLog()) {
            log.write(write);
        }
        return this;
    }

    /// Writes a snapshot of the state of `machine`.
    public MemberDisk snapshot(SnapshotMetadata metadata, DurableStateMachine machine)
            throws IOException {
        try (var snapshots = openSnapshots();
                var view = machine.view();
                var draft = snapshots.begin(metadata)) {
            view.writeTo(draft.stream());
            draft.finish();
        }
        return this;
    }

    /// Starts member 1 on this disk. It drops all entries that a snapshot covers.
    public Node<Integer> start(LaneRuntime runtime, StateMachine<Integer> machine)
            throws IOException {
        return start(runtime, machine, SnapshotPolicy.MANUAL);
    }

    /// The same, for a member that takes snapshots automatically.
    Node<Integer> start(LaneRuntime runtime, StateMachine<Integer> machine, SnapshotPolicy policy)
            throws IOException {
        var member = MemberId.of(1);
        var log = openLog();
        var snapshots = openSnapshots();
        var environment =
                new RaftSetup.Environment(
                        runtime,
                        log,
                        snapshots,
                        new InProcessTransport().of(member),
                        new SplittableRandom(1),
                        Observer.NONE);
        try {
            return Node.start(
                    RaftSetup.of(member, TIMING, null, environment, machine)
                            .withOptions(OPTIONS)
                            .withSnapshots(SnapshotOptions.of(policy))
                            .checked());
        } catch (RuntimeException rejected) {
            log.close();
            snapshots.close();
            throw rejected;
        }
    }

    /// Commands after `previous` with these terms. Each contains its index.
    public static Entry[] commands(EntryId previous, long... terms) {
        var entries = new ArrayList<Entry>();
        for (var term : terms) {
            entries.add(command(new EntryId(term, previous.index() + entries.size() + 1)));
        }
        return entries.toArray(Entry[]::new);
    }

    public static Entry command(EntryId id) {
        return new Entry(id, Entry.Kind.COMMAND, UTF_8.encode("word-" + id.index()));
    }

    public static Entry entry(MembershipEntry membership) {
        var payload = MembershipFormat.encode(membership.membership());
        return new Entry(membership.id(), Entry.Kind.MEMBERSHIP, payload);
    }
}
