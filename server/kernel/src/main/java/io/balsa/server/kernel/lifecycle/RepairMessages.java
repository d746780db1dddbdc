package io.balsa.server.kernel.lifecycle;

import com.google.protobuf.ByteString;

import io.balsa.raft.data.Inventory;
import io.balsa.raft.data.LogRepair;
import io.balsa.raft.data.Milestone;
import io.balsa.raft.data.PeerData;
import io.balsa.raft.managed.MemberData;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The library's repair of a log, in the requests that members exchange before they start. The
/// source of an entry or a snapshot is the peer address of its member.
final class RepairMessages {
    private RepairMessages() {}

    static List<JoinResponse.Entry> encode(List<Milestone> milestones) {
        return milestones.stream()
                .map(each ->
                        Survey.entry(each.id()).toBuilder()
                                .setLeadership(each.leadership())
                                .build())
                .toList();
    }

    static JoinResponse.Log encode(Inventory inventory, Address self) {
        var log = JoinResponse.Log.newBuilder().setPeerAddress(self.toString());
        for (var span : inventory.spans()) {
            log.addSpansBuilder()
                    .setTerm(span.term())
                    .setFirst(span.first())
                    .setLast(span.last())
                    .setPreviousTerm(span.previousTerm());
        }
        var snapshot = inventory.snapshot();
        if (snapshot != null) {
            log.getSnapshotBuilder()
                    .setLast(Survey.entry(snapshot.last()))
                    .setBytes(snapshot.bytes())
                    .setChecksum(snapshot.checksum())
                    .setMembershipEntry(Survey.entry(snapshot.membershipEntry()))
                    .setMembership(ByteString.copyFrom(snapshot.membership().duplicate()))
                    .setCharter(ByteString.copyFrom(snapshot.charter().duplicate()));
        }
        return log.build();
    }

    /// What a response tells a damaged member.
    static PeerData peer(JoinResponse response) {
        var log = response.getLog();
        var spans =
                log.getSpansList().stream()
                        .map(span ->
                                new Inventory.Span(
                                        span.getTerm(),
                                        span.getFirst(),
                                        span.getLast(),
                                        span.getPreviousTerm()))
                        .toList();
        return new PeerData(
                log.getPeerAddress(),
                response.getLeaderId() > 0 ? MemberId.of(response.getLeaderId()) : null,
                Survey.id(response.getLast()),
                response.getCommitted().getIndex(),
                response.hasLog() ? new Inventory(spans, decode(log.getSnapshot())) : null);
    }

    /// Null if it is absent or invalid.
    private static Inventory.@Nullable Snapshot decode(JoinResponse.Snapshot offered) {
        try {
            return new Inventory.Snapshot(
                    Survey.id(offered.getLast()),
                    offered.getBytes(),
                    offered.getChecksum(),
                    Survey.id(offered.getMembershipEntry()),
                    offered.getMembership().asReadOnlyByteBuffer(),
                    offered.getCharter().asReadOnlyByteBuffer());
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /// @param ticket see [Tickets]
    static Ask ask(LogRepair.Request needed, long cluster, ByteString ticket) {
        var request =
                JoinRequest.newBuilder()
                        .setAction(Action.READ)
                        .setCluster(cluster)
                        .setTicket(ticket);
        switch (needed) {
            case LogRepair.ForSnapshot(_, var position) -> request.setSnapshotPosition(position);
            case LogRepair.ForEntries(_, var first, var lastIndex) ->
                    request.setFirst(Survey.entry(first)).setLastIndex(lastIndex);
        }
        return new Ask(List.of(Address.parse(needed.source())), request.build());
    }

    /// Responds to another member's [#ask].
    static JoinResponse serve(JoinRequest request, MemberData own) throws IOException {
        var response = JoinResponse.newBuilder();
        if (request.hasSnapshotPosition()) {
            var content = own.lendSnapshot(request.getSnapshotPosition());
            response.addPayloadsBuilder().setContent(ByteString.copyFrom(content));
            return response.build();
        }
        var first = Survey.id(request.getFirst());
        for (var entry : own.lendEntries(first, request.getLastIndex())) {
            response.addPayloadsBuilder()
                    .setKind(entry.kind().name())
                    .setContent(ByteString.copyFrom(entry.payload()));
        }
        return response.build();
    }

    /// Passes the response to an [#ask] on to the repair.
    static LogRepair accept(Survey survey, LogRepair.Request needed, LogRepair repair)
            throws IOException {
        if (survey.responses().isEmpty() || survey.responses().getFirst().getPayloadsCount() == 0) {
            throw new IOException(survey.describeProblems());
        }
        var payloads = survey.responses().getFirst().getPayloadsList();
        return switch (needed) {
            case LogRepair.ForSnapshot _ ->
                    repair.acceptSnapshot(payloads.getFirst().getContent().asReadOnlyByteBuffer());
            case LogRepair.ForEntries(_, var first, _) ->
                    repair.acceptEntries(entries(first, payloads));
        };
    }

    private static List<Entry> entries(EntryId first, List<JoinResponse.Payload> payloads)
            throws IOException {
        var entries = new ArrayList<Entry>();
        try {
            for (var payload : payloads) {
                var id = new EntryId(first.term(), first.index() + entries.size());
                entries.add(
                        new Entry(
                                id,
                                Entry.Kind.valueOf(payload.getKind()),
                                payload.getContent().asReadOnlyByteBuffer()));
            }
        } catch (IllegalArgumentException invalid) {
            throw new IOException(
                    "another member has sent invalid data: " + invalid.getMessage(), invalid);
        }
        return entries;
    }
}
