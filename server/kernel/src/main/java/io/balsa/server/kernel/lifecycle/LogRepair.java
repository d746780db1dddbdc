package io.balsa.server.kernel.lifecycle;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;

import io.balsa.base.disk.Disk;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.repair.LogRemains;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.segment.LogRewrite;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.Entry;
import io.balsa.server.kernel.lifecycle.Rules.Decision.Ask;
import io.balsa.server.kernel.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Both sides of a [LogPlan]: shows and serves what is intact of this member's log and snapshot,
/// and restores them. Blocks on the disk. Not thread-safe.
///
/// The snapshot comes first, and then the log. A crash leaves the member damaged, with all that it
/// had, and it makes a new plan.
final class LogRepair {
    static final int SPANS_MAX = 1_000;

    private static final int BATCH_BYTES = 1 << 20;

    private final SegmentFiles files;
    private final Disk snapshots;
    private final Address self;
    private @Nullable LogRemains remains;
    private EntryId scannedAt = EntryId.NONE;

    /// Null unless a repair is in progress.
    private @Nullable Run run;

    LogRepair(SegmentFiles files, Disk snapshots, Address self) {
        this.files = files;
        this.snapshots = snapshots;
        this.self = self;
    }

    boolean hasBallot() throws IOException {
        return LogRewrite.hasBallot(files.disk());
    }

    /// What a member that is not running has. Verifies its snapshot.
    JoinResponse.Log describeDamaged() throws IOException {
        remains = null;
        try (var store =
                MemberStores.hasIntactSnapshot(snapshots)
                        ? DiskSnapshots.open(snapshots)
                        : DiskSnapshots.inMemory()) {
            return describe(EntryId.NONE, store);
        }
    }

    /// @param last the end of the log, which is scanned again once that has changed
    JoinResponse.Log describe(EntryId last, SnapshotStore store) throws IOException {
        if (remains == null || !last.equals(scannedAt)) {
            remains = LogRemains.scan(files.disk());
            scannedAt = last;
        }
        var log = JoinResponse.Log.newBuilder().setPeerAddress(self.toString());
        var spans = remains.spans();
        for (var span : spans.subList(Math.max(0, spans.size() - SPANS_MAX), spans.size())) {
            log.addSpansBuilder()
                    .setTerm(span.term())
                    .setFirst(span.first())
                    .setLast(span.last())
                    .setPreviousTerm(span.previousTerm());
        }
        try (var latest = store.open()) {
            if (latest != null) {
                var membership = latest.metadata().membership();
                log.getSnapshotBuilder()
                        .setLast(Survey.entry(latest.id().last()))
                        .setBytes(latest.id().bytes())
                        .setChecksum(latest.id().checksum())
                        .setMembershipEntry(Survey.entry(membership.id()))
                        .setMembership(
                                ByteString.copyFrom(
                                        MembershipFormat.encode(membership.membership())));
            }
        }
        return log.build();
    }

    /// @param store null unless the member is running
    JoinResponse serve(JoinRequest request, @Nullable SnapshotStore store) throws IOException {
        var response = JoinResponse.newBuilder();
        if (!request.hasSnapshotPosition()) {
            for (var entry : read(Survey.id(request.getFirst()), request.getLastIndex())) {
                response.addPayloadsBuilder()
                        .setKind(entry.kind().name())
                        .setContent(ByteString.copyFrom(entry.payload()));
            }
            return response.build();
        } else if (run != null && run.store != null) {
            throw new IOException("its snapshot is being replaced");
        }
        try (var own = store == null ? DiskSnapshots.open(snapshots) : null;
                var latest = (own != null ? own : requireNonNull(store)).open()) {
            if (latest == null) {
                throw new IOException("it has no snapshot");
            }
            var content = ByteBuffer.allocate((int) Math.min(BATCH_BYTES, latest.id().bytes()));
            latest.read(request.getSnapshotPosition(), content);
            response.addPayloadsBuilder().setContent(ByteString.copyFrom(content.flip()));
            return response.build();
        }
    }

    private List<Entry> read(EntryId first, long lastIndex) throws IOException {
        var scanned = remains != null ? remains : LogRemains.scan(files.disk());
        remains = null; // If the read fails, the log may have been purged since the scan.
        var entries = scanned.read(first, lastIndex, BATCH_BYTES);
        remains = scanned;
        return entries;
    }

