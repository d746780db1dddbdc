package io.balsa.raft.node.recovery;

import io.balsa.raft.core.Timing;
import io.balsa.raft.log.repair.LogLender;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.RepairMessage;
import io.balsa.raft.node.member.Node;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/// Responds to the requests of a damaged member, on behalf of a running or a damaged one. Blocks on
/// the disk. Not thread-safe.
///
/// @param membership this member's; only its members are served, unless it is unknown
/// @param snapshots reads this member's snapshot
public record RepairServer(
        RepairLink link,
        Membership membership,
        Reporter reporter,
        @Nullable LogLender log,
        SnapshotSource snapshots) {
    private static final Logger LOG = LoggerFactory.getLogger(RepairServer.class);

    /// Says what this member has.
    public interface Reporter {
        RepairMessage.Report report() throws IOException;
    }

    /// See [LogLender#snapshotBytes].
    public interface SnapshotSource {
        ByteBuffer bytesAt(long position) throws IOException;
    }

    /// For a running member. It names a leader only if that has just been in contact, because the
    /// damaged member gives up its log for one.
    ///
    /// @param log null if its log cannot be read in parts
    public static RepairServer of(
            Node<?> node,
            Timing timing,
            BiConsumer<MemberId, PeerMessage> link,
            @Nullable LogLender log,
            SnapshotStore store) {
        var state = node.state();
        var leader =
                state.leaderContactAgeNanos() < timing.electionMinNanos() / 2
                        ? state.leader()
                        : null;
        var counts =
                state.logTrust() == LogTrust.PROVEN && state.membership().isVoter(state.member());
        return new RepairServer(
                new RepairLink(node.identity(), link),
                state.membership(),
                () ->
                        new RepairMessage.Report(
                                leader,
                                counts ? state.lastEntry() : EntryId.NONE,
                                state.commitIndex(),
                                leader != null || log == null
                                        ? null
                                        : log.describe(state.lastEntry(), store)),
                log,
                position -> LogLender.snapshotBytes(position, store));
    }

    /// Ignores all but the requests of its own group.
    public void serve(MemberId from, PeerMessage message) {
        if (message.body() instanceof PeerMessage.Repair(RepairMessage.Request request)
                && !link.isForeign(message)
                && (membership.isEmpty() || membership.isMember(from))) {
            try {
                var response = respond(request);
                if (response != null) {
                    link.send(from, response);
                }
            } catch (IOException | IllegalArgumentException | IllegalStateException failure) {
                // Its stores may have been closed or changed since it showed them.
                LOG.debug("cannot serve {} of member {}", request, from, failure);
            }
        }
    }

    private @Nullable RepairMessage respond(RepairMessage.Request request) throws IOException {
        return switch (request) {
            case RepairMessage.ReportRequest unused -> reporter.report();
            case RepairMessage.EntriesRequest(var first, var lastIndex) ->
                    log == null ? null : new RepairMessage.Entries(log.entries(first, lastIndex));
            case RepairMessage.SnapshotBytesRequest(var position) ->
                    log == null
                            ? null
                            : new RepairMessage.SnapshotBytes(
                                    position, snapshots.bytesAt(position));
        };
    }
}
