package io.balsa.raft.net.message;

import static io.balsa.raft.net.message.MessageDecoder.entryId;
import static io.balsa.raft.net.message.MessageDecoder.nonNegative;
import static io.balsa.raft.net.message.MessageEncoder.wire;
import static io.balsa.raft.net.protocol.MalformedFrame.require;

import com.google.protobuf.ByteString;

import io.balsa.raft.data.Inventory;
import io.balsa.raft.data.Inventory.Span;
import io.balsa.raft.log.repair.LentSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.RepairMessage;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.transport.v1.Wire;

import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes a [RepairMessage]. Its content is inside the envelope, so that Balsa 0.1.0
/// can skip it.
final class RepairCodec {
    private RepairCodec() {}

    static Wire.Repair.Builder encode(RepairMessage message) {
        var repair = Wire.Repair.newBuilder();
        return switch (message) {
            case RepairMessage.ReportRequest unused ->
                    repair.setReportRequest(Wire.Repair.ReportRequest.getDefaultInstance());
            case RepairMessage.Report report -> repair.setReport(encode(report));
            case RepairMessage.EntriesRequest(var first, var lastIndex) ->
                    repair.setEntriesRequest(
                            Wire.Repair.Span.newBuilder()
                                    .setFirst(wire(first))
                                    .setLastIndex(lastIndex));
            case RepairMessage.Entries(var entries) -> repair.setEntries(encode(entries));
            case RepairMessage.SnapshotBytesRequest(var position) ->
                    repair.setSnapshotBytesRequest(position);
            case RepairMessage.SnapshotBytes(var position, var content) ->
                    repair.setSnapshotBytes(
                            Wire.Repair.SnapshotBytes.newBuilder()
                                    .setPosition(position)
                                    .setContent(ByteString.copyFrom(content.duplicate())));
        };
    }

    private static Wire.Repair.Report.Builder encode(RepairMessage.Report report) {
        var encoded =
                Wire.Repair.Report.newBuilder()
                        .setLeader(report.leader() == null ? 0 : report.leader().value())
                        .setLast(wire(report.last()))
                        .setCommit(report.commitIndex());
        var inventory = report.inventory();
        if (inventory != null) {
            var intact = encoded.getInventoryBuilder();
            for (var span : inventory.spans()) {
                intact.addSpansBuilder()
                        .setFirst(wire(new EntryId(span.term(), span.first())))
                        .setLastIndex(span.last())
                        .setPreviousTerm(span.previousTerm());
            }
            var snapshot = inventory.snapshot();
            if (snapshot != null) {
                intact.setSnapshot(
                        wire(LentSnapshots.id(snapshot), LentSnapshots.metadata(snapshot)));
            }
        }
        return encoded;
    }

    private static Wire.Repair.Entries.Builder encode(List<Entry> entries) {
        var encoded = Wire.Repair.Entries.newBuilder().setFirst(wire(entries.getFirst().id()));
        for (var entry : entries) {
            encoded.addKinds(entry.kind().name()).addPayloads(ByteString.copyFrom(entry.payload()));
        }
        return encoded;
    }

    static RepairMessage decode(Wire.Repair repair) throws MalformedFrame {
        return switch (repair.getKindCase()) {
            case REPORT_REQUEST -> new RepairMessage.ReportRequest();
            case REPORT -> decode(repair.getReport());
            case ENTRIES_REQUEST -> {
                var span = decode(repair.getEntriesRequest());
                yield new RepairMessage.EntriesRequest(
                        new EntryId(span.term(), span.first()), span.last());
            }
            case ENTRIES -> decode(repair.getEntries());
            case SNAPSHOT_BYTES_REQUEST ->
                    new RepairMessage.SnapshotBytesRequest(
                            nonNegative(repair.getSnapshotBytesRequest(), "position"));
            case SNAPSHOT_BYTES ->
                    new RepairMessage.SnapshotBytes(
                            nonNegative(repair.getSnapshotBytes().getPosition(), "position"),
                            repair.getSnapshotBytes().getContent().asReadOnlyByteBuffer());
            case KIND_NOT_SET -> throw new MalformedFrame("unknown kind of repair message");
        };
    }

    private static RepairMessage decode(Wire.Repair.Report report) throws MalformedFrame {
        return new RepairMessage.Report(
                report.getLeader() == 0 ? null : MemberId.of(report.getLeader()),
                entryId(report.getLast()),
                nonNegative(report.getCommit(), "commit"),
                report.hasInventory() ? decode(report.getInventory()) : null);
    }

    private static Inventory decode(Wire.Repair.Inventory inventory) throws MalformedFrame {
        require(inventory.getSpansCount() <= Inventory.SPANS_MAX, "an inventory has few spans");
        var spans = new ArrayList<Span>();
        for (var span : inventory.getSpansList()) {
            spans.add(decode(span));
        }
        var snapshot = inventory.getSnapshot();
        return new Inventory(
                spans,
                inventory.hasSnapshot()
                        ? LentSnapshots.describe(
                                MessageDecoder.snapshotId(snapshot.getId()),
                                MessageDecoder.metadata(snapshot))
                        : null);
    }

    private static Span decode(Wire.Repair.Span span) throws MalformedFrame {
        var first = entryId(span.getFirst());
        require(first.index() > 0 && span.getLastIndex() >= first.index(), "a span has entries");
        return new Span(
                first.term(),
                first.index(),
                span.getLastIndex(),
                nonNegative(span.getPreviousTerm(), "term"));
    }

    private static RepairMessage decode(Wire.Repair.Entries encoded) throws MalformedFrame {
        require(encoded.getKindsCount() == encoded.getPayloadsCount(), "each entry has a kind");
        var first = entryId(encoded.getFirst());
        var entries = new ArrayList<Entry>();
        for (var at = 0; at < encoded.getKindsCount(); at++) {
            entries.add(
                    new Entry(
                            new EntryId(first.term(), first.index() + at),
                            Entry.Kind.valueOf(encoded.getKinds(at)),
                            encoded.getPayloads(at).asReadOnlyByteBuffer()));
        }
        return new RepairMessage.Entries(entries);
    }
}