    /// Returns the first request to another member; null if the repair needs none, and is complete.
    /// The log and the snapshots must be closed.
    @Nullable Ask begin(LogPlan plan, long cluster) throws IOException {
        var begun = new Run(plan, cluster);
        run = begun;
        var lender = plan.lender();
        if (lender != null) {
            begun.receive(lender.getSnapshot());
        }
        return begun.advance();
    }

    /// Takes the response to the last request, and returns the next one, like [#begin].
    @Nullable Ask accept(Survey survey) throws IOException {
        if (survey.responses().isEmpty() || survey.responses().getFirst().getPayloadsCount() == 0) {
            throw new IOException(survey.describeProblems());
        }
        var current = requireNonNull(run);
        try {
            current.write(survey.responses().getFirst().getPayloadsList());
        } catch (IllegalArgumentException invalid) {
            throw new IOException(
                    "another member has sent invalid data: " + invalid.getMessage(), invalid);
        }
        return current.advance();
    }

    /// Ends the repair, complete or not.
    void close() throws IOException {
        var ended = run;
        run = null;
        if (ended != null) {
            try (var _ = ended.store;
                    var _ = ended.snapshot;
                    var _ = ended.log) {
                remains = null;
            }
        }
    }

    private final class Run {
        private final LogPlan plan;
        private final long cluster;
        private final Deque<LogRemains.Piece> pieces;
        private final LogRewrite log;
        private @Nullable DiskSnapshots store;

        /// Null unless it is being received.
        private @Nullable IncomingSnapshot snapshot;

        Run(LogPlan plan, long cluster) throws IOException {
            this.plan = plan;
            this.cluster = cluster;
            pieces = new ArrayDeque<>(plan.pieces());
            log = new LogRewrite(files.disk(), files.segmentBytes(), plan.base());
        }

        void receive(JoinResponse.Snapshot offered) throws IOException {
            if (!MemberStores.hasIntactSnapshot(snapshots)) {
                DiskSnapshots.quarantine(snapshots);
            }
            store = DiskSnapshots.open(snapshots);
            try {
                var membership =
                        new MembershipEntry(
                                Survey.id(offered.getMembershipEntry()),
                                MembershipFormat.decode(
                                        offered.getMembership().asReadOnlyByteBuffer()));
                snapshot =
                        store.receive(
                                new SnapshotId(
                                        plan.base(), offered.getBytes(), offered.getChecksum()),
                                new SnapshotMetadata(plan.base(), membership));
            } catch (IllegalArgumentException | IllegalStateException invalid) {
                throw new IOException("another member shows an invalid snapshot", invalid);
            }
        }

        @Nullable Ask advance() throws IOException {
            var request = JoinRequest.newBuilder().setAction(Action.READ).setCluster(cluster);
            if (snapshot != null && snapshot.received() < snapshot.id().bytes()) {
                var lender = Address.parse(requireNonNull(plan.lender()).getPeerAddress());
                return new Ask(
                        List.of(lender), request.setSnapshotPosition(snapshot.received()).build());
            } else if (snapshot != null) {
                snapshot.finish();
                snapshot.close();
                snapshot = null;
            }
            while (!pieces.isEmpty()) {
                var next = pieces.getFirst();
                var source = next.span().file();
                if (!source.isEmpty()) {
                    request.setFirst(Survey.entry(next.first())).setLastIndex(next.lastIndex());
                    return new Ask(List.of(Address.parse(source)), request.build());
                }
                append(read(next.first(), next.lastIndex()));
            }
            log.finish();
            return null;
        }

        void write(List<JoinResponse.Payload> payloads) throws IOException {
            if (snapshot != null) {
                if (payloads.getFirst().getContent().isEmpty()) {
                    throw new IOException("the other member's snapshot has changed");
                }
                snapshot.write(payloads.getFirst().getContent().asReadOnlyByteBuffer());
                return;
            }
            var piece = pieces.getFirst();
            var entries = new ArrayList<Entry>();
            for (var index = piece.first().index();
                    index <= piece.lastIndex() && entries.size() < payloads.size();
                    index++) {
                var payload = payloads.get(entries.size());
                entries.add(
                        new Entry(
                                new EntryId(piece.first().term(), index),
                                Entry.Kind.valueOf(payload.getKind()),
                                payload.getContent().asReadOnlyByteBuffer()));
            }
            append(entries);
        }

        private void append(List<Entry> entries) throws IOException {
            log.append(entries);
            var rest = pieces.removeFirst().after(entries.getLast().id().index());
            if (rest.first().index() <= rest.lastIndex()) {
                pieces.addFirst(rest);
            }
        }
    }
}
