package io.balsa.raft.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.StateDigest;
import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Readiness;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.Inventory;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.repair.LentSnapshots;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.RepairMessage;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Example messages: at least one of every kind, with unusual values.
public final class ExampleMessages {
    private ExampleMessages() {}

    public static PeerMessage heartbeat(long stamp) {
        return protocol(new Message.Heartbeat(3, 7, stamp));
    }

    public static PeerMessage appended(long stamp) {
        return protocol(new Message.Appended(3, 7, stamp));
    }

    private static PeerMessage protocol(Message message) {
        return new PeerMessage.Protocol(message, List.of());
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    /// `count` entries of one term with payloads of `payloadBytes`, after 1/1.
    public static PeerMessage entries(int count, int payloadBytes) {
        var entries = new ArrayList<Entry>();
        for (int i = 0; i < count; i++) {
            var payload = ByteBuffer.allocate(payloadBytes);
            if (payloadBytes >= Integer.BYTES) {
                payload.putInt(0, i);
            }
            entries.add(new Entry(new EntryId(1, 2 + i), Entry.Kind.COMMAND, payload));
        }
        var slice =
                new LogSlice(new EntryId(1, 1), List.of(new EntryId(1, 2)), 1 + count, List.of());
        return new PeerMessage.Protocol(new Message.AppendEntries(1, slice, 0, 5), entries);
    }

    /// Two terms, every kind of entry, an empty payload, and a buffer that does not start at 0.
    public static PeerMessage mixedEntries() {
        var addresses = new TreeMap<MemberId, String>();
        addresses.put(MemberId.of(1), "one:2380");
        addresses.put(MemberId.of(2), "two:2380");
        var membership = Membership.ofVoters(addresses);
        var shifted = bytes("..shifted..").position(2).limit(9);
        var entries =
                List.of(
                        new Entry(new EntryId(2, 11), Entry.Kind.COMMAND, bytes("first")),
                        new Entry(
                                new EntryId(2, 12),
                                Entry.Kind.MEMBERSHIP,
                                MembershipFormat.encode(membership)),
                        Entry.blank(new EntryId(4, 13)),
                        new Entry(new EntryId(4, 14), Entry.Kind.COMMAND, bytes("")),
                        new Entry(new EntryId(4, 15), Entry.Kind.COMMAND, shifted));
        var slice =
                new LogSlice(
                        new EntryId(2, 10),
                        List.of(new EntryId(2, 11), new EntryId(4, 13)),
                        15,
                        List.of(new MembershipEntry(new EntryId(2, 12), membership)));
        return new PeerMessage.Protocol(new Message.AppendEntries(4, slice, 9, -3), entries);
    }

    /// One message of every kind.
    public static List<PeerMessage> all() {
        return Stream.of(ofTheProtocol(), ofTheShell(), ofFiles(), ChangeExamples.all())
                .flatMap(List::stream)
                .toList();
    }

    private static List<PeerMessage> ofTheProtocol() {
        var last = new EntryId(5, 70);
        return List.of(
                protocol(new Message.RequestPreVote(6, last)),
                protocol(new Message.PreVote(6, true, true, last)),
                protocol(new Message.RequestVote(6, EntryId.NONE, true, 77)),
                protocol(new Message.Vote(6, false, true, last, 77)),
                mixedEntries(),
                protocol(new Message.AppendEntries(6, LogSlice.empty(last), 60, 8)),
                protocol(new Message.Appended(6, 70, -9, -8)),
                protocol(new Message.Conflict(6, 69, last, Long.MIN_VALUE)),
                protocol(new Message.Conflict(6, 69, last, 8, true)),
                protocol(new Message.Buffered(6, 70, 11)),
                protocol(new Message.Heartbeat(6, 70, Long.MAX_VALUE, true)),
                protocol(new Message.HeartbeatResponse(6, 70, 11, 12)),
                protocol(new Message.HeartbeatResponse(6, 70, 11, 12, DiskState.FULL)),
                protocol(new Message.HeartbeatResponse(6, 70, 11, 12, DiskState.STALLED)),
                protocol(
                        new Message.HeartbeatResponse(
                                6, 70, 11, 12, DiskState.WRITABLE, new Readiness(0, false, true))),
                protocol(new Message.Appended(6, 70, 11, 12, new Readiness(30, true, false))),
                protocol(new Message.Appended(6, 70, 11, 12, new Readiness(30, true, true, 0))),
                protocol(new Message.Appended(6, 70, 11, 12, new Readiness(30, true, true, 900))),
                protocol(new Message.CommitNotice(6, 70)),
                protocol(new Message.RequestReadIndex(6, 12, true, false)),
                protocol(new Message.RequestReadIndex(6, 12, false, true)),
                protocol(new Message.ReadIndex(6, 12, 70)),
                protocol(new Message.TimeoutNow(6)),
                protocol(new Message.Removed(6, 70)),
                protocol(new Message.Isolate(6)),
                protocol(new Message.Isolated(6, last)),
                protocol(new Message.Readmit(6)),
                protocol(new Message.Proven(6, -8)));
    }

    private static List<PeerMessage> ofTheShell() {
        return List.of(
                new PeerMessage.Proposal(13, 6, List.of(bytes("a"), bytes(""), bytes("bc"))),
                new PeerMessage.ProposalAccepted(13, new EntryId(6, 71)),
                new PeerMessage.ProposalRejected(13, new Rejection.NotLeader(null)),
                new PeerMessage.ProposalRejected(13, new Rejection.NotLeader(MemberId.of(2))),
                new PeerMessage.ProposalRejected(13, new Rejection.TooManyUncommitted(65_536)),
                new PeerMessage.ProposalRejected(
                        13, new Rejection.TooManyUncommittedBytes(1L << 40)),
                new PeerMessage.ProposalRejected(13, new Rejection.TooManyUnapplied(1 << 26)),
                new PeerMessage.ProposalRejected(13, new Rejection.TooManyReads(1_024)),
                new PeerMessage.ProposalRejected(13, new Rejection.Transferring(MemberId.of(3))),
                new PeerMessage.ProposalRejected(14, new Rejection.DiskFull()),
                new PeerMessage.ProposalRejected(14, new Rejection.DiskStalled()),
                new PeerMessage.AppliedDigest(1_025, 2_048, -7, new StateDigest(1, -8), false),
                new PeerMessage.AppliedDigest(8, 7, 0, StateDigest.NONE, true),
                new PeerMessage.Application(ByteBuffer.wrap(new byte[] {1, -2, 3})),
                new PeerMessage.Quiesce(6, 1L << 40),
                new PeerMessage.Wake(),
                new PeerMessage.Repair(new RepairMessage.ReportRequest()),
                new PeerMessage.Repair(
                        new RepairMessage.Report(MemberId.of(2), new EntryId(5, 70), 60, null)),
                new PeerMessage.Repair(
                        new RepairMessage.Report(null, EntryId.NONE, 0, inventory())),
                new PeerMessage.Repair(new RepairMessage.EntriesRequest(new EntryId(5, 70), 80)),
                new PeerMessage.Repair(
                        new RepairMessage.Entries(List.of(Entry.blank(new EntryId(5, 70), -3)))),
                new PeerMessage.Repair(new RepairMessage.SnapshotBytesRequest(0)),
                new PeerMessage.Repair(new RepairMessage.SnapshotBytes(1L << 40, bytes("its end"))),
                new PeerMessage.VersionCheck(false),
                new PeerMessage.VersionCheck(true),
                new PeerMessage.Resign(),
                new PeerMessage.Echo(-7, true, true),
                new PeerMessage.Routed(
                        new GroupId(1L << 40),
                        MemberId.of(1_000_002),
                        MemberId.of(3),
                        new PeerMessage.Labelled(
                                new PeerMessage.Label(-9, 2, 5), offer(snapshot(), null)),
                        -7));
    }

    private static List<PeerMessage> ofFiles() {
        var block = new PeerMessage.BlockRequest("a file", 1L << 40, 100, false);
        return List.of(
                new PeerMessage.SnapshotRequest(6),
                new PeerMessage.SnapshotProbe(6),
                offer(snapshot(), new StateFiles.File("/manifest-cafebabe", 300)),
                offer(new SnapshotId(65, new EntryId(5, 70), 100, -1), null),
                new PeerMessage.SnapshotAck(6, 0, null, 0, true),
                new PeerMessage.SnapshotAck(6, 1L << 39, snapshot(), 1L << 40, false),
                block,
                new PeerMessage.BlockRequest("ü", 0, 1 << 20, true),
                new PeerMessage.Block(block, bytes("its end")),
                new PeerMessage.Block(block, bytes("")),
                new PeerMessage.Block(block, null));
    }

    private static Inventory inventory() {
        var metadata = offer(snapshot(), null).metadata();
        return new Inventory(
                List.of(new Inventory.Span(5, 71, 80, 4)),
                LentSnapshots.describe(snapshot(), metadata));
    }

    private static SnapshotId snapshot() {
        return new SnapshotId(new EntryId(5, 70), 1L << 40, 0xdeadbeef);
    }

    private static PeerMessage.SnapshotOffer offer(
            SnapshotId id, StateFiles.@Nullable File manifest) {
        var addresses = new TreeMap<MemberId, String>();
        addresses.put(MemberId.of(1), "one:2380");
        var membership = new MembershipEntry(new EntryId(4, 66), Membership.ofVoters(addresses));
        var charter = manifest == null ? Charter.NONE : new Charter(-9, 2);
        var metadata = new SnapshotMetadata(new EntryId(5, 70), membership, charter);
        return new PeerMessage.SnapshotOffer(6, id, metadata, manifest, 1 << 18);
    }
}
